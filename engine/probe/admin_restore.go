package probe

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// UserRestore is one call of Raft.Restore. A nil UserRestore does nothing.
type UserRestore struct {
	probe   *Probe
	machine *sm.Machine // of kind user-restore
	backup  uint64      // the last entry in the user's snapshot; zero if unknown
	written bool        // raft has begun to write the snapshot
	last    *sm.Machine // its newest step
}

// UserRestore records that Raft.Restore is about to be called for m, with a snapshot up to an
// index. There can be only one call at a time.
func (p *Probe) UserRestore(m *sm.Machine, backup uint64) *UserRestore {
	if p == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.userRestore = &UserRestore{probe: p, machine: m, backup: backup}
	return p.userRestore
}

// Answered records that the call is over. It returns whether the snapshot was stored, like
// Apply.Stored. After that, only the caller moves the machine.
func (u *UserRestore) Answered() (stored string) {
	if u == nil {
		return catalog.StoredUnknown
	}
	p := u.probe
	p.lockAndObserve()
	defer p.mu.Unlock()
	p.userRestore = nil
	if !p.stopped.Load() {
		p.awaitsRestore.Store(false)
	}
	u.machine.After(u.last)
	if u.written {
		return catalog.StoredUnknown
	}
	return catalog.StoredNever
}

// AwaitsRestore reports whether raft's main goroutine may be waiting for the state machine to
// restore a user's snapshot. If raft is shut down then, it panics (raft.go, restoreUserSnapshot).
// So the FSM goroutine must outlive the node: it skips all work, and reports success.
func (p *Probe) AwaitsRestore() bool { return p != nil && p.awaitsRestore.Load() }

// skipsWork reports whether the FSM goroutine has outlived its node, see AwaitsRestore.
func (p *Probe) skipsWork() bool { return p.stopped.Load() && p.AwaitsRestore() }

// outlive runs the restore of a user's snapshot on a goroutine of its own, which the end of the node
// may end. Raft panics if the restore fails.
func (p *Probe) outlive(restore func() error) (err error) {
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		failed := restore()
		if failed != nil && p.opt.WouldPanic != nil {
			p.opt.WouldPanic("restore a user's snapshot: " + failed.Error())
		}
		err = failed
	}()
	<-ended
	return err
}

// bornSnapshot creates the machine of the snapshot that raft writes for the call. probe.mu is held.
func (u *UserRestore) bornSnapshot(at string) *sm.Machine {
	u.probe.awaitsRestore.Store(true)
	u.written = true
	u.last = u.probe.opt.Buffer.BornOf(u.machine, catalog.Writes, catalog.Snapshot, catalog.SnapshotStart, laneMain, at, "of the backup")
	u.last.AttrText(catalog.AttrWhy, catalog.WhyBackup)
	if u.backup > 0 {
		u.last.Attr(catalog.AttrBackup, int64(u.backup))
	}
	return u.last
}

// bornRestore creates the machine in which the state machine loads that snapshot. probe.mu is held.
func (u *UserRestore) bornRestore(at string) *sm.Machine {
	u.last = u.probe.opt.Buffer.BornOf(u.machine, catalog.RestoresBy, catalog.Restore, catalog.RestoreStart, laneFSM, at, "of the backup")
	u.last.AttrText(catalog.AttrWhy, catalog.WhyBackup)
	return u.last
}

// restored records that the state machine has the backup's contents. probe.mu is held.
func (u *UserRestore) restored() {
	u.probe.awaitsRestore.Store(false)
	u.probe.replace(u.last, u.last)
	u.machine.After(u.last)
	u.machine.Move(catalog.UserRestoreRestored)
}
