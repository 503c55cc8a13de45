package join

import (
	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/engine/record/calls"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func (l *retracedLife) store(c calls.Store) {
	logs := make([]probe.Log, len(c.Entries))
	var writes []*clientWrite
	for i, e := range c.Entries {
		logs[i] = l.run.log(e)
		l.fsm.expect(e)
		if w := l.writeOf(e); w != nil {
			logs[i].Apply, logs[i].Exec = w.apply, w.number
			writes = append(writes, w)
		} else {
			logs[i].Exec = l.run.numberOf(e.Position)
		}
	}
	end := l.probe.Stores(logs)
	l.await(c.Op, func(d calls.Done) {
		err := errorOf(d.Err)
		end(err)
		for _, w := range writes {
			l.stored(w, err)
		}
	})
}

func (l *retracedLife) delete(c calls.Delete) {
	switch {
	case c.First > c.Last || c.Last == 0:
	case c.Cause == calls.Conflict:
		l.awaitError(c.Op, l.probe.Truncates(c.First, c.Last))
	default:
		l.awaitError(c.Op, l.probe.Compacts(c.First, c.Last, c.Cause == calls.Installed))
	}
}

func (l *retracedLife) set(c calls.Set) {
	l.run.clock.heartbeat = c.Heartbeat
	if c.Size == 0 {
		l.awaitError(c.Op, l.probe.SetsNumber(c.Key, c.Number))
	} else {
		l.awaitError(c.Op, l.probe.Sets(c.Key, c.Size, l.run.name(calls.ServerID(c.Value))))
	}
	l.run.clock.heartbeat = 0
}

func (l *retracedLife) awaitError(op calls.Op, end func(error)) {
	l.await(op, func(d calls.Done) { end(errorOf(d.Err)) })
}

func snapshotCause(c calls.Cause) probe.SnapshotCause {
	switch c {
	case calls.Threshold:
		return probe.Threshold
	case calls.Installed:
		return probe.Installed
	case calls.Backup:
		return probe.Backup
	}
	return probe.Asked
}

func (l *retracedLife) capture(c calls.Capture) {
	end := l.probe.Captures(snapshotCause(c.Cause))
	l.await(c.Op, func(calls.Done) { end() })
}

func (l *retracedLife) snapshot(c calls.Snapshot) {
	cause := snapshotCause(c.Cause)
	if cause == probe.Backup {
		l.beginBackup(c.Position.Index)
	}
	end := l.probe.Snapshots(catalog.Position(c.Position), l.run.configuration(c.Configuration), cause)
	l.await(c.Op, func(d calls.Done) {
		err := errorOf(d.Err)
		end(d.Size, err)
		if err != nil && cause == probe.Backup {
			l.endBackup(err)
		}
	})
}

func (l *retracedLife) restore(c calls.Restore) {
	var meta *raft.SnapshotMeta
	if c.Position.Index > 0 {
		meta = &raft.SnapshotMeta{Index: c.Position.Index, Term: c.Position.Term, Size: c.Size, Configuration: l.run.configuration(c.Configuration).Configuration}
	}
	l.awaitError(c.Op, l.probe.Restores(meta))
}

// userRestore is a call of Raft.Restore. It is inferred from the snapshot that raft writes for it (raft.go, restoreUserSnapshot).
type userRestore struct {
	machine *sm.Machine
	call    *probe.UserRestore
	index   uint64 // of the snapshot
}

func (l *retracedLife) beginBackup(index uint64) {
	l.endBackup(raft.ErrAbortedByRestore)
	l.failInFlight(raft.ErrAbortedByRestore)
	m := l.clients.buffer.Born(catalog.UserRestore, catalog.UserRestoreStart, probe.ClientLane(0), "", "restore a backup")
	m.Attr(catalog.AttrInferred, 1)
	l.backup = &userRestore{m, l.probe.UserRestore(m, 0), index}
}

// backupCommitted ends the call once the no-op after its snapshot is committed (api.go, Restore).
func (l *retracedLife) backupCommitted(commit uint64) {
	if b := l.backup; b != nil && commit > b.index && b.machine.State() == catalog.UserRestoreRestored {
		l.endBackup(nil)
	}
}

func (l *retracedLife) endBackup(err error) {
	if b := l.backup; b != nil {
		l.backup = nil
		stored := b.call.Answered()
		if err == nil {
			stored = catalog.StoredYes
		}
		endClientCall(b.machine, err, stored, catalog.UserRestoreDone, catalog.UserRestoreFailed)
	}
}
