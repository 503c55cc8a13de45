package replica

import (
	"errors"
	"io"
	"sync"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/engine/probe"
	"raftscope/sm/catalog"
)

// OpenSnapshots calls App.Snapshots with the state machine's directory. Call it before Open. If the store has a bug, a
// running node crashes. Errors other than an *app.StoreError come from this computer's disk.
func (f *FSM) OpenSnapshots(running bool) (_ *app.SnapshotStore, err error) {
	if err := f.prepare(); err != nil {
		return nil, err
	}
	ledger := new(app.SnapshotLedger)
	if !f.scratch {
		ledger = f.group.snapshotsOf(f.node.Name)
	}
	var onBug func(error)
	if running {
		onBug = func(err error) { f.node.Crash(string(app.OwnSnapshots), err.Error()) }
	}
	f.snapshots, err = f.group.app.OpenSnapshots(f.dir.path, ledger, onBug)
	return f.snapshots, err
}

func (g *Group) snapshotsOf(node string) *app.SnapshotLedger {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.snapshots[node] == nil {
		g.snapshots[node] = new(app.SnapshotLedger)
	}
	return g.snapshots[node]
}

// CheckUnrestored takes the snapshot that the node starts from, if it Lacks its data. That may crash the node.
func (f *FSM) CheckUnrestored(meta *raft.SnapshotMeta) {
	if f.snapshots != nil {
		f.snapshots.CheckUnrestored(meta)
	}
}

// restore calls the user's Restore. A scratch state machine only knows its own store, so the snapshot goes there first.
func (f *FSM) restore(r io.ReadCloser, at catalog.Position) error {
	meta := probe.SnapshotOf(r)
	if f.scratch && f.snapshots != nil {
		data, err := io.ReadAll(r)
		if err != nil {
			return err
		}
		if r, err = f.snapshots.Install(data, at.Term, at.Index); err != nil {
			return err
		}
		defer r.Close()
	}
	err := f.inner.Restore(&app.Source{Reader: r, Opened: app.UnwrapReader(opened(r))})
	if err == nil && meta != nil && f.snapshots != nil {
		f.snapshots.Restored(meta)
	}
	return err
}

// snapshot calls the user's Snapshot. Unless the result needs the node's own sink, it is persisted at once. Otherwise,
// it could hold a lock while the simulated disk works, and stop virtual time. The twin tests a late Persist.
func (f *FSM) snapshot(call string) (raft.FSMSnapshot, error) {
	if f.snapshots == nil || f.scratch {
		data, err := app.Save(f.inner, f.snapshots, f.term, f.applied)
		return memorySnapshot(data), err
	}
	inner, err := f.inner.Snapshot()
	if err == nil && inner == nil {
		err = errors.New("the snapshot is nil")
	}
	return &ownSnapshot{fsm: f, inner: inner, name: call}, err
}

// ownSnapshot is a snapshot that the user's code writes to a sink of its own store.
type ownSnapshot struct {
	fsm      *FSM
	inner    raft.FSMSnapshot
	name     string
	released sync.Once
}

// lendingSink is the probe's sink.
type lendingSink interface {
	Lend(write func(raft.SnapshotSink) (bytes int64, err error)) error
}

// Persist implements raft.FSMSnapshot.
func (s *ownSnapshot) Persist(sink raft.SnapshotSink) (err error) {
	if probed, ok := sink.(lendingSink); ok {
		return probed.Lend(s.write)
	}
	_, err = s.write(sink)
	return err
}

func (s *ownSnapshot) write(sink raft.SnapshotSink) (bytes int64, err error) {
	closed, err := s.fsm.snapshots.Lend(sink, func(own raft.SnapshotSink) (err error) {
		if p := s.guard("Persist", func() { err = s.inner.Persist(own) }); p != nil {
			return p
		}
		return err
	})
	if closed == nil {
		return 0, err
	}
	s.Release() // before the simulated disk takes its time, since it may hold a lock
	return closed.Size, nil
}

// Release implements raft.FSMSnapshot.
func (s *ownSnapshot) Release() {
	s.released.Do(func() {
		if !s.fsm.panicked.Load() {
			_ = s.guard("Release", s.inner.Release) // that has crashed the node
		}
	})
}

// guard is like FSM.call, but may run concurrently with it.
func (s *ownSnapshot) guard(method string, code func()) error {
	return app.Guard(method+" of the "+s.name, code, func(p *app.Panic) {
		s.fsm.panicked.Store(true)
		s.fsm.node.Crash(string(p.Rule()), p.Error())
	})
}
