package replay

import (
	"iter"

	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// After a power cut, two entries can be committed at one index. A node's log then no longer says what is in its data:
//
//	all apply entry 2/4, and n1 takes a snapshot
//	all lose power, so only that snapshot has 2/4
//	n3 wins, and commits 3/4       n1 stores 3/4, but never applies it: it is past index 4
//	n1 wins, and sends snapshots   now 2/4 is back on all nodes, and 3/4 is gone
//
// This file follows the data through snapshots and restores, to the entry that was applied.

// rivalsOf yields the copies of other entries that nodes have had at an entry's index. Without a power cut, it yields none,
// because raft keeps them out of the data.
func (v View) rivalsOf(entry *Machine) iter.Seq[MachineView] {
	return func(yield func(MachineView) bool) {
		if entry == nil || len(v.PowerCuts()) == 0 {
			return
		}
		for _, n := range v.t.roster.Load().nodes {
			for _, life := range items(&n.lives) {
				for other := range (lifeView{life.value, v.n}).everAt(entry.key.Index) {
					if !other.same(entry) && !yield(MachineView{other, v.n}) {
						return
					}
				}
			}
		}
	}
}

// isContested reports whether another entry was committed at an entry's index.
func (v View) isContested(entry *Machine) bool {
	for rival := range v.rivalsOf(entry) {
		if rival.history().committed {
			return true
		}
	}
	return false
}

// mayBeSkipped reports whether some data may have another entry in place of this one. A snapshot of it would replace all copies.
func (v View) mayBeSkipped(entry *Machine) bool {
	for rival := range v.rivalsOf(entry) {
		l, index := lifeView{rival.life, v.n}, entry.key.Index
		isRunning := v.life(l.node.name).nodeLife == l.nodeLife && v.Node(l.node.name).Up
		outlivesProcess := l.snapshot().Index >= index || v.clusterLine() != nil && v.clusterLine().DataOnDisk

		// A deposed leader can still commit its entry, by counting a forgotten copy.
		mayCommit := isRunning && l.entryAt(index) == rival.Machine
		if mayCommit || rival.history().committed && (isRunning || outlivesProcess) {
			return true
		}
	}
	return false
}

// fateInSnapshots returns the fate of a contested or truncated entry, or "" unless some node's snapshot has it.
func (v View) fateInSnapshots(entry *Machine) string {
	isKept := false
	others := 0 // voters that would start with another entry
	voters := v.Cluster().config()
	for l := range v.eachLife {
		own := v.inSnapshot(l.node, entry.key.Index)
		isKept = isKept || own.same(entry)
		if own == nil {
			own = l.entryAt(entry.key.Index)
		}
		if own != nil && !own.same(entry) && voters.HasVote(l.node.name) {
			others++
		}
	}

	switch {
	case !isKept:
		return ""
	case others >= election.Majority(len(voters.Voters)):
		return FateLost
	}
	return FateApplied
}

// snapshotHasRival reports whether a node's snapshot is known to have another entry at the index of a contested one.
func (v View) snapshotHasRival(n *node, entry *Machine) bool {
	if !v.isContested(entry) {
		return false
	}
	own := v.inSnapshot(n, entry.key.Index)
	return own != nil && !own.same(entry)
}

// inSnapshot returns the entry whose effect a node's snapshot has at an index. It is nil if the snapshot ends before, or if the
// events do not say.
func (v View) inSnapshot(n *node, index uint64) *Machine {
	if n == nil || v.life(n.name).nodeLife == nil {
		return nil
	}
	end := v.life(n.name).snapshot()
	if end.Index < index {
		return nil
	}

	for snapshot := range v.Recent(catalog.Snapshot, n.name, installsBack) {
		switch label := catalog.ParseLabel(snapshot.label); {
		case !snapshot.tookEffect():
		case label.Form == catalog.LabelSentBy && snapshot.key != nil && snapshot.key.Position == end:
			return View{t: v.t, n: snapshot.born}.inSnapshot(v.t.node(label.Text), index)
		case label.Form != catalog.LabelSentBy && snapshot.Number(catalog.AttrIndex) == end.Index:
			// The FSM first applies what it has queued. But a restore during the write comes too late.
			begun, ended := View{t: v.t, n: snapshot.born}, View{t: v.t, n: snapshot.lastMove()}
			if entry := begun.inData(snapshot.life, index); entry != nil {
				return entry
			}
			return ended.inData(snapshot.life, index)
		}
	}
	return nil
}

// inData is inSnapshot for the FSM of a life that has applied an index.
func (v View) inData(l *nodeLife, index uint64) *Machine {
	for restore := range v.Recent(catalog.Restore, l.node.name, installsBack) {
		if restore.life != l {
			break
		}
		if restore.StateName() != catalog.Done || restore.key == nil {
			continue
		}
		if restore.key.Index < index { // it has applied the index since, from its log
			return lifeView{l, v.n}.firstCommitted(index, restore.born)
		}

		from := l.node
		if label := catalog.ParseLabel(restore.label); label.Form == catalog.LabelSentBy {
			from = v.t.node(label.Text)
		}
		return View{t: v.t, n: restore.born}.inSnapshot(from, index)
	}
	return lifeView{l, v.n}.firstCommitted(index, 0)
}

// firstCommitted returns the oldest committed entry at an index, among those that were in the log at a position or came later.
func (l lifeView) firstCommitted(index uint64, from uint32) (first *Machine) {
	then := lifeView{l.nodeLife, from}.entryAt(index)
	for entry := range l.everAt(index) {
		counts := (entry == then || entry.born > from) && MachineView{entry, l.n}.history().committed
		if counts && (first == nil || entry.born < first.born) {
			first = entry
		}
	}
	return first
}
