package narrate

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// committedFinding describes a request whose entry waits for the state machine.
func committedFinding(v replay.View, entry replay.MachineView, what string) finding {
	node := entry.Node()
	safe := commitMeans(v, entry.Machine, "A majority has entry "+indexOf(entry)+", so it cannot be lost.") + " "
	if facts.Capturing(v, node).Known() {
		return found(what+" is committed, but "+node+" is in FSM.Snapshot", safe+node+" applies it when that call returns.")
	}
	first := facts.Applying(v, node)
	if !first.Known() && !facts.IsIn(entry, catalog.Applying) {
		return found(what+" is committed, but "+node+" has not begun to apply it", strings.TrimSpace(safe))
	}
	if !first.Known() || first.Machine == entry.Machine {
		f := onlyFate(found(what+" is committed", safe+"Once "+node+" has applied it, the client gets its response."))
		f.Text += " " + human.Sentence(node+" is applying it"+ByUser(entry))
		f.Named.operations = []replay.MachineView{entry}
		return f
	}
	f := found(what+" is committed, but "+node+" is still applying entry "+indexOf(first)+ByUser(first),
		safe+node+" applies entries in order, and answers once it has applied this one.")
	f.Named.operations = []replay.MachineView{first}
	return f
}

// afterWrongApply says what follows if an injected fault has spoiled an entry's apply, or returns "".
func afterWrongApply(v replay.View, entry replay.MachineView) string {
	why := whyWrong(v, entry)
	if why == "" {
		return ""
	}
	return "That was " + why + " on " + entry.Node() + ". Raft ignores what an apply returns, so equal logs can lead to different data."
}

// entryFinding describes a log entry on one node.
func entryFinding(v replay.View, m replay.MachineView) finding {
	node, entry := m.Node(), "entry "+indexOf(m)
	if facts.IsForgotten(v, m.Machine) {
		return found(node+" lost "+entry+" in a power cut", "It had only cached it.")
	}

	state := m.StateName()
	if facts.IsTruncatedLater(m) {
		state = catalog.Truncated
	}

	switch state {
	case catalog.Created:
		if m.Abandoned() {
			return found(wentDown(m) + " before it had stored " + entry)
		}
		return found(node + " is writing " + entry + nodeMedium(v, node).toShort() + butUser(newestEffect(v, m, catalog.Append, "")))
	case catalog.Stored:
		return uncommittedFinding(v, m, human.Capital(entry))
	case catalog.Committed:
		if c, isClaimed := facts.ClaimOf(v, m); isClaimed {
			return found(claims(c, entry))
		}
		return found(human.Capital(entry)+" is committed", commitMeans(v, m.Machine, "It can no longer be lost."))
	case catalog.Applying:
		return found(node + " is applying " + entry)
	case catalog.Applied:
		return withRisk(v, found(node+" "+hasApplied(v, m, entry), afterWrongApply(v, m)), m.Machine)
	case catalog.Truncated:
		f := found(node + " removed its " + entry)
		f.More = Durability(v, m.RemovedBy())
		f.Entry = m.Machine
		return f
	case catalog.Compacted:
		f := found(node + " removed " + entry + " from its log")
		if v.Node(node).Snapshot >= facts.IndexOf(m.Machine) {
			f.Why = "Its snapshot has it."
		}
		return f
	case catalog.Replaced:
		return found("A snapshot replaced " + node + "'s " + entry)
	case catalog.Overwritten:
		return found("Another entry replaced " + node + "'s " + entry)
	}
	return found(node + " could not store " + entry)
}

// uncommittedFinding describes an entry that a node has stored and not committed. Other nodes may have decided its fate.
func uncommittedFinding(v replay.View, m replay.MachineView, entry string) finding {
	node := m.Node()
	there := entryMedium(v, node, facts.IndexOf(m.Machine)).of(node)
	switch v.Fate(m.Machine) {
	case replay.FateCommitted, replay.FateApplied:
		if m.Open() {
			return found(entry+" is committed, but "+node+" does not know that yet", whyUntold(v, node))
		}
		return found(entry + " is committed, but " + wentDown(m) + " before it heard that")
	case replay.FateUnknown:
		return found(entry+" was on "+node+"'s disk", "The recordings do not show whether it was committed.")
	case replay.FateLost:
		return found(entry+" is"+there+", but it is lost", "An entry that conflicts with it is committed.")
	}
	if p := facts.ProspectOf(v, m.Machine); p == facts.CannotTakeEffect {
		return found(entry+" is"+there+", but it "+prospectWords[p], whyNoEffect(v, m.Machine))
	}
	return found(entry + " is" + there + ". It is " + election.Undecided(facts.SafetyOf(v, m.Machine).Risk))
}
