package replay

import (
	"slices"

	"raftscope/sm/catalog"
)

// The events make a truncation a cause of the entries that it removes. But it also ends their stories, so a tree turns that link
// around. In a long run, replay/window/pin_removal.go loads what this file needs.

// RemovedBy returns the disk operation that has truncated a copy of an entry, or is doing so. If every attempt has failed, it
// returns the last one. Otherwise the result is the zero view, also for an entry that was compacted or overwritten.
func (m MachineView) RemovedBy() (op MachineView) {
	if !m.Known() || m.ordinary() != catalog.Entry {
		return op
	}

	m.linksBack(false, func(l Link) bool {
		if l.Role != catalog.Removes {
			return true
		}
		attempt := m.view().Of(l.Machine)
		if attempt.Known() && attempt.ordinary() == catalog.AppendFollower { // dqlite links the entry to the request
			attempt = attempt.effect(catalog.Truncate, "")
		}
		if attempt.Known() && (!op.Known() || !attempt.Failed()) {
			op = attempt
		}
		return true
	})

	if op.Known() && op.tookEffect() {
		return op
	}
	for _, attempt := range m.laterRemovals() {
		op = attempt
		if op.tookEffect() {
			return op
		}
	}
	if compaction := m.emptiedBy(); compaction.Known() {
		return compaction
	}
	return op
}

// emptiedBy returns the compaction that has truncated an entry, or the zero view. Raft empties a monotonic store when it installs a
// snapshot, and no event links that to the entries after the snapshot's end.
func (m MachineView) emptiedBy() MachineView {
	if !m.isRaftEntry() || m.role() != roleTruncated {
		return MachineView{}
	}

	v := m.view()
	for _, earlier := range slices.Backward(bornBefore(v.ByKindOn(catalog.Compact, m.Node()), m.lastMove())) {
		if earlier.born < m.born {
			break
		}
		op := v.Of(earlier)
		if first, last, _ := op.Range(); first <= m.key.Index && m.key.Index <= last && op.tookEffect() {
			return op
		}
	}
	return MachineView{}
}

// removalLink returns the derived link from an entry to its removal.
func (m MachineView) removalLink() (_ Link, ok bool) {
	op := m.RemovedBy()
	if !op.Known() {
		return Link{}, false
	}
	return Link{Machine: op.Machine, Role: linkRemoved, At: op.Born(), Event: op.BornEvent()}, true
}

// collectRemoval is collect for the removal of a row's entry.
func (w *TreeWalk) collectRemoval(at int) {
	r := &w.Rows[at]
	isOfAnotherStory := r.role == catalog.Removes || r.Older && !r.derived // the root has only acted on the entry
	if w.up || isOfAnotherStory {
		return
	}
	if l, ok := r.removalLink(); ok && !w.isListed(l.Machine) {
		w.effects = append(w.effects, treeLink{l, true})
	}
}

// addRemoval adds the row of a removal. It has no effects: they are the entry above it, and entries and disk writes of others.
// So a Tree still shows it in full where a recorded link leads to it.
func (w *TreeWalk) addRemoval(r TreeRow) {
	r.above = r.above || w.removals[r.Machine]
	w.removals[r.Machine] = true
	w.Rows = append(w.Rows, r)
}
