package tui

import (
	"fmt"
	"strings"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
)

// conditionsFor returns conditions that hold for a node, or else for a machine.
func conditionsFor(v replay.View, node string, w replay.MachineView) (all []string) {
	add := func(format string, args ...any) {
		text := fmt.Sprintf(format, args...)
		if c, err := cond.Parse(1, text, v.Timeline().Scope()); err == nil && v.Holds(c) {
			all = append(all, text)
		}
	}
	switch {
	case node != "":
		n := v.Node(node)
		add("state %s %s", node, n.Role)
		add("term %s = %d", node, n.Term)
		add("last %s = %d", node, n.Last)
		add("commit %s = %d", node, n.Commit)
	case !w.Known():
	case catalog.IsCall(w.Kind().Model()):
		for _, answer := range []cond.Answer{cond.ToldOK, cond.ToldError, cond.ToldNothing} {
			add("%s", cond.Told{Machine: w.Ref(), What: answer})
		}
		add("fate %s %s", w.Ref(), strings.ReplaceAll(v.Outcome(w.Machine).Fate, " ", "-"))
	default:
		add("%s %s", w.Ref(), w.StateName())
	}
	return all
}
