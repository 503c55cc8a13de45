package outcome

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/periods"
)

// ForScreen returns a copy whose texts say what a command did, and do not quote it: "after n2 was cut off". Reports keep the
// commands, so that you can type them again.
func (o *Outcome) ForScreen() *Outcome {
	shown := *o
	shown.Items = slices.Clone(o.Items)
	for i := range shown.Items {
		shown.Items[i].isForScreen = true
	}
	return &shown
}

// needsClauses reports whether a list of plain events is worded in clauses. A command has no noun, and a list must not mix the two.
func (x Item) needsClauses(events []periods.Event) bool {
	return x.isForScreen && slices.ContainsFunc(events, isQuoted)
}

// isQuoted reports whether nounOf quotes the event.
func isQuoted(e periods.Event) bool { return e.Kind == periods.Command && !e.IsPlanned }

// clauseOf is nounOf as a clause.
func clauseOf(alike []periods.Event) string {
	switch e := alike[0]; {
	case e.IsPlanned:
		return "a truncation was injected"
	case e.IsPowerCut:
		return nodesOf(alike) + " lost power"
	case len(alike) > 1 && e.StopsSyncs() != "":
		return unsyncedNodes(alike) + " stopped syncing"
	case e.Kind == periods.Crash:
		return nodesOf(alike) + " crashed"
	case e.Kind == periods.Stop:
		return nodesOf(alike) + " shut down"
	default:
		return human.Clean(e.Words.Did)
	}
}
