package random

import (
	"slices"

	"raftscope/engine"
	"raftscope/replay/grammar"
)

// addRepair adds a repair for a fault that repairs cannot see in the cluster's state.
func (t *trialRunner) addRepair(undo func()) { t.undo = append(t.undo, undo) }

// repairs returns one function for each fault that is still active. Restarts come last, so that a
// node starts on a healthy disk.
func (t *trialRunner) repairs() (all []func()) {
	add := func(needed bool, format string, args ...any) {
		if needed {
			all = append(all, func() { t.do(format, args...) })
		}
	}
	v := t.view()
	for i, undo := range t.undo {
		all = append(all, func() {
			t.undo = slices.Delete(t.undo, i, i+1)
			undo()
		})
	}
	add(t.anyCut(), "heal")
	add(len(v.Held()) > 0 && len(t.session.Status().Rules) > 0 || slices.ContainsFunc(t.session.Status().Rules, isActive), "clear all")
	for _, node := range t.nodes {
		full, unreadable := v.BadDisk(node)
		add(full || unreadable != "", "disk %s heal", node)
		add(t.isUp(node) && v.Node(node).Frozen, "thaw %s", node)
	}
	for _, node := range t.nodes {
		if !t.isUp(node) {
			all = append(all, func() { t.revive(node) })
		}
	}
	return all
}

func isActive(r engine.RuleState) bool { return !r.Spent }

func (t *trialRunner) anyCut() bool {
	v := t.view()
	return slices.ContainsFunc(t.nodes, func(from string) bool {
		return slices.ContainsFunc(t.nodes, func(to string) bool { return v.IsCut(from, to) })
	})
}

func (t *trialRunner) heal() {
	if t.anyCut() {
		t.do("heal")
	}
}

func (t *trialRunner) restartAll() {
	for _, node := range without(t.nodes, t.runningNodes()...) {
		t.revive(node)
	}
}

func (t *trialRunner) revive(node string) { t.restart(grammar.Restart{Node: node}) }

// restart reports whether a node has restarted. If its shutdown hangs, it kills it first, as an operator would.
func (t *trialRunner) restart(c grammar.Restart) bool {
	return t.do("%s", c) || t.view().Node(c.Node).Stopping && t.do("crash %s", c.Node) && t.do("%s", c)
}

func (t *trialRunner) repairAll() { t.repair(0) }

// repair ends all faults except the last few. A repair can fail, or let a node crash, so it gives up after a while.
func (t *trialRunner) repair(except int) {
	for range 4 * len(t.nodes) {
		if all := t.repairs(); len(all) > except {
			all[0]()
		}
	}
}
