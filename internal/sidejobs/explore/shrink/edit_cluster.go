package shrink

import (
	"slices"
	"strconv"
	"time"

	"raftscope/replay/grammar"
)

// dropNodes removes nodes, down to the default number. It tries two at once first, because an even
// cluster has other majorities.
func (s *shrinker) dropNodes() {
	const triesMax = 4
	for {
		idle := idleFirst(s.best)
		extra := len(idle) - grammar.DefaultCluster().Nodes
		var all []editableScript
		for _, n := range []int{2, 1} {
			for i := 0; n <= extra && i < triesMax && i+n <= len(idle); i++ {
				all = append(all, withoutNodes(s.best.editableScript, idle[i:i+n]))
			}
		}
		if !slices.ContainsFunc(all, s.noLonger) {
			return
		}
	}
}

// idleFirst returns the nodes, beginning with those that the commands and the violation name the least.
func idleFirst(o *reproduction) []string {
	nodes, uses := o.cluster.NodeNames(), map[string]int{}
	for _, node := range o.diagnosis.Violation.Nodes {
		uses[node] += 2
	}
	for i, node := range nodes {
		for _, st := range o.steps {
			if mentions(st.cmd, node) {
				uses[node] += 2
			} else if st.before.leader() == i {
				uses[node]++
			}
		}
	}
	slices.Reverse(nodes) // among equals, the last ones go, so that the others keep their names
	slices.SortStableFunc(nodes, func(a, b string) int { return uses[a] - uses[b] })
	return nodes
}

// withoutNodes removes nodes and the commands about them. The others move up.
func withoutNodes(s editableScript, gone []string) editableScript {
	old := s.cluster.NodeNames()
	voters, nonvoters := s.cluster.Members()
	var kept []int
	var left []string
	for i, node := range old {
		if !slices.Contains(gone, node) {
			kept, left = append(kept, i), append(left, node)
		}
	}
	remain := func(nodes []string) int {
		return len(slices.DeleteFunc(slices.Clone(nodes), func(node string) bool { return slices.Contains(gone, node) }))
	}
	s.cluster.Nodes, s.cluster.Voters, s.cluster.Nonvoters = len(kept), remain(voters), remain(nonvoters)
	if s.cluster.Voters+s.cluster.Nonvoters == len(kept) {
		s.cluster.Voters = 0 // the default
	}
	if s.cluster.Names != "" {
		s.cluster.Name(left) // they were valid before
	}
	names := map[string]string{}
	for _, node := range gone {
		names[node] = ""
	}
	for i, node := range s.cluster.NodeNames() {
		names[left[i]] = node
	}
	s.cluster.Leader = names[s.cluster.Leader]
	s = s.without(func(st scriptStep) bool { _, ok := renamed(st.cmd, names); return !ok })
	for i, st := range s.steps {
		s.steps[i].cmd, _ = renamed(st.cmd, names)
		s.steps[i].before = st.before.only(kept)
	}
	return s
}

// resetOptions gives the cluster's options their defaults: all at once, or else by halves.
func (s *shrinker) resetOptions() {
	var groups [][]grammar.Option
	var timeouts []grammar.Option // raft only accepts them together
	for _, o := range grammar.Options() {
		switch {
		case o.Value(s.best.cluster) == o.Value(grammar.DefaultCluster()):
		case o.Name == "nodes", o.Name == "names", o.Name == "seed", o.Name == grammar.AppOption:
		case o.Name == "HeartbeatTimeout", o.Name == "ElectionTimeout", o.Name == "LeaderLeaseTimeout":
			timeouts = append(timeouts, o)
		default:
			groups = append(groups, []grammar.Option{o})
		}
	}
	if timeouts != nil {
		groups = append(groups, timeouts)
	}
	s.resetGroups(groups)
}

func (s *shrinker) resetGroups(groups [][]grammar.Option) {
	if len(groups) == 0 || s.noLonger(withDefaults(s.best.editableScript, slices.Concat(groups...))) || len(groups) == 1 {
		return
	}
	s.resetGroups(groups[:len(groups)/2])
	s.resetGroups(groups[len(groups)/2:])
}

// lowerOptions lowers the counts that are not at their defaults, like TrailingLogs. Then fewer writes may be enough.
func (s *shrinker) lowerOptions() {
	for _, name := range []string{"TrailingLogs", "SnapshotThreshold", "MaxAppendEntries"} {
		o, _ := grammar.OptionNamed(name)
		now, _ := strconv.Atoi(o.Value(s.best.cluster))
		for _, lower := range []int{0, 1, 2, 5, 10} {
			c := s.best.editableScript
			if o.Value(c.cluster) == o.Default || lower >= now || o.Set(&c.cluster, strconv.Itoa(lower)) == nil && s.noLonger(c) {
				break
			}
		}
	}
}

// withDefaults resets options. If that makes elections slower, the waits get longer too.
func withDefaults(s editableScript, options []grammar.Option) editableScript {
	before := s.cluster.ElectionTimeout
	for _, o := range options {
		o.Set(&s.cluster, o.Value(grammar.DefaultCluster())) // a default is valid
	}
	scaled := func(d time.Duration) time.Duration {
		return time.Duration(float64(d) * float64(s.cluster.ElectionTimeout) / float64(before))
	}
	if s.cluster.ElectionTimeout == before {
		return s
	}
	s.steps, s.end = slices.Clone(s.steps), scaled(s.end)
	for i, st := range s.steps {
		st.at, st.took = scaled(st.at), scaled(st.took)
		if s.steps[i] = st; is[grammar.Advance](st) {
			s.steps[i] = st.advance(st.took)
		}
	}
	return s
}

// plainSeed looks for a seed with one digit.
func (s *shrinker) plainSeed() {
	for seed := uint64(1); seed < min(s.best.cluster.Seed, 10); seed++ {
		c := s.best.editableScript
		c.cluster.Seed = seed
		s.noLonger(c)
	}
}
