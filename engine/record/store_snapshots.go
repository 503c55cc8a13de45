package record

import (
	"cmp"
	"errors"
	"io"
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/engine/record/calls"
)

// snapshotTracker is the part of a life that knows which snapshots raft writes and restores.
type snapshotTracker struct {
	due       bool    // the next snapshot that raft takes is for its threshold
	writing   []*sink // at most one for the main goroutine, and one for the snapshot goroutine
	opened    calls.Restore
	restoring bool
}

// snapshotStore records the snapshots that raft writes.
type snapshotStore struct {
	raft.SnapshotStore
	tap.Original
	life *life
}

func (l *life) wrapSnapshots(inner raft.SnapshotStore) raft.SnapshotStore {
	return &snapshotStore{inner, tap.Original{Value: inner}, l}
}

// sink is a snapshot that is being written.
type sink struct {
	raft.SnapshotSink
	store   *snapshotStore
	call    calls.Snapshot // guarded by the mutex of the life
	err     error          // why Persist or a Write failed
	written int64          // by raft itself
	ended   bool
}

// fsmSnapshot gives the application the sink of its own store.
type fsmSnapshot struct {
	raft.FSMSnapshot
	life *life
}

// Release implements raft.FSMSnapshot.
func (f fsmSnapshot) Release() {
	f.life.guard("FSMSnapshot.Release", func() { f.FSMSnapshot.Release() })
}

// Persist implements raft.FSMSnapshot. Afterwards, raft closes or cancels the wrapped sink (snapshot.go, takeSnapshot).
func (f fsmSnapshot) Persist(to raft.SnapshotSink) error {
	s, ok := to.(*sink)
	if !ok {
		return f.FSMSnapshot.Persist(to)
	}
	f.life.guard("FSMSnapshot.Persist", func() { s.err = f.FSMSnapshot.Persist(s.SnapshotSink) })
	return s.err
}

// List implements raft.SnapshotStore. It is the last thing that NewRaft asks for before it searches the log.
func (s *snapshotStore) List() (all []*raft.SnapshotMeta, err error) {
	if s.life.owed.snapshots != nil {
		return nil, takeOwedError(&s.life.owed.snapshots)
	}

	if tap.CalledBy(tap.NewRaft) != "" {
		s.life.scanning.Store(true)
	}
	s.life.guard("SnapshotStore.List", func() { all, err = s.SnapshotStore.List() })
	return all, err
}

// Open implements raft.SnapshotStore. Raft opens a snapshot to restore it, to send it, or for the application.
func (s *snapshotStore) Open(id string) (meta *raft.SnapshotMeta, data io.ReadCloser, err error) {
	l := s.life
	l.guard("SnapshotStore.Open", func() { meta, data, err = s.SnapshotStore.Open(id) })
	l.storageFailed("open a snapshot", l.errorText(err))
	if err == nil && meta != nil && tap.CalledBy(tap.RunFSM, tap.NewRaft) != "" {
		opened := calls.Restore{Position: calls.Position{Term: meta.Term, Index: meta.Index}, Size: max(meta.Size, 0),
			Configuration: configurationOf(meta.Configuration, meta.ConfigurationIndex)}
		l.lock()
		defer l.unlock()
		l.snapshots.opened = opened
	}
	return meta, data, err
}

// Create implements raft.SnapshotStore.
func (s *snapshotStore) Create(version raft.SnapshotVersion, index, term uint64, configuration raft.Configuration,
	configurationIndex uint64, _ raft.Transport,
) (_ raft.SnapshotSink, err error) {
	k := &sink{store: s, call: calls.Snapshot{Position: calls.Position{Term: term, Index: index},
		Configuration: configurationOf(configuration, configurationIndex)}}
	k.begin(tap.CalledBy(tap.InstallSnapshot, tap.RestoreUserSnapshot))
	s.life.guard("SnapshotStore.Create", func() {
		k.SnapshotSink, err = s.SnapshotStore.Create(version, index, term, configuration, configurationIndex, s.life.trans)
	})
	if err != nil {
		k.end(0, err)
		return nil, err
	}
	return k, nil
}

func (k *sink) begin(caller tap.Function) {
	l := k.store.life
	l.settle()
	l.lock()
	defer l.unlock()
	switch {
	case caller == tap.InstallSnapshot:
		k.call.Cause = calls.Installed
	case caller == tap.RestoreUserSnapshot:
		k.call.Cause = calls.Backup
		l.keep(keepAfterElection)
	case l.snapshots.due:
		k.call.Cause, l.snapshots.due = calls.Threshold, false
	default:
		k.call.Cause = calls.Asked
	}
	k.call.Op = l.newOp()
	add(l, k.call)
	l.snapshots.writing = append(l.snapshots.writing, k)
}

