package cluster

import (
	"cmp"
	"fmt"
	"maps"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/internal/base/bounds"
	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// configOf returns raft's options, without LocalID and Logger, which differ per node.
func configOf(c grammar.Cluster) raft.Config {
	cfg := raft.Config{
		ProtocolVersion:          raft.ProtocolVersion(c.ProtocolVersion),
		HeartbeatTimeout:         c.HeartbeatTimeout,
		ElectionTimeout:          c.ElectionTimeout,
		CommitTimeout:            c.CommitTimeout,
		MaxAppendEntries:         c.MaxAppendEntries,
		BatchApplyCh:             c.BatchApplyCh,
		ShutdownOnRemove:         c.ShutdownOnRemove,
		TrailingLogs:             c.TrailingLogs,
		SnapshotInterval:         c.SnapshotInterval,
		SnapshotThreshold:        c.SnapshotThreshold,
		LeaderLeaseTimeout:       c.LeaderLeaseTimeout,
		LogLevel:                 c.LogLevel,
		NoSnapshotRestoreOnStart: c.NoSnapshotRestoreOnStart,
		PreVoteDisabled:          c.PreVoteDisabled,
	}
	if c.NoLegacyTelemetry {
		withoutLegacyTelemetry(&cfg)
	}
	return cfg
}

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

// raftConfig returns the configuration that a node has now. It may be called from any goroutine.
func (w *World) raftConfig(n *node) raft.Config {
	return n.config(w.settings.Load(), n.timeoutFactor())
}

// config returns the node's configuration with scaled timeouts. Raft requires that the leader's lease
// is not longer than the heartbeat timeout, so the lease can get shorter as well.
func (n *node) config(s *grammar.Settings, scale float64) raft.Config {
	c := configOf(*s.Of(n.name))
	if scale != 0 {
		c.HeartbeatTimeout, c.ElectionTimeout = scaled(c.HeartbeatTimeout, scale), scaled(c.ElectionTimeout, scale)
	}
	c.LeaderLeaseTimeout = min(c.LeaderLeaseTimeout, c.HeartbeatTimeout)
	return c
}

// timeoutFactor returns the factor of the node's timeouts, or zero. It may be called from any goroutine.
func (n *node) timeoutFactor() float64 {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.scale
}

func (n *node) setFactor(to float64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.scale = to
}

// scaled scales a timeout. Raft requires at least 5 ms.
func scaled(d time.Duration, factor float64) time.Duration {
	return max(time.Duration(float64(d)*factor), bounds.TimeoutMin)
}

// showChanges shows in a new life what the user has changed.
func (n *node) showChanges(p *probe.Probe) {
	if f := n.forged; f != nil {
		p.Machine().AttrText(catalog.AttrForged, f.Text)
		if !f.SameLog {
			p.Machine().Attr(catalog.AttrForgedEntries, int64(f.Entries))
			if f.Snapshot > 0 {
				p.Machine().Attr(catalog.AttrForgedSnapshot, int64(f.Snapshot))
			}
		}
		n.forged = nil
	}
	if scale := n.timeoutFactor(); scale != 0 {
		p.Machine().AttrText(catalog.AttrTimeouts, catalog.Factor(scale).String())
	}
}

// scaleTimeouts scales the heartbeat and election timeouts of a node. A running node gets them at
// once (raft.ReloadConfig).
func (w *World) scaleTimeouts(c grammar.Timeouts) error {
	n, err := w.nodeFor(c.Node)
	if err != nil {
		return err
	}
	if err := n.checkLease(n.config(w.settings.Load(), c.Factor)); err != nil {
		return err
	}
	before := n.timeoutFactor()
	n.setFactor(c.Factor)
	l := n.up()
	if l == nil {
		return nil
	}
	l.probe.Machine().AttrText(catalog.AttrTimeouts, catalog.Factor(c.Factor).String())
	// A node that yields gets the timeouts later. Raft too only restarts its timer for a shorter one.
	if l.yields.Load() && (w.reservedAgainst(n) || c.Factor >= cmp.Or(before, 1)) {
		return nil
	}
	l.yields.Store(false)
	go func() {
		if _, ok := l.running(); ok {
			l.reload(c.Factor)
		}
	}()
	return nil
}
