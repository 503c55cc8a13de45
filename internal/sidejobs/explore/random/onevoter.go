package random

import (
	"math/rand/v2"

	"raftscope/replay/grammar"
)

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
