package random

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"raftscope/replay/grammar"
)

var membershipFamily = Family{
	Name: "membership", Doc: "nodes that are added, promoted, demoted or removed",
	chores: []func(*trialRunner){(*trialRunner).changeRoles, (*trialRunner).changeRoles, (*trialRunner).move},
	actions: []faultAction{
		{weight: 4, stages: onChange, do: (*trialRunner).changeMembers, shape: spareNodes}, // change the members
		{weight: 4, traps: onAbsence, do: (*trialRunner).changeOthers, shape: spareNodes},  // change the members without a node
		{weight: 3, traps: onStrand, do: (*trialRunner).changeAny},                         // change the members in vain
		{weight: 8, do: (*trialRunner).duelWithChanges, shape: evenVoters},                 // interrupt leaders that change the members
	},
}

// spareNodes leaves nodes outside the cluster, which can be added.
func spareNodes(rnd *rand.Rand, c *grammar.Cluster) {
	c.Voters, c.Nonvoters = pick(rnd, 2, 3, 3), pick(rnd, 0, 0, 1)
	c.Nodes = c.Voters + pick(rnd, 1, 1, 2)
}

// someNonvoters often adds a member without a vote.
func someNonvoters(rnd *rand.Rand, c *grammar.Cluster) {
	if rnd.IntN(2) == 0 {
		c.Nodes, c.Voters, c.Nonvoters = 4, 3, 1
	}
}

// changeMembers removes or demotes a voter, perhaps the leader. Or it adds one.
func (t *trialRunner) changeMembers() {
	t.until(electionTime, "leader")
	t.trap(onChange, t.leader())
	voters, _ := t.members()
	if len(voters) < 2 || len(voters) < len(t.nodes) && t.oneIn(2) {
		t.addOne()
		return
	}
	t.request(t.pickWord(voters...), t.pickWord("remove %s", "remove %s", "demote %s"))
}

// changes returns a format for each kind of change. Raft gets it even if the members stay the same.
func changes() []string {
	return []string{"add voter %s anyway", "add nonvoter %s anyway", "demote %s anyway", "remove %s anyway"}
}

func (t *trialRunner) changeAny() { t.doOnNode(t.pickWord(t.nodes...), t.pickWord(changes()...)) }

// changeRoles makes several changes of one node in a row.
func (t *trialRunner) changeRoles() {
	node := t.pickWord(t.runningNodes()...)
	for range 4 {
		if !t.isUp(node) || !t.callAndWait(node, t.pickWord(changes()...)) || !t.writeToAll() {
			return
		}
	}
}

// move gives a follower another address. If the leader does not take that, the follower gets the old one back.
func (t *trialRunner) move() {
	node := t.successor()
	restartAt := func(address string) bool {
		return t.doOnNode(node, "crash %s") && t.doOnNode(node, "address %s %s", address) && t.doOnNode(node, "restart %s")
	}
	old := t.view().Address(node)
	if restartAt(fmt.Sprint("host", t.uniqueValue())) {
		t.callAndWait(node, "add voter %s")
		if _, isWrong := t.view().DetourTo(node); isWrong {
			restartAt(old)
		}
	}
}

// changeOthers makes a change that the last victim misses.
func (t *trialRunner) changeOthers() {
	voters, _ := t.members()
	if node := t.pickWord(without(t.nodes, voters...)...); node != t.target {
		t.callAndWait(node, "add voter %s")
	}
}

// addOne adds a node, or promotes a nonvoter.
func (t *trialRunner) addOne() {
	voters, others := t.members()
	if node := t.pickWord(without(t.nodes, voters...)...); slices.Contains(others, node) {
		t.request(node, "promote %s")
	} else {
		t.request(node, t.pickWord("add voter %s", "add voter %s", "add nonvoter %s"))
	}
}

// request asks the leader for something about a node. Half of the time, it does not wait, so that
// the next fault hits the request.
func (t *trialRunner) request(node, format string) {
	if t.oneIn(2) {
		t.doOnNode(node, format)
	} else {
		t.callAndWait(node, format)
	}
}

var oneVoterFamily = Family{
	Name: "one-voter", Doc: "clusters that shrink to one voter, and grow again",
	actions: []faultAction{
		{weight: 2, stages: onChange, do: (*trialRunner).shrinkToOne},           // shrink to one voter
		{weight: 3, stages: onChange, do: (*trialRunner).grow, shape: oneVoter}, // grow from one voter
	},
}

func oneVoter(rnd *rand.Rand, c *grammar.Cluster) { c.Voters, c.Nonvoters = 1, pick(rnd, 0, 0, 1) }

// shrinkToOne removes or demotes all voters but one, who need not be the leader. Sometimes the cluster grows again.
func (t *trialRunner) shrinkToOne() {
	format := t.pickWord("remove %s", "remove %s", "demote %s")
	for range t.nodes {
		t.until(electionTime, "leader")
		voters, _ := t.members()
		if len(voters) < 2 {
			break
		}
		t.trap(onChange, t.leader())
		t.callAndWait(t.pickWord(voters...), format)
	}
	if t.oneIn(2) {
		t.write()
		t.grow()
	}
}

// grow asks for two more members. A removed leader has shut itself down, so it may be added before it runs again.
func (t *trialRunner) grow() {
	t.until(electionTime, "leader")
	t.trap(onChange, t.leader())
	t.addOne()
	t.addOne()
}
