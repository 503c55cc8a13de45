package random

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/incident"
)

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
