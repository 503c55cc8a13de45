package random

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/incident"
	"raftscope/replay/grammar"
)

var forgedFamily = Family{
	Name: "forged", Doc: "clusters that start with random logs that conflict, as in figure 7 of the raft paper",
	actions: []faultAction{
		{weight: 3, start: (*trialRunner).startRandom},                      // start from random logs
		{weight: 2, start: (*trialRunner).startCompacted, shape: shortLogs}, // start from random logs and snapshots
	},
}

func (t *trialRunner) startRandom()    { t.startFrom(t.randomPast(), false) }
func (t *trialRunner) startCompacted() { t.startFrom(t.randomPast(), true) }

func (t *trialRunner) randomPast() *forgedHistory {
	voters, others := t.cluster.Members()
	p := newForgedHistory(append(voters, others...), len(voters))
	p.electPartialLeaders(t.rnd, pick(t.rnd, 2, 3, 5), pick(t.rnd, 1, 3, 3, 8))
	return p
}

// startFrom forges the files of all members, and starts the nodes. Often one member stays down, so that the best log may be missing
// from the election. Trials forge only here: later, a forged node would forget what it has acknowledged.
func (t *trialRunner) startFrom(p *forgedHistory, snapshots bool) {
	for i := range p.nodes {
		t.do("%s", p.nodes[i].forge(t.rnd, snapshots))
	}
	if p.voters >= 3 && t.oneIn(2) {
		t.do("%s", grammar.Start{Nodes: without(t.nodes, pick(t.rnd, p.nodes...).name)})
	} else {
		t.do("start all")
	}
}

// withFiles returns options for clusters that start from copies of the files in From, with a node for each server. The commands have
// absolute paths, so a scenario finds the files from any folder.
func (o Options) withFiles(ctx context.Context) (Options, error) {
	if len(o.From) == 0 {
		return o, nil
	}
	members := []string{"nodes", "names", "voters", "nonvoters"}
	for _, name := range members {
		if slices.Contains(o.Given, name) {
			return o, fmt.Errorf("%s cannot be set, because the files of the servers decide it", name)
		}
	}
	in, err := incident.Open(ctx, o.From, nil)
	if err != nil {
		return o, err
	}
	if in.Cluster == nil {
		return o, errors.New("got only server logs, expected data directories or a raft.db to start from")
	}
	real, first, err := scenario.FromFiles(in.Cluster, nil)
	if err != nil {
		return o, err
	}
	c := o.plainCluster()
	c.Nodes, c.Names, c.Voters, c.Nonvoters = real.Nodes, real.Names, real.Voters, real.Nonvoters
	o.Cluster, o.Given, o.first = c, slices.Concat(o.Given, members), first
	return o, nil
}
