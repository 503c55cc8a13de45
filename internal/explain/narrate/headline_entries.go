package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// entryFinding describes a log entry on one node.
func entryFinding(v replay.View, m replay.MachineView) finding {
	_, index, _ := m.Position()
	node, entry := m.Node(), "entry "+itoa(index)
	switch m.StateName() {
	case catalog.Created:
		if m.Abandoned() {
			return found(wentDown(m)+" before it had stored "+entry, "")
		}
		return found(node+" is writing "+entry+" to disk"+butUser(newest(v, m, catalog.Append, "")), "")
	case catalog.Stored:
		return uncommittedFinding(v, m, entry)
	case catalog.Committed:
		return found(human.Capital(entry)+" is committed", "It can no longer be lost.")
	case catalog.Applying:
		return found(node+" is applying "+entry, "")
	case catalog.Applied:
		return found(node+" "+hasApplied(m, entry), afterWrongApply(m))
	case catalog.Truncated:
		event, _, _ := m.Entered(m.State())
		return found(node+" removed its "+entry, whyRemoved(v, m.Machine, event))
	case catalog.Compacted:
		return found(node+" removed "+entry+" from its log", "Its snapshot has it.")
	case catalog.Replaced:
		return found("A snapshot replaced "+node+"'s "+entry, "")
	case catalog.Overwritten:
		return found("Another entry replaced "+node+"'s "+entry, "")
	}
	return found(node+" could not store "+entry, "")
}

// uncommittedFinding describes an entry that a node has stored and not committed. Other nodes may have decided its fate.
func uncommittedFinding(v replay.View, m replay.MachineView, entry string) finding {
	node := m.Node()
	switch fate := v.Fate(m.Machine); {
	case (fate == replay.FateCommitted || fate == replay.FateApplied) && m.Open():
		return found(human.Capital(entry)+" is committed, but "+node+" does not know that yet", whyUntold(v, node))
	case fate == replay.FateCommitted || fate == replay.FateApplied:
		return found(human.Capital(entry)+" is committed, but "+wentDown(m)+" before it heard that", "")
	case fate == replay.FateUnknown:
		return found(human.Capital(entry)+" was on "+node+"'s disk", "The recordings do not show whether it was committed.")
	case fate == replay.FateLost:
		return found(human.Capital(entry)+" is on "+node+"'s disk, but it is lost", "An entry that conflicts with it is committed.")
	}
	return found(human.Capital(entry)+" is on "+node+"'s disk, but it is not committed yet", "A newer leader can still replace it.")
}
