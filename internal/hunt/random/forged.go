package random

import (
	"math/rand/v2"

	"raftscope/internal/grammar"
)

func forgedFamily() family {
	return family{
		name: "forged", doc: "clusters that start with conflicting logs: figures 7 and 8 of the raft paper, or random ones",
		actions: []action{
			{name: "start from figure 7", weight: 1, start: (*trial).startFigure7, shape: allVote(7)},
			{name: "start from figure 8", weight: 1, start: (*trial).startFigure8, shape: allVote(5)},
			{name: "start from random logs", weight: 3, start: (*trial).startRandom},
			{name: "start from random logs and snapshots", weight: 2, start: (*trial).startCompacted, shape: shortLogs},
		},
	}
}

// allVote returns a shape with this many nodes, which are all voters.
func allVote(nodes int) func(*rand.Rand, *grammar.Cluster) {
	return func(_ *rand.Rand, c *grammar.Cluster) { c.Nodes, c.Voters, c.Nonvoters = nodes, 0, 0 }
}

func (t *trial) startFigure7()   { t.startFigure(7, figure7) }
func (t *trial) startFigure8()   { t.startFigure(5, figure8) }
func (t *trial) startRandom()    { t.startFrom(t.randomPast(), false) }
func (t *trial) startCompacted() { t.startFrom(t.randomPast(), true) }

// startFigure starts from a figure, or from random logs if the cluster has another number of voters.
func (t *trial) startFigure(voters int, figure func(members []string) *past) {
	if members, n := t.firstMembers(); n == voters {
		t.startFrom(figure(members), false)
	} else {
		t.startRandom()
	}
}

func (t *trial) randomPast() *past {
	members, voters := t.firstMembers()
	p := newPast(members, voters, 1)
	p.wander(t.rnd, pick(t.rnd, 2, 3, 5), pick(t.rnd, 1, 3, 3, 8))
	return p
}

// firstMembers returns the members of the first configuration, and how many of them vote.
func (t *trial) firstMembers() (members []string, voters int) {
	voting, others := t.cluster.Members()
	return append(voting, others...), len(voting)
}

// startFrom forges the files of all members, and starts the nodes. Often one member stays down, so that the best log may be missing
// from the election. Trials forge only here: later, a forged node would forget what it has acknowledged.
func (t *trial) startFrom(p *past, snapshots bool) {
	for i := range p.nodes {
		t.do("%s", p.nodes[i].forge(t.rnd, snapshots))
	}
	if p.voters >= 3 && t.chance(2) {
		t.do("%s", grammar.Start{Nodes: without(t.nodes, pick(t.rnd, p.nodes...).name)})
	} else {
		t.do("start all")
	}
}
