package cluster

import (
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/kv"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// read sends a client's read to a node. It runs in the background.
func (w *World) read(n *node, r *clientRequest, cmd grammar.Read) {
	c := w.newCall(n, r, catalog.Read, catalog.ReadFailed, catalog.Request{Verb: catalog.VerbGet, Args: kv.Show(cmd.Key)}.String(), 0)
	if c.life == nil {
		c.fail(errNodeDown, catalog.StoredNever)
		return
	}
	go c.get(cmd, n.exec.Draw(w.cfg.Exec))
}

// get reads a key. A stale read takes what the node has. Any other read first makes raft confirm
// that the node leads. It also calls Barrier if the state machine is behind, or if the leader has
// not yet committed an entry of its own term: then its commit index can be old.
func (c *call) get(cmd grammar.Read, takes time.Duration) {
	l := c.life
	if !l.sleep(takes) {
		c.fail(errConnection, catalog.StoredNever)
		return
	}
	c.path = catalog.PathStale
	if !cmd.Stale {
		if err := c.confirm(); err != nil {
			c.fail(err, catalog.StoredNever)
			return
		}
	}
	c.value, c.exists = l.store.Get(cmd.Key)
	c.done(catalog.ReadDone, func() {
		if c.exists {
			c.result(c.value)
		} else {
			c.machine.AttrText(catalog.AttrResult, kv.None)
		}
	})
}

// showPath shows how a read was served.
func (c *call) showPath() {
	if c.path != "" {
		c.machine.AttrText(catalog.AttrPath, c.path)
	}
}

// confirm makes sure that the node leads and that its state machine is current. c.path says how it
// did that, even if it failed.
func (c *call) confirm() error {
	l := c.life
	c.path = catalog.PathVerify
	c.machine.Move(catalog.ReadVerifying)
	select {
	case l.clientLocks.verifying <- struct{}{}:
		defer func() { <-l.clientLocks.verifying }()
	case <-l.dead:
		return errConnection
	}
	r, ok := l.running()
	if !ok {
		return errConnection
	}
	index := r.CommitIndex()
	if err, _ := l.await(r.VerifyLeader()); err != nil {
		return err
	}
	if l.ownTerm(r, index) && l.hasApplied(index) {
		return nil
	}
	c.machine.Move(catalog.ReadAwaitFSM)
	c.path = catalog.PathBarrier
	return c.barrier()
}

// ownTerm reports whether the entry at index has the node's current term.
func (l *life) ownTerm(r *raft.Raft, index uint64) bool {
	var log raft.Log
	return index > 0 && l.log.GetLog(index, &log) == nil && log.Term == currentTerm(r)
}
