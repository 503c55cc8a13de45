package facts

import (
	"raftscope/replay"
	"raftscope/sm/catalog"
)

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
