package replay

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/nodename"
	"raftscope/sm"
)

// clusterLine is what the first command of a run, cluster, says about the nodes. It never changes.
type clusterLine struct {
	event    uint32
	reserved bool     // only one node may campaign until it has won, see the option leader
	nodes    []string // sorted
	first    Members  // at the start
	app      string   // see Timeline.App
	wall     bool     // it runs on the wall clock

	timing timing
	timed  bool // timing is known
}

// clusterNodes is how many nodes the cluster command creates by default.
const clusterNodes = 3

// readClusterLine keeps what the first cluster command says. It ignores an impossible one.
func (t *Timeline) readClusterLine(e *sm.Event, at uint32) {
	if t.cluster.Load() != nil {
		return
	}
	options := map[string]int{"nodes": clusterNodes, "voters": 0, "nonvoters": 0}
	var names []string
	app := ""
	for _, option := range strings.Fields(e.Text)[1:] {
		name, value, _ := strings.Cut(option, "=")
		if name == "app" {
			app = value
		}
		if name == "names" {
			names = strings.SplitN(value, ",", NodesMax+1)
		}
		if _, ok := options[name]; !ok {
			continue
		}
		n, err := strconv.Atoi(value)
		if err != nil || n < 0 || n > NodesMax {
			return
		}
		options[name] = n
	}
	for i, name := range names {
		if i == NodesMax || !nodename.Valid(name) || nodename.Taken(name, names[:i]) {
			return
		}
	}
	if names == nil {
		for i := range options["nodes"] {
			names = append(names, "n"+strconv.Itoa(i+1))
		}
	}
	nodes, voters, others := len(names), options["voters"], options["nonvoters"]
	if voters == 0 {
		voters = nodes - others
	}
	if voters < 1 || voters+others > nodes {
		return
	}
	c := &clusterLine{event: at, nodes: names, app: app, wall: ChoosesWallClock(e)}
	c.timing, c.timed = readTiming(strings.Fields(e.Text)[1:])
	c.reserved = strings.Contains(e.Text, " leader=")
	// The entry at index 1 holds the first configuration.
	c.first = Members{Index: 1, Voters: slices.Clone(c.nodes[:voters]), Others: slices.Clone(c.nodes[voters : voters+others])}
	slices.Sort(c.nodes)
	t.cluster.Store(c)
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
	return c != nil && c.wall
}

// ChoosesWallClock reports whether an event is the command that starts a cluster on the wall clock.
func ChoosesWallClock(e *sm.Event) bool {
	return e.Type == sm.Command && strings.HasPrefix(e.Text, "cluster ") && slices.Contains(strings.Fields(e.Text), "clock=wall")
}

// isNode reports whether there is a node of that name, started or not.
func (t *Timeline) isNode(name string) bool {
	c := t.cluster.Load()
	return t.roster.Load().find(name) != nil || c != nil && slices.Contains(c.nodes, name) || name != "" && t.Join().Server(name).Node == name
}

// Roster returns the names of all nodes, sorted: those of Nodes, and those that have not started
// yet or are not recorded. The caller must not change the slice.
func (v View) Roster() []string {
	if v.t.Traced() && v.t.HasRoles() {
		return stepAt(&v.t.enrolled, v.n)
	}
	started, c := v.Nodes(), v.clusterLine()
	if j := v.t.Join(); j != nil {
		return j.withServers(started)
	}
	if c == nil {
		return started
	}
	all := started
	for _, name := range c.nodes {
		if !slices.Contains(started, name) {
			all = append(all, name) // copies the slice of Nodes, because that is clipped
		}
	}
	if len(all) > len(started) {
		slices.Sort(all)
	}
	return all
}
