package shrink

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// clusterState is the state of the cluster before a command.
type clusterState []nodeRole // by node

// nodeRole is what makes a node the target of a command.
type nodeRole struct {
	up, frozen bool
	leads      bool // in any term
	inCharge   bool // it leads in the highest term, and reaches a majority
	faulty     bool // a rule for faults names it, or its disk is bad
	stale      bool // other nodes have entries of a later term
	suffrage   string
	cut        [grammar.NodesMax]bool // from it to other nodes
}

// clusterStateOf looks at a cluster. faults are the rules that still apply.
func clusterStateOf(v replay.View, nodes []string, faults []grammar.Command) clusterState {
	states := make([]replay.NodeState, len(nodes))
	var lastTerm, leaderTerm uint64
	for i, name := range nodes {
		states[i] = v.Node(name)
		lastTerm = max(lastTerm, states[i].LastTerm)
		if states[i].Role == catalog.Leader {
			leaderTerm = max(leaderTerm, states[i].Term)
		}
	}
	s := make(clusterState, len(nodes))
	for i, n := range states {
		full, unreadable := v.BadDisk(nodes[i])
		r := nodeRole{up: n.Up, frozen: n.Frozen, leads: n.Role == catalog.Leader, stale: n.LastTerm < lastTerm, suffrage: v.Suffrage(nodes[i])}
		r.inCharge = r.leads && n.Term == leaderTerm && reachesMajority(v, nodes[i])
		r.faulty = full || unreadable != "" || slices.ContainsFunc(faults, func(f grammar.Command) bool { return mentions(f, nodes[i]) })
		for j, other := range nodes {
			r.cut[j] = v.IsCut(nodes[i], other)
		}
		s[i] = r
	}
	return s
}

// reachesMajority reports whether a node can talk to a majority of its voters.
func reachesMajority(v replay.View, node string) bool {
	q := v.Quorum(node)
	return q.Majority(q.Reaches)
}

// leader returns the position of the leader that reaches a majority, or -1.
func (s clusterState) leader() int {
	return slices.IndexFunc(s, func(r nodeRole) bool { return r.inCharge })
}

// only returns the scene of some nodes, in the given order.
func (s clusterState) only(nodes []int) (fewer clusterState) {
	if s == nil {
		return s
	}
	for _, i := range nodes {
		r := s[i]
		r.cut = [grammar.NodesMax]bool{}
		for to, j := range nodes {
			r.cut[to] = s[i].cut[j]
		}
		fewer = append(fewer, r)
	}
	return fewer
}

// nodeMapping says which node of a run plays each node of a script.
type nodeMapping []int

func newNodeMapping(nodes int) nodeMapping {
	c := make(nodeMapping, nodes)
	for i := range c {
		c[i] = i
	}
	return c
}

// fit swaps nodes as long as that makes the present scene more like the wanted one.
func (c nodeMapping) fit(want, now clusterState) {
	for better := len(want) == len(c); better; {
		better = false
		for a := range c {
			for b := range a {
				before := c.distance(want, now)
				if c[a], c[b] = c[b], c[a]; c.distance(want, now) < before {
					better = true
				} else {
					c[a], c[b] = c[b], c[a]
				}
			}
		}
	}
}

// distance says how much two scenes differ. Faults weigh most, because the command that ends a fault
// must go to the node that has it.
func (c nodeMapping) distance(want, now clusterState) (sum int) {
	add := func(differs bool, weight int) {
		if differs {
			sum += weight
		}
	}
	for i, w := range want {
		n := now[c[i]]
		add(w.up != n.up, 8)
		add(w.frozen != n.frozen, 8)
		add(w.suffrage != n.suffrage, 8)
		add(w.faulty != n.faulty, 6)
		add(w.inCharge != n.inCharge, 3)
		add(w.leads != n.leads, 2)
		add(w.stale != n.stale, 1)
		for j := range c {
			add(w.cut[j] != n.cut[c[j]], 4)
		}
	}
	return sum
}

// names returns the cast as a map for renamed.
func (c nodeMapping) names(nodes []string) map[string]string {
	names := map[string]string{}
	for i, j := range c {
		names[nodes[i]] = nodes[j]
	}
	return names
}
