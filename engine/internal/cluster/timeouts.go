package cluster

import (
	"cmp"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/internal/base/bounds"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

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
