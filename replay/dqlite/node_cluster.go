package dqlite

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// tracedCluster is the nodes that talk to each other. Each test in a trace has its own, with the same IDs.
type tracedCluster struct {
	number  int
	nodes   []*node           // the newest life of each node that has an ID
	names   map[uint64]string // also of nodes that are only mentioned
	process *traceProcess     // if several nodes run in one process, as in a test
}

// node returns the newest life of the node with an ID, or nil.
func (c *tracedCluster) node(id uint64) *node {
	for _, n := range c.nodes {
		if n.id == id {
			return n
		}
	}
	return nil
}

// add adds a node, or replaces its earlier life.
func (c *tracedCluster) add(n *node) {
	c.nodes = slices.DeleteFunc(c.nodes, func(old *node) bool { return old.id == n.id })
	if p := n.life.process; p != nil && slices.ContainsFunc(c.nodes, func(peer *node) bool { return peer.life.process == p }) {
		c.process = p
	}
	c.nodes = append(c.nodes, n)
}

// admits reports whether a life belongs to the cluster. In doubt, it does not: two tests that count as one cluster break raft's rules.
func (c *tracedCluster) admits(l *nodeLife) bool {
	old := c.node(l.id)
	switch {
	case c.process != nil && l.process != nil && l.process != c.process, old != nil && old.isActive():
		return false
	case len(c.nodes) == 0, l.id == 0, slices.ContainsFunc(c.nodes, (*node).isActive):
		return true
	case old != nil:
		return old.mayRestartAs(l)
	}
	_, mentioned := c.names[l.id]
	return mentioned || l.trace != c.nodes[0].life.trace || l.process == c.nodes[0].life.process
}

// isActive reports whether more lines of a running node follow.
func (n *node) isActive() bool { return !n.ended && n.life.newest != nil }

// mayRestartAs reports whether a life begins with what n has left on its disk. A new cluster begins with at most one entry.
func (n *node) mayRestartAs(l *nodeLife) bool {
	s := l.start
	return s != nil && s.term >= n.term && s.index+s.count > n.commit && (s.index+s.count > 2 || l.process == n.life.process)
}

// restarted returns the ID of a life that never says it, or zero. It is that of the only stopped node in the same trace whose
// term and log it starts with.
func (c *tracedCluster) restarted(l *nodeLife) (id uint64) {
	for _, n := range c.nodes {
		if s := l.start; s != nil && n.ended && n.life.trace == l.trace && s.term == n.term && n.last > 1 && s.index+s.count == n.last+1 {
			if id != 0 {
				return 0
			}
			id = n.id
		}
	}
	return id
}

// clusterOf returns the cluster of a new life.
func (w *eventWriter) clusterOf(l *nodeLife) *tracedCluster {
	if f := l.fixture; f != nil {
		if f.cluster == nil {
			f.cluster = w.newCluster()
		}
		return f.cluster
	}
	c := w.cluster
	if l.process != nil && l.process.cluster != nil {
		c = l.process.cluster
	}
	if c == nil || !c.admits(l) {
		c = w.newCluster()
		w.cluster = c
	}
	if l.process != nil {
		l.process.cluster = c
	}
	return c
}

func (w *eventWriter) newCluster() *tracedCluster {
	w.counts.Clusters++
	return &tracedCluster{number: w.counts.Clusters, names: make(map[uint64]string)}
}

// nameOf returns the name of the node with an ID: n1, or n1.2 if that is taken. Applications choose random IDs of 20 digits, so a
// name has only the last 6.
func (w *eventWriter) nameOf(c *tracedCluster, id uint64) string {
	name, ok := c.names[id]
	if !ok {
		if len(c.names) == replay.NodesMax {
			return OtherThreads
		}
		name = w.uniqueName("n" + strconv.FormatUint(id%1e6, 10))
		c.names[id] = name
	}
	return name
}

// uniqueName adds a number to a name that is taken.
func (w *eventWriter) uniqueName(name string) string {
	w.names[name]++
	if n := w.names[name]; n > 1 {
		return name + "." + strconv.Itoa(n)
	}
	return name
}

// voterStanding is dqlite's number for a voter. Standbys and spares do not vote.
const voterStanding = 1

type clusterMember struct {
	id    uint64
	votes bool
}

// nodeConfig is the members of the cluster, as one node knows them. A node prints them when it starts, and when it gets or loses
// them as a follower. A leader only prints the change that it was asked for.
type nodeConfig struct {
	members   []clusterMember // nil if unknown
	shown     catalog.Config
	committed catalog.Config
	before    catalog.Config // what a start or a rollback may restore

	// The list that the node is printing.
	listed []clusterMember // nil if there is none
	index  uint64          // zero if unknown
	epoch  gapEpoch
}

// configure takes a step that is about the configuration. It ignores all others.
func (w *eventWriter) configure(n *node, s *raftStep) {
	c := &n.config
	switch s.verb {
	case addsServer, assignsRole, removesServer:
		n.change = s
	case configChanges:
		c.index = s.index
	case configRollsBack:
		c.index, c.before = 0, c.committed
	case configBegins:
		c.listed, c.epoch = []clusterMember{}, w.epoch
	case configMember:
		if c.listed != nil && len(c.listed) < replay.NodesMax {
			c.listed = append(c.listed, clusterMember{s.peer, s.standing == voterStanding})
		}
	case configEnds:
		if c.index == 0 && n.hasLast && n.last == 1 {
			c.index = 1
		}
		if len(c.listed) > 0 && c.epoch == w.epoch {
			w.setConfig(n, c.index, c.listed)
		}
		c.listed, c.index = nil, 0
	case configCommits:
		if c.shown.Index != 0 && c.shown.Index != s.index {
			c.members = nil // a change is missing
		}
	}
}

// changeConfig applies the change that a leader has put into an entry.
func (w *eventWriter) changeConfig(n *node, index uint64) {
	s, members := n.change, slices.Clone(n.config.members)
	n.change = nil
	switch i := slices.IndexFunc(members, func(m clusterMember) bool { return m.id == s.peer }); {
	case members == nil, len(members) == replay.NodesMax, (i < 0) != (s.verb == addsServer):
		n.config.members = nil
		return
	case s.verb == addsServer:
		members = append(members, clusterMember{id: s.peer})
	case s.verb == assignsRole:
		members[i].votes = s.standing == voterStanding
	default:
		members = slices.Delete(members, i, i+1)
	}
	w.setConfig(n, index, members)
}

func (w *eventWriter) setConfig(n *node, index uint64, members []clusterMember) {
	var voters []string
	var others string
	for _, m := range members {
		if name := w.nameOf(n.cluster, m.id); m.votes {
			voters = append(voters, name)
		} else {
			others += ", " + name + " " + replay.Nonvoter
		}
	}
	c := &n.config
	c.members, c.shown = members, catalog.Config{Index: index, Members: strings.Join(voters, " ") + others}
	if index == 0 && c.before.Members == c.shown.Members {
		c.shown = c.before
	}
	w.text(&n.recordedMachine, catalog.AttrConfig, c.shown.String())
	w.commitConfig(n)
}

func (w *eventWriter) commitConfig(n *node) {
	if c := &n.config; c.shown.Index != 0 && c.shown.Index <= n.commit && c.committed != c.shown {
		c.committed = c.shown
		w.text(&n.recordedMachine, catalog.AttrConfigCommitted, c.shown.String())
	}
}
