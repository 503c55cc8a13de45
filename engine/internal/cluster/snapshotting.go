package cluster

import (
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"raftscope/replay/grammar"
	"raftscope/sm"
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
