package replay

import (
	"slices"

	"raftscope/replay/grammar"
	"raftscope/sm"
)

// clusterLine is what the first command of a run, cluster, says about the nodes. It never changes.
type clusterLine struct {
	grammar.Cluster
	event uint32
	nodes []string // sorted
	first Members  // at the start
	timed bool     // its timeouts and latencies are known
}

// readClusterLine keeps what the first cluster command says. It ignores an impossible one.
func (t *Timeline) readClusterLine(e *sm.Event, at uint32) {
	if t.cluster.Load() != nil {
		return
	}
	options, exact := grammar.LenientCluster(e.Text)
	if options == nil {
		return
	}
	voters, others := options.Members()
	t.cluster.Store(&clusterLine{
		Cluster: *options, timed: exact, event: at, nodes: slices.Sorted(slices.Values(options.NodeNames())),
		first: Members{Index: 1, Voters: slices.Clip(voters), Others: slices.Clip(others)}, // entry 1 holds the first configuration
	})
	t.noteSource()
}

// clusterLine returns what the cluster command said, or nil if there was none.
func (v View) clusterLine() *clusterLine {
	if c := v.t.cluster.Load(); c != nil && c.event < v.n {
		return c
	}
	return nil
}

// WallClock reports whether the run is that of the embedded cluster on the wall clock. Its timers, disks
// and state machines are real. Only its network is simulated.
func (t *Timeline) WallClock() bool {
	c := t.cluster.Load()
	return c != nil && c.Wall
}

// ChoosesWallClock reports whether an event is the command that starts a cluster on the wall clock.
func ChoosesWallClock(e *sm.Event) bool {
	if e.Type != sm.Command || grammar.ClassOf(e.Text) != grammar.SetupClass {
		return false
	}
	options, _ := grammar.LenientCluster(e.Text)
	return options != nil && options.Wall
}

// isNode reports whether there is a node of that name, started or not.
func (t *Timeline) isNode(name string) bool {
	c := t.cluster.Load()
	return t.node(name) != nil || c != nil && slices.Contains(c.nodes, name) || name != "" && t.Join().Server(name).Node == name
}

// Roster returns the names of all nodes, sorted: those of Nodes, and those that have not started
// yet or are not recorded. The caller must not change the slice.
func (v View) Roster() []string {
	if v.t.Traced() && v.t.Records().Roles {
		return stepAt(&v.t.enrolled, v.n)
	}
	started := v.Nodes()
	all := slices.Clip(started) // other callers share its memory
	if j := v.t.Join(); j != nil {
		for i := range j.Servers {
			all = withNodes(all, j.Servers[i].Node)
		}
	} else if c := v.clusterLine(); c != nil {
		all = withNodes(all, c.nodes...)
	}
	if len(all) > len(started) {
		slices.Sort(all)
	}
	return all
}

// withNodes appends the nodes that names lacks.
func withNodes(names []string, nodes ...string) []string {
	for _, node := range nodes {
		if node != "" && !slices.Contains(names, node) {
			names = append(names, node)
		}
	}
	return names
}
