package dqlite

import (
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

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
