package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"raftscope/engine"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/stores/evidence"
	"raftscope/replay/grammar"
)

// FromFiles returns a cluster with a node for each server, and the commands that start it from copies of
// their files. The nodes have the names of the servers. Members without files stay down, and are empty.
//
// Without keep, all servers start as they are. Otherwise, only the servers in keep start, after a
// recovery. keep is as for evidence.Cluster.Recover. The error says why nothing can start.
func FromFiles(c *evidence.Cluster, keep []string) (grammar.Cluster, []grammar.Command, error) {
	cluster := grammar.DefaultCluster()
	cluster.Start = false
	if len(c.Servers) > grammar.NodesMax {
		return cluster, nil, fmt.Errorf("there are files of %d servers, but at most %d can start. Open fewer of them", len(c.Servers), grammar.NodesMax)
	}
	servers := nodesFor(c)
	var names, ids []string
	for _, s := range servers {
		names = append(names, s.Name)
		if s.ID != "" {
			ids = append(ids, s.ID)
		}
		if s.Voter {
			cluster.Voters++
		} else if s.Member && cluster.Voters > 0 {
			cluster.Nonvoters++
		}
	}
	if cluster.Voters+cluster.Nonvoters == len(servers) {
		cluster.Voters = 0 // the default
	}
	if err := cluster.Name(names); err != nil {
		return cluster, nil, fmt.Errorf("name the nodes: expected %w", err)
	}
	chosen := c.Servers
	if len(keep) > 0 {
		recovery, err := c.Recover(keep)
		if err != nil {
			return cluster, nil, err
		}
		chosen = recovery.Keep
	}
	var all []grammar.Command
	var start []string
	var refused error
	for _, s := range servers {
		copied, err := forgeFrom(s, ids)
		if all = append(all, copied); err == nil {
			if slices.Contains(chosen, s) {
				start = append(start, s.Name)
			}
			continue
		}
		refused = fmt.Errorf("%s cannot start: %w", s.Name, err)
		if len(keep) > 0 && slices.Contains(chosen, s) {
			return cluster, nil, refused
		}
		all = append(all, grammar.Note{Text: human.Clean(fmt.Sprintf("%s stays down, and is empty here: %v", s.Name, err))})
	}
	if len(start) == 0 {
		return cluster, nil, refused
	}
	if len(keep) > 0 {
		all = append(all, grammar.Recover{Nodes: start})
	}
	return cluster, append(all, grammar.Start{Nodes: start}, grammar.Advance{Duration: startTime}), nil
}

// startTime is enough for the nodes to read their files, and too short for an election.
const startTime = 20 * time.Millisecond

// nodesFor returns the servers that get a node, in the order that the cluster's options and forge
// need: voters, non-voters, other servers with an ID, and those without.
func nodesFor(c *evidence.Cluster) []*evidence.Server {
	rank := func(s *evidence.Server) int { return slices.Index([]bool{s.Voter, s.Member, s.ID != "", true}, true) }
	all := slices.Concat(c.Servers, c.Absent[:min(len(c.Absent), grammar.NodesMax-len(c.Servers))])
	slices.SortStableFunc(all, func(a, b *evidence.Server) int { return rank(a) - rank(b) })
	return all
}

// forgeFrom returns the command that gives a node its server's files. If there are none, or the error
// says why they are of no use, the node gets none. Otherwise it would bootstrap a cluster when it starts.
func forgeFrom(s *evidence.Server, ids []string) (grammar.Forge, error) {
	empty := grammar.Forge{Nodes: []string{s.Name}, Empty: true}
	if s.Store == nil {
		return empty, nil
	}
	if err := engine.CheckForge(s); err != nil {
		return empty, err
	}
	path := fsutil.Absolute(cmp.Or(s.Store.Unpacked, s.Store.Path))
	return grammar.Forge{Nodes: empty.Nodes, From: path, Servers: ids}, nil
}
