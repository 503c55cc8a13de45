package random

import (
	"math/rand/v2"
	"slices"
)

// pick draws one of the values. Repeat a value to make it more likely.
func pick[T any](rnd *rand.Rand, of ...T) T { return of[rnd.IntN(len(of))] }

// weighed draws an action by weight.
func weighed(rnd *rand.Rand, all []*faultAction) *faultAction {
	var lots []*faultAction
	for _, a := range all {
		for range a.weight {
			lots = append(lots, a)
		}
	}
	return pick(rnd, lots...)
}

// swarm draws the actions of a trial. Each trap gets an action that stages an occasion for it,
// and often an occasion gets a trap.
func swarm(rnd *rand.Rand, all []*faultAction) (some []*faultAction) {
	draw := func(fits func(*faultAction) bool) {
		left := slices.DeleteFunc(slices.Clone(all), func(a *faultAction) bool { return !fits(a) || slices.Contains(some, a) })
		if len(left) > 0 {
			some = append(some, weighed(rnd, left))
		}
	}
	for range pick(rnd, 2, 2, 3, 3, 4, 6) {
		draw(func(*faultAction) bool { return true })
	}
	for _, stage := range some {
		if rnd.IntN(2) == 0 {
			draw(func(a *faultAction) bool { return a.traps&stage.stages != 0 })
		}
	}
	for _, trap := range some {
		if stages := func(a *faultAction) bool { return a.stages&trap.traps != 0 }; !slices.ContainsFunc(some, stages) {
			draw(stages)
		}
	}
	return some
}

// oneIn returns true once in n times.
func (t *trialRunner) oneIn(n int) bool { return t.rnd.IntN(n) == 0 }

// pickWord draws one of the words, or "" if there are none.
func (t *trialRunner) pickWord(of ...string) string {
	if len(of) == 0 {
		return ""
	}
	return pick(t.rnd, of...)
}

// runningNodes returns the nodes that run.
func (t *trialRunner) runningNodes() []string {
	return slices.DeleteFunc(slices.Clone(t.nodes), func(node string) bool { return !t.isUp(node) })
}

func (t *trialRunner) isUp(node string) bool {
	n := t.view().Node(node)
	return n.Up && !n.Stopping
}

// leader returns the leader in the highest term, or "" if nobody leads.
func (t *trialRunner) leader() string { return t.view().NewestLeader() }

// follower draws a running node that does not lead, or returns "".
func (t *trialRunner) follower() string { return t.pickWord(without(t.runningNodes(), t.leader())...) }

// victim draws a running node, or returns "". It prefers the leader and the last victim, because
// most bugs need several faults on one node.
func (t *trialRunner) victim() string {
	leader, other, roll := t.leader(), t.pickWord(t.runningNodes()...), t.rnd.IntN(3)
	switch {
	case t.isUp(t.target) && (t.aimed || roll == 0):
	case leader != "" && roll == 1:
		t.target = leader
	default:
		t.target = other
	}
	return t.target
}

// onVictim returns the action that runs one command about a victim.
func onVictim(format string) func(*trialRunner) {
	return func(t *trialRunner) { t.doOnNode(t.victim(), format) }
}

// members returns the members according to the leader, or nothing if there is none.
func (t *trialRunner) members() (voters, others []string) {
	newest, _ := t.view().Members(t.leader())
	if newest == nil {
		return nil, nil
	}
	return newest.Voters, newest.Others
}

// without returns the elements of all that are not in some.
func without(all []string, some ...string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(s string) bool { return slices.Contains(some, s) })
}
