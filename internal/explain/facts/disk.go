package facts

import (
	"cmp"
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// DiskQueue divides a time by the earlier operation that a disk operation waits for. do gets nil while it waits for none.
// A real store does not say when an operation gets its turn. But bolt and raft-wal have one writer at a time.
func DiskQueue(v replay.View, op *replay.Machine, from, to sm.Time, do func(ahead *replay.Machine, from, to sm.Time)) {
	turn, began := FirstEntered(v, op, catalog.Writing, catalog.Deleting), to
	if v.Records().Arrivals {
		began = min(to, turn)
	}
	if began <= from && (from < to || turn <= from) || op.Kind().Model() == catalog.Restore { // a restore only reads
		do(nil, from, to)
		return
	}
	rest := from
	for _, m := range snapshotsAhead(v, op, from) {
		done := false
		DuringOverlap(rest, began, turnOf(v, m), min(EndOf(v, m), turnOf(v, op)), func(begin, end sm.Time) {
			if rest < begin {
				behindRemovals(v, removals, op, rest, begin, do)
			}
			do(m, begin, end)
			rest, done = end, end == to
		})
		if done {
			return
		}
	}
	if rest < began || from == to {
		behindRemovals(v, removals, op, rest, began, do)
	}
	if began < to {
		do(nil, began, to)
	}
}

// removals are the operations that can be ahead of another one in a log store. Compaction has its own goroutine, and with
// disk-mode=pipelined, so has a truncation.
//
//raftscope:covers removalKind
var removals = []*sm.Kind{catalog.Compact, catalog.Truncate}

func behindRemovals(v replay.View, kinds []*sm.Kind, op *replay.Machine, from, to sm.Time, do func(ahead *replay.Machine, from, to sm.Time)) {
	if len(kinds) == 0 {
		do(nil, from, to)
		return
	}
	SplitByMachine(v, kinds[0], op.Node(), from, to, func(m *replay.Machine, from, to sm.Time) {
		if m != nil && m.BornEvent() < op.BornEvent() && waitsForRemoval(v, op, m) {
			do(m, from, to)
		} else {
			behindRemovals(v, kinds[1:], op, from, to, do)
		}
	})
}

// waitsForRemoval has the rules of the disk's queue, see docs/reference/simulation.md.
func waitsForRemoval(v replay.View, op, removal *replay.Machine) bool {
	switch barrier := barrierOf(v, removal); op.Kind().Model() {
	case catalog.Snapshot:
		return OptionsOf(v).SharedDisk
	case catalog.Meta:
		return !barrier.Known()
	case catalog.Append:
		return !barrier.Known() || barrier.Number(catalog.AttrBlocks) != 0
	}
	return true
}

// InBackground reports whether op is a truncation that raft does not wait for: disk-mode=pipelined.
func InBackground(v replay.View, op *replay.Machine) bool {
	return op.Kind().Model() == catalog.Truncate && barrierOf(v, op).Known()
}

// barrierOf returns the barrier of a removal on a pipelined disk, or else the zero view.
func barrierOf(v replay.View, removal *replay.Machine) replay.MachineView {
	all := v.ByKindOn(catalog.DiskBarrier, removal.Node()) // each is born right after its removal
	if i := sort.Search(len(all), func(i int) bool { return all[i].BornEvent() > removal.BornEvent() }); i < len(all) {
		return v.Of(all[i])
	}
	return replay.MachineView{}
}

// snapshotsBack limits the search for the snapshots ahead of an operation. Only two can be, but they need not be the newest.
const snapshotsBack = 8

// snapshotsAhead returns the snapshots that may keep an operation from the disk after a time, in the order of their turns.
func snapshotsAhead(v replay.View, op *replay.Machine, from sm.Time) (turns []*replay.Machine) {
	if !OptionsOf(v).SharedDisk {
		return nil
	}
	all, queued := v.ByKindOn(catalog.Snapshot, op.Node()), ViewAt(v, op.Born())
	n := BornBy(all, op.Born())
	for _, m := range all[max(0, n-snapshotsBack):n] {
		if m != op && EndOf(v, m) > from && queued.Of(m).Number(catalog.AttrIndex) > 0 {
			turns = append(turns, m)
		}
	}
	slices.SortFunc(turns, func(a, b *replay.Machine) int { return cmp.Compare(turnOf(v, a), turnOf(v, b)) })
	return turns
}

// turnOf returns when an operation got the disk. A snapshot that is held has it too.
func turnOf(v replay.View, op *replay.Machine) sm.Time {
	began := FirstEntered(v, op, catalog.Writing, catalog.Deleting)
	if holds := v.Of(op).Holds(); len(holds) > 0 && op.Kind().Model() == catalog.Snapshot {
		return min(began, holds[0].From)
	}
	return began
}

// UsesDisk reports whether a machine is a disk operation or a barrier between those, also in a trace of dqlite.
func UsesDisk(m replay.MachineView) bool {
	return m.Known() && (catalog.IsDisk(m.Kind().Ordinary()) || m.Kind().Ordinary() == catalog.DiskBarrier)
}

// DiskEntries returns up to limit of the entries that a disk operation writes, removes or has in its snapshot, and how many
// there are in all. For a barrier, they are those of its removal.
func DiskEntries(v replay.View, op replay.MachineView, limit int) (entries []*replay.Machine, count uint64) {
	if op.Kind().Ordinary() == catalog.Append {
		entries = appendedEntries(v, op)
		count = uint64(len(entries))
		if first, last, ok := op.Range(); ok && first <= last {
			count = max(count, last-first+1) // a window can lack some
		}
		return entries[:min(len(entries), limit)], count
	}

	first, last, ok := op.Range()
	if IsKind(op, catalog.Truncate) && ok && first <= last {
		all := v.RemovedEntries(op.Machine)
		for _, entry := range all[max(0, len(all)-limit):] {
			entries = append(entries, entry.Machine)
		}
		return entries, last - first + 1
	}
	if IsKind(op, catalog.Snapshot) {
		why := op.Text(catalog.AttrWhy)
		first = 1
		last = op.Number(catalog.AttrIndex)
		ok = why != catalog.WhyInstall && why != catalog.WhyBackup // these do not come from the node's log
	}
	if !ok || last < first {
		return nil, 0
	}

	count = last - first + 1
	newest := min(count, uint64(limit))
	return ViewBefore(v, op).LogBetween(op.Node(), last-newest+1, last), count
}

// appendedEntries returns the entries of a disk write. On a leader, they are its causes. On a follower, its request has brought them.
func appendedEntries(v replay.View, op replay.MachineView) (entries []*replay.Machine) {
	links := op.Causes()
	if request := CauseAs(v, op, catalog.StoresBy); request.Known() {
		links = request.Effects()
	}
	for _, link := range links {
		if m := v.Of(link.Machine); m.Known() && m.Kind().Ordinary() == catalog.Entry {
			entries = append(entries, m.Machine)
		}
	}
	return entries
}

// CommittedWithout reports whether the leader had committed a write before a follower's disk write of it ended.
func CommittedWithout(v replay.View, write *replay.Machine, op replay.MachineView) bool {
	if !IsKind(op, catalog.Append) || !v.Records().Arrivals { // the clocks of real servers differ
		return false
	}
	entry := v.Outcome(write).Entry
	return entry != nil && FirstEntered(v, entry, catalog.Committed) < EndOf(v, op.Machine)
}
