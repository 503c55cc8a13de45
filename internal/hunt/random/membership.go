package random

import (
	"math/rand/v2"
	"slices"

	"raftscope/internal/grammar"
)

func membershipFamily() family {
	return family{
		name: "membership", doc: "nodes that are added, promoted, demoted or removed",
		actions: []action{
			{name: "add a node", weight: 2, do: (*trial).addOne, shape: spareNodes},
			{name: "change the members", weight: 4, stages: onChange, do: (*trial).changeMembers},
			{name: "change the members without a node", weight: 4, traps: onAbsence, do: (*trial).changeOthers, shape: spareNodes},
			{name: "interrupt leaders that change the members", weight: 10, do: (*trial).duelWithChanges, shape: evenVoters},
		},
	}
}

// spareNodes leaves nodes outside the cluster, which can be added.
func spareNodes(rnd *rand.Rand, c *grammar.Cluster) {
	c.Nodes = pick(rnd, 4, 5)
	c.Voters, c.Nonvoters = 3, rnd.IntN(2)
}

// someNonvoters often adds a member without a vote.
func someNonvoters(rnd *rand.Rand, c *grammar.Cluster) {
	if rnd.IntN(2) == 0 {
		c.Nodes, c.Voters, c.Nonvoters = 4, 3, 1
	}
}

// changeMembers removes or demotes a voter, perhaps the leader. Or it adds one.
func (t *trial) changeMembers() {
	t.until(election, "leader")
	t.trap(onChange, t.leader())
	voters, _ := t.members()
	if len(voters) < 2 || len(voters) < len(t.nodes) && t.chance(2) {
		t.addOne()
		return
	}
	t.request(t.one(voters...), t.one("remove %s", "remove %s", "demote %s"))
}

// changeOthers makes a change that the last victim misses.
func (t *trial) changeOthers() {
	voters, _ := t.members()
	if node := t.one(without(t.nodes, voters...)...); node != t.target {
		t.ask(node, "add voter %s")
	}
}

// addOne adds a node, or promotes a nonvoter.
func (t *trial) addOne() {
	voters, others := t.members()
	if node := t.one(without(t.nodes, voters...)...); slices.Contains(others, node) {
		t.request(node, "promote %s")
	} else {
		t.request(node, t.one("add voter %s", "add voter %s", "add nonvoter %s"))
	}
}

// request asks the leader for something about a node. Half of the time, it does not wait, so that
// the next fault hits the request.
func (t *trial) request(node, format string) {
	if t.chance(2) {
		t.on(node, format)
	} else {
		t.ask(node, format)
	}
}
