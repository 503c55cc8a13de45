package random

import (
	"math/rand/v2"
	"time"

	"raftscope/replay/grammar"
)

var transfersFamily = Family{
	Name: "transfers", Doc: "leadership transfers under load or to nodes that do not answer, and forced elections",
	chores: []func(*trialRunner){(*trialRunner).transfer},
	actions: []faultAction{
		{weight: 3, do: (*trialRunner).transfer},
		{weight: 3, do: (*trialRunner).transferAway, shape: patientRPCs},  // transfer to an unreachable node
		{weight: 4, do: (*trialRunner).transferCut, shape: someNonvoters}, // cut the leader off during a transfer
		{weight: 3, do: onVictim("elect %s")},                             // force an election
		{weight: 3, do: (*trialRunner).electAlone, shape: noSpareVote},    // force elections on an isolated node
	},
}

// patientRPCs often sets the timeout that Consul and Nomad use. A request then outlasts a transfer.
func patientRPCs(rnd *rand.Rand, c *grammar.Cluster) {
	set(c, pick(rnd, "", "rpc-timeout=10s", "rpc-timeout=10s"))
}

// successor draws a voter that does not lead, or returns "".
func (t *trialRunner) successor() string {
	voters, _ := t.members()
	return t.pickWord(without(voters, t.leader())...)
}

func (t *trialRunner) transfer() {
	if t.oneIn(4) {
		t.writeOn(t.leader(), batch, false)
	}
	if t.oneIn(2) {
		t.do("transfer")
	} else {
		t.request(t.successor(), "transfer %s")
	}
}

// transferAway transfers to a node that the leader cannot reach, and retries. Then it may give up and force an election.
func (t *trialRunner) transferAway() {
	leader, node := t.leader(), t.successor()
	if node == "" || !t.view().IsCut(leader, node) && !t.do("cut %s | %s", leader, node) {
		return
	}
	t.target = leader
	t.write()
	for range pick(t.rnd, 1, 3, 4, 5) {
		t.callAndWait(node, "transfer %s")
	}
	if !t.oneIn(3) && t.doOnNode(t.pickWord(without(t.runningNodes(), leader, node)...), "elect %s") {
		t.until(electionTime, "not leader %s", leader)
	}
}

// electAlone leaves a node with the highest term and an old log.
func (t *trialRunner) electAlone() {
	node := t.successor()
	if !t.cutOff(node) {
		return
	}
	t.target = node
	t.writeOn(t.leader(), 1, false)
	for range pick(t.rnd, 1, 2, 3) {
		t.do("elect %s", node)
		t.do("advance %s", 2*t.cluster.ElectionTimeout) // a candidate ignores the next one
	}
}

// noSpareVote often has two voters, so that the cluster needs each.
func noSpareVote(rnd *rand.Rand, c *grammar.Cluster) {
	if rnd.IntN(2) == 0 {
		c.Nodes, c.Voters, c.Nonvoters = 2, 0, 0
	}
}

// transferCut strands the leader while its successor campaigns. So two nodes lead until the lease of
// the old one ends, and clients use both.
func (t *trialRunner) transferCut() {
	next := t.successor()
	if !t.doOnNode(next, "transfer %s") || !t.until(time.Second, "state %s candidate", next) {
		return
	}
	if old, _ := t.strandLeader(); old != "" && t.until(time.Second, "leader %s", next) {
		t.writeOn(next, 1, true)
		t.call(old, "read %s get x")
	}
}
