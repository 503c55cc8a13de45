package narrate

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// handlerFinding describes a call for which a handler has not called Apply. It may be a read.
func handlerFinding(v replay.View, m replay.MachineView, what string, o replay.Outcome) finding {
	node, to := m.Node(), m.Text(catalog.AttrForwarded)
	switch barrier := newestEffect(v, m, catalog.Apply, catalog.WaitsFor); {
	case o.Told == catalog.ToldOK:
		return found(what + " " + Answers(m) + " after " + timeOf(m))
	case o.Answered:
		return refused(v, m, what, o)
	case facts.IsOpen(barrier):
		return awaitApplied(v, m, what)
	case to != "":
		return found(node + "'s handler has forwarded " + what + " to " + to)
	case v.Node(node).Frozen, v.Node(node).Stopping:
		return callWaits(v, m, what, nil)
	}
	return found(node + " is handling " + what)
}
