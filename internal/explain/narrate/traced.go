package narrate

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// tracedMove describes the last move of a machine. It returns "" if the doc of its state says all that is known.
func tracedMove(m replay.MachineView) string {
	switch kind, state := m.Kind().Ordinary(), m.OrdinaryState(); {
	case m.Abandoned():
		return "the trace does not show how " + m.Name() + " ends"
	case kind == catalog.Node:
		return tracedRole(m)
	case m.Subject() == "":
	case catalog.IsMessage(kind):
		return tracedMessage(m)
	case kind == catalog.Entry && state == catalog.Committed:
		return m.Node() + " begins to apply the committed entry " + indexOf(m)
	case kind == catalog.Entry && state == catalog.Applied:
		return m.Node() + " has applied entry " + indexOf(m)
	case kind == catalog.Append && state == catalog.Done:
		return m.Node() + " has " + spanWords(m) + " on disk"
	case kind == catalog.AppendFollower && state == catalog.Rejected:
		what, _ := sentBy(m)
		return m.Node() + " rejects " + what + colonReason(m.Reason())
	}
	return ""
}

func tracedMessage(m replay.MachineView) string {
	from, to := endsOf(m)
	what, is := sentBy(m)
	switch m.StateName() {
	case catalog.Sent:
		return what + " " + is + " on the way to " + to
	case catalog.Delivered:
		return to + " gets " + what
	case catalog.Answered:
		return to + " answers " + what
	case catalog.Done:
		return from + " learns that " + to + " has accepted " + what
	case catalog.Rejected:
		return from + " learns that " + to + " has rejected " + what
	}
	return ""
}

// tracedRole describes the last move of a node.
func tracedRole(m replay.MachineView) string {
	switch node, state, born := m.Node(), m.StateName(), facts.LastMove(m) == m.BornEvent(); {
	case born && m.Now().Resumed():
		return node + " is already running when its trace begins"
	case born && m.Life() > 1:
		return startsAgain(m)
	case born:
		return node + " starts"
	case state == catalog.Unseen:
		return unseenWords(m)
	case EndOf(state) != "":
		return node + " " + EndOf(state)
	case state == catalog.Leader:
		return node + " leads" + termAfter(" in ", m)
	case m.StateBefore() == catalog.NodeLeader:
		return node + " steps down"
	default:
		return node + " becomes " + roleWords(state)
	}
}

// tracedLine is Line for a birth or a move.
func tracedLine(t *replay.Timeline, i int, id sm.ID) string {
	switch v := t.At(i + 1); {
	case facts.IsKind(v.Machine(id), catalog.Node):
		return tracedRole(v.Machine(id))
	case t.IsNotable(i):
		v = t.At(t.EndOfInstant(i))
		return dqliteLine(v, v.Machine(id))
	}
	return ""
}

var tracedDisks = catalog.WithAliases(catalog.Append, catalog.Truncate)

// tracedActivity says what a node's disk is doing. Of a write and a removal, the older one comes first.
func tracedActivity(v replay.View, n replay.NodeState) (a NodeActivity) {
	for _, kind := range tracedDisks {
		if m, ok := newestOpen(v, n, kind); ok && (a.Machine == nil || m.ID() < a.Machine.ID()) {
			a = NodeActivity{diskText(v, m), m.Machine}
		}
	}
	return a
}
