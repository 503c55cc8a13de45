package replay

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// snapshotChanged records which snapshot the node's raft uses.
func (l *nodeLife) snapshotChanged(value string, event uint32) {
	if p, ok := catalog.ParsePosition(value); ok {
		set(&l.snapshots, event, p)
		l.commit(event, p.Index) // also if raft does not restore it: NoSnapshotRestoreOnStart
	}
}

// snapshotMoved records a snapshot that has reached the disk. Raft only uses a leader's snapshot after restoring it.
func (l *nodeLife) snapshotMoved(m MachineView) {
	if m.tookEffect() {
		l.save(catalog.Position{Term: m.Number(catalog.AttrTerm), Index: m.Number(catalog.AttrIndex)})
	}
}

// save keeps the snapshot that the node would start from. The store sorts them by term and index.
func (l *nodeLife) save(p catalog.Position) {
	if p.Compare(l.saved) > 0 {
		l.saved = p
	}
}

// showSaved shows the newest snapshot on the disk, because the node's raft does not run.
func (l *nodeLife) showSaved(event uint32) {
	if l.saved.Compare(lastValue(&l.snapshots)) > 0 {
		set(&l.snapshots, event, l.saved)
	}
}

// loseSnapshots records that a user has deleted the snapshots of a stopped node.
func (l *nodeLife) loseSnapshots(event uint32) {
	l.saved = catalog.Position{}
	set(&l.snapshots, event, l.saved)
}

// restoreMoved records that the FSM has restored a snapshot. This implies that all entries in the
// snapshot are committed and applied.
func (l *nodeLife) restoreMoved(m *Machine, to sm.State, event uint32) {
	if m.key == nil || m.group.kind.StateName(to) != catalog.Done {
		return
	}
	set(&l.applies, event, m)
	l.commit(event, m.key.Index)
	l.compact(event, m.key.Index)
	l.installMembers(MachineView{m, event + 1}, event)
}

// snapshot returns the last entry in the snapshot that the node's raft uses, zero if there is none. While
// the node is down or starting, it is the newest snapshot on its disk.
func (l lifeView) snapshot() catalog.Position { return stepAt(&l.snapshots, l.n) }

// covered returns the highest index that the log can lack because it is in the snapshot. Raft can
// fall back to an older snapshot, and compacted entries after that one are lost. Before the first
// event about a snapshot, the compacted index is all there is.
func (l lifeView) covered() uint64 {
	if s := l.snapshot(); s.Index > 0 {
		return s.Index
	}
	return stepAt(&l.compacts, l.n)
}

// compacted returns the highest index that was compacted and is in the snapshot.
func (l lifeView) compacted() uint64 { return min(stepAt(&l.compacts, l.n), l.covered()) }

// end returns the last entry as raft counts it: the last one in the log, or in the snapshot if that
// ends later (getLastEntry in raft's state.go).
func (l lifeView) end() catalog.Position {
	end := l.snapshot()
	if last := l.lastInLog(); last.Index >= end.Index {
		end = last
	}
	return end
}
