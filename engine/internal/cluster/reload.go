package cluster

import (
	"cmp"
	"fmt"
	"maps"

	"github.com/hashicorp/raft"

	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
)

// checkReload refuses options that raft would refuse on any node. So a command changes all of its nodes, or none.
func (w *World) checkReload(c grammar.Reload) error {
	if c.Node != cond.AllNodes && w.nodes[c.Node] == nil {
		return refuse("there is no node %s", c.Node)
	}
	next := w.settings.Load().After(c)
	for _, name := range append([]string{cond.AllNodes}, w.names...) { // the first stands for nodes that are added later
		if o := next.Of(name); o.HeartbeatTimeout > o.ElectionTimeout {
			both := cmp.Or(c.Values["HeartbeatTimeout"], c.Values["ElectionTimeout"])
			c.Values = maps.Clone(c.Values)
			c.Values["HeartbeatTimeout"], c.Values["ElectionTimeout"] = both, both
			if err := w.checkReload(c); err != nil {
				return err
			}
			return human.Advise(refuse("HeartbeatTimeout (%s) must be at most ElectionTimeout (%s)", grammar.FormatDuration(o.HeartbeatTimeout), grammar.FormatDuration(o.ElectionTimeout)),
				"To set both, type: %s", c)
		}
		if n := w.nodes[name]; n != nil {
			if err := n.checkLease(n.config(next, n.timeoutFactor())); err != nil {
				return human.Advise(err, "Or type: crash %s ; %s ; start %[1]s", c.Node, c)
			}
		}
	}
	return nil
}

// checkLease refuses a heartbeat timeout below the lease of a running node.
func (n *node) checkLease(c raft.Config) error {
	if l := n.up(); l != nil && c.HeartbeatTimeout < l.lease {
		return human.Advise(refuse("the heartbeat timeout of %s would be %s, which is below its LeaderLeaseTimeout of %s", n.name, c.HeartbeatTimeout, l.lease),
			"Raft cannot change that one while it runs: stop %s first", n.name)
	}
	return nil
}

// reload changes options that checkReload has accepted. Running nodes get them at once, and the others when they start.
func (w *World) reload(c grammar.Reload) {
	w.settings.Store(w.settings.Load().After(c))
	for l := range w.running {
		if c.Covers(l.node.name) {
			go func() {
				if _, ok := l.running(); ok {
					l.reload(l.node.timeoutFactor())
				}
			}()
		}
	}
}

// reload gives the running raft the node's settings, with scaled timeouts.
func (l *life) reload(scale float64) {
	c := l.node.config(l.world.settings.Load(), scale)
	if l.yields.Load() {
		c.HeartbeatTimeout, c.ElectionTimeout = never, never
	}
	err := l.raft.ReloadConfig(raft.ReloadableConfig{
		HeartbeatTimeout: c.HeartbeatTimeout, ElectionTimeout: c.ElectionTimeout,
		TrailingLogs: c.TrailingLogs, SnapshotInterval: c.SnapshotInterval, SnapshotThreshold: c.SnapshotThreshold,
	})
	if err != nil {
		l.world.fail(fmt.Errorf("reload the configuration of %s: %w", l.node.name, err))
	}
}
