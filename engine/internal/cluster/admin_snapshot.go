package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/hashicorp/raft"

	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// snapshot makes a node take a snapshot.
func (w *World) snapshot(c grammar.Snapshot) error {
	n, err := w.ableNode(c.Node, c)
	if err != nil {
		return err
	}
	l := n.life
	l.snapshotting.Store(true)
	asked := l.probe.AskSnapshot()
	go l.askSnapshot(asked)
	err = w.awaitAdmin(c.Wait, asked, func() bool { return !l.snapshotting.Load() || l.isDead() })
	if errors.Is(err, ErrTimeout) {
		return fmt.Errorf("wait for the snapshot of %s: %w", n.name, err)
	}
	return err
}

// askSnapshot calls raft.Snapshot and waits for it.
func (l *life) askSnapshot(asked *sm.Machine) {
	r, ok := l.running()
	if !ok {
		return
	}
	l.probe.AskedSnapshot(asked)
	if _, ok := l.await(r.Snapshot()); ok {
		l.snapshotting.Store(false)
	}
}

// noSnapshotLoads is raft's error when it cannot start, because it cannot restore any of its
// snapshots (api.go, restoreSnapshot).
const noSnapshotLoads = "failed to load any existing snapshots"

// skipRestore shows the snapshot with which raft starts without restoring it.
func (l *life) skipRestore(snaps raft.SnapshotStore) error {
	if !l.world.cfg.NoSnapshotRestoreOnStart {
		return nil
	}
	all, err := snaps.List()
	if err != nil {
		return fmt.Errorf("list the snapshots of %s: %w", l.node.name, err)
	}
	if len(all) == 0 {
		return nil
	}
	l.probe.Covers(all[0].Index, all[0].Term)
	return l.machine.skipRestore(snaps, all[0])
}

// userBackup is a snapshot that a user has copied.
type userBackup struct {
	meta *raft.SnapshotMeta
	data []byte
}

// restore asks the leader to restore the newest snapshot of a node.
func (w *World) restore(c grammar.Restore) error {
	n, err := w.nodeFor(grammar.LeaderNode)
	if err != nil {
		return err
	}
	from, err := w.nodeFor(c.From)
	if err != nil {
		return err
	}
	b, err := from.backup(w)
	if err != nil {
		return err
	}
	if n.life.restoring.Swap(true) {
		return refuse("%s is already restoring a backup", n.name)
	}
	w.service.dataIsReplaced()
	w.buffer.Hold()
	a := w.newAdminRequest(n, catalog.UserRestore, catalog.UserRestoreFailed, fmt.Sprintf("restore %s's snapshot up to entry %d", from.name, b.meta.Index))
	a.machine.Attr(catalog.AttrBackup, int64(b.meta.Index))
	w.buffer.Release()
	return a.send(c.Wait, func(r *raft.Raft) { a.restore(r, b) })
}

// backup reads the node's newest snapshot.
func (n *node) backup(w *World) (b userBackup, err error) {
	snaps, done, err := w.app.borrowSnapshots(w, n)
	if err != nil {
		return b, err
	}
	defer done()
	all, err := snaps.List() // newest first
	if err != nil || len(all) == 0 {
		return b, human.Advise(refuse("%s has no snapshot", n.name), "To take one, type: snapshot %s wait", n.name)
	}
	meta, r, err := snaps.Open(all[0].ID)
	if err == nil {
		defer r.Close()
		b.meta = meta
		b.data, err = io.ReadAll(r)
	}
	if isStoreError(err) {
		return b, refuse("read the snapshot of %s: %w", n.name, err)
	}
	if err != nil {
		return b, HostError{fmt.Errorf("read the snapshot of %s: %w", n.name, err)}
	}
	return b, nil
}

// restore calls Raft.Restore, and answers the request.
func (a *adminRequest) restore(r *raft.Raft, b userBackup) {
	l := a.life
	defer l.restoring.Store(false)
	call := l.probe.UserRestore(a.machine, b.meta.Index)
	answer := make(chan error, 1)
	go func() { answer <- r.Restore(b.meta, bytes.NewReader(b.data), 0) }() // it never returns if raft ends meanwhile
	var err error
	select {
	case err = <-answer:
	case <-l.dead:
		err = raft.ErrRaftShutdown
	}
	err, ok := l.orLost(err)
	switch stored := call.Answered(); {
	case !ok:
		a.fail(err, catalog.StoredUnknown)
	case err != nil:
		a.fail(err, stored)
	default:
		a.done(catalog.UserRestoreDone, catalog.StoredYes)
	}
}