// Write implements raft.SnapshotSink.
func (k *sink) Write(p []byte) (n int, err error) {
	k.store.life.guard("SnapshotSink.Write", func() { n, err = k.SnapshotSink.Write(p) })
	k.written += int64(n)
	if err != nil {
		k.err = err
	}
	return n, err
}

// Close implements raft.SnapshotSink.
func (k *sink) Close() (err error) {
	k.store.life.guard("SnapshotSink.Close", func() { err = k.SnapshotSink.Close() })
	if err != nil {
		k.end(0, err)
		return err
	}
	k.end(k.size(), nil)
	return nil
}

// Cancel implements raft.SnapshotSink.
func (k *sink) Cancel() (err error) {
	k.store.life.guard("SnapshotSink.Cancel", func() { err = k.SnapshotSink.Cancel() })
	k.end(0, cmp.Or(k.err, errIncomplete))
	return err
}

// errIncomplete is why raft cancels a snapshot if the store did not fail.
var errIncomplete = errors.New("it was not written to the end")

// size returns the size of a finished snapshot, or 0 if it is unknown. Persist does not write through k, so it may ask the store.
func (k *sink) size() int64 {
	if k.written > 0 || !k.store.life.on.Load() {
		return k.written
	}
	all, _ := k.store.SnapshotStore.List()
	for _, meta := range all {
		if meta != nil && meta.Index == k.call.Position.Index && meta.Term == k.call.Position.Term {
			return max(meta.Size, 0)
		}
	}
	return 0
}

func (k *sink) end(size int64, err error) {
	if k.ended {
		return
	}
	k.ended = true
	l, failure := k.store.life, k.store.life.errorText(err)
	l.lock()
	l.done(k.call.Op, size, failure)
	l.snapshots.writing = slices.DeleteFunc(l.snapshots.writing, func(x *sink) bool { return x == k })
	if err == nil && (k.call.Cause == calls.Threshold || k.call.Cause == calls.Asked) { // the others count once they are restored
		l.state.Snapshot = k.call.Position
	}
	l.unlock()
	if !errors.Is(err, errIncomplete) {
		l.storageFailed("write a snapshot", failure)
	}
}

// checksThreshold follows raft's decision whether to take a snapshot (snapshot.go, shouldSnapshot).
func (l *life) checksThreshold(last uint64) {
	if r := l.raft.Load(); r != nil {
		threshold := r.ReloadableConfig().SnapshotThreshold
		l.lock()
		defer l.unlock()
		l.snapshots.due = last-l.state.Snapshot.Index >= threshold
	}
}

func (l *life) beginCapture() calls.Op {
	l.lock()
	defer l.unlock()
	c := calls.Capture{Op: l.newOp(), Cause: calls.Asked}
	if l.snapshots.due {
		c.Cause = calls.Threshold
	}
	add(l, c)
	return c.Op
}

// finish is done for a callback that records nothing else.
func (l *life) finish(op calls.Op, failure string) {
	l.lock()
	defer l.unlock()
	l.done(op, 0, failure)
}

func (l *life) beginRestore() {
	l.settle()
	l.lock()
	defer l.unlock()
	s := &l.snapshots
	s.restoring, s.opened.Op = true, l.newOp()
	add(l, s.opened)
}

func (l *life) endRestore(failure string) {
	l.lock()
	restored := l.snapshots.opened
	l.snapshots.opened, l.snapshots.restoring = calls.Restore{}, false
	l.done(restored.Op, 0, failure)
	if s := &l.state; failure == "" && restored.Position.Index > 0 {
		s.Snapshot, s.Applied = restored.Position, restored.Position.Index
		s.Configuration, s.Before = restored.Configuration, restored.Configuration
		l.writes.forgetUpTo(s.Applied)
	}
	l.unlock()
	l.storageFailed("restore a snapshot", failure)
}

// restateSnapshots begins the snapshots and the restore that are in progress again, in a new stretch. The state does not have them
// yet, so a reader would never learn of them.
func (l *life) restateSnapshots() {
	s := &l.snapshots
	for _, k := range s.writing {
		k.call.Op = l.newOp()
		add(l, k.call)
	}
	if s.restoring {
		s.opened.Op = l.newOp()
		add(l, s.opened)
	}
}
