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
func committedFinding(v replay.View, entry replay.MachineView, what string) explainedHeadline {
	node := entry.Node()
	safe := commitMeans(v, entry.Machine, "A majority has entry "+indexOf(entry)+", so it cannot be lost.") + " "
	if facts.SnapshotInCapture(v, node).Known() {
		return newHeadline(what+" is committed, but "+node+" is in FSM.Snapshot", safe+node+" applies it when that call returns.")
	}
	first := facts.EntryInApply(v, node)
	if !first.Known() && !facts.IsIn(entry, catalog.Applying) {
		return newHeadline(what+" is committed, but "+node+" has not begun to apply it", strings.TrimSpace(safe))
	}
	if !first.Known() || first.Machine == entry.Machine {
		f := onlyFate(newHeadline(what+" is committed", safe+"Once "+node+" has applied it, the client gets its response."))
		f.Text += " " + human.Sentence(node+" is applying it"+ByUser(entry))
		f.Named.operations = []replay.MachineView{entry}
		return f
	}
	f := newHeadline(what+" is committed, but "+node+" is still applying entry "+indexOf(first)+ByUser(first),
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
func entryFinding(v replay.View, m replay.MachineView) explainedHeadline {
	node, entry := m.Node(), "entry "+indexOf(m)
	if facts.IsForgotten(v, m.Machine) {
		return newHeadline(node+" lost "+entry+" in a power cut", "It had only cached it.")
	}

	state := m.StateName()
	if facts.IsTruncatedLater(m) {
		state = catalog.Truncated
	}

	switch state {
	case catalog.Created:
		if m.Abandoned() {
			return newHeadline(wentDown(m) + " before it had stored " + entry)
		}
		return newHeadline(node + " is writing " + entry + nodeMedium(v, node).toShort() + butUser(newestEffect(v, m, catalog.Append, "")))
	case catalog.Stored:
		return uncommittedFinding(v, m, human.Capital(entry))
	case catalog.Committed:
		if c, isClaimed := facts.ClaimOf(v, m); isClaimed {
			return newHeadline(claimedEntriesWords(c, entry))
		}
		return newHeadline(human.Capital(entry)+" is committed", commitMeans(v, m.Machine, "It can no longer be lost."))
	case catalog.Applying:
		return newHeadline(node + " is applying " + entry)
	case catalog.Applied:
		return withRisk(v, newHeadline(node+" "+hasApplied(v, m, entry), afterWrongApply(v, m)), m.Machine)
	case catalog.Truncated:
		f := newHeadline(node + " removed its " + entry)
		f.More = Durability(v, m.RemovedBy())
		f.Entry = m.Machine
		return f
	case catalog.Compacted:
		f := newHeadline(node + " removed " + entry + " from its log")
		if v.Node(node).Snapshot >= facts.IndexOf(m.Machine) {
			f.Why = "Its snapshot has it."
		}
		return f
	case catalog.Replaced:
		return newHeadline("A snapshot replaced " + node + "'s " + entry)
	case catalog.Overwritten:
		return newHeadline("Another entry replaced " + node + "'s " + entry)
	}
	return newHeadline(node + " could not store " + entry)
}

// uncommittedFinding describes an entry that a node has stored and not committed. Other nodes may have decided its fate.
func uncommittedFinding(v replay.View, m replay.MachineView, entry string) explainedHeadline {
	node := m.Node()
	there := entryMedium(v, node, facts.IndexOf(m.Machine)).of(node)
	switch v.Fate(m.Machine) {
	case replay.FateCommitted, replay.FateApplied:
		if m.Open() {
			return newHeadline(entry+" is committed, but "+node+" does not know that yet", whyUntold(v, node))
		}
		return newHeadline(entry + " is committed, but " + wentDown(m) + " before it heard that")
	case replay.FateUnknown:
		return newHeadline(entry+" was on "+node+"'s disk", "The recordings do not show whether it was committed.")
	case replay.FateLost:
		return newHeadline(entry+" is"+there+", but it is lost", "An entry that conflicts with it is committed.")
	}
	if p := facts.ProspectOf(v, m.Machine); p == facts.CannotTakeEffect {
		return newHeadline(entry+" is"+there+", but it "+prospectWords[p], whyNoEffect(v, m.Machine))
	}
	return newHeadline(entry + " is" + there + ". It is " + election.Undecided(facts.SafetyOf(v, m.Machine).Risk))
}
