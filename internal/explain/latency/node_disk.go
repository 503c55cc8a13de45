package latency

import (
	"cmp"
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// disk adds a wait for a disk operation, and follows it to the operations that are ahead of it on the disk.
func (t *tracer) disk(op *replay.Machine, from, to sm.Time, via ...Blocker) {
	queued := via
	if t.explains {
		queued = t.then(via, operation(op, 0))
	}
	t.diskQueue(op, from, to, queued, func(from, to sm.Time) { t.behind(Cause{OnDisk, op.Node()}, op, from, to, via...) })
}

// ownDisk is disk for an operation that stores the write's own entry.
func (t *tracer) ownDisk(op *replay.Machine, from, to sm.Time) {
	t.diskQueue(op, from, to, nil, func(from, to sm.Time) { t.own(Cause{OnDisk, op.Node()}, op, from, to) })
}

// removals are the operations that can be ahead of another one in a log store. Compaction has its own goroutine, and with
// disk-mode=pipelined, so has a truncation. Snapshots have their own files: see behindSnapshots.
var removals = []*sm.Kind{catalog.Compact, catalog.Truncate}

// diskQueue adds the times in which an operation waits for earlier ones, and calls runs for the others. A real store does not
// say when an operation gets its turn. But bolt and raft-wal have one writer at a time.
func (t *tracer) diskQueue(op *replay.Machine, from, to sm.Time, via []Blocker, runs func(from, to sm.Time)) {
	began := to
	if !t.v.Timeline().Joined() {
		began = min(to, t.entered(op, catalog.Writing, catalog.Deleting))
	}
	if began <= from && (from < to || t.entered(op, catalog.Writing, catalog.Deleting) <= from) {
		runs(from, to)
		return
	}
	t.behindSnapshots(Cause{OnPersist, op.Node()}, op, from, began, via, func(from, to sm.Time) { t.ahead(removals, op, from, to, via, runs) })
	if began < to {
		runs(began, to)
	}
}

func (t *tracer) ahead(kinds []*sm.Kind, op *replay.Machine, from, to sm.Time, via []Blocker, runs func(from, to sm.Time)) {
	if len(kinds) == 0 {
		runs(from, to)
		return
	}
	c := Cause{OnDisk, op.Node()}
	if kinds[0] == catalog.Compact {
		c.Resource = OnCompaction
	}
	t.during(kinds[0], c.Node, from, to, func(m *replay.Machine, from, to sm.Time) {
		if m == nil || m.BornEvent() >= op.BornEvent() {
			t.ahead(kinds[1:], op, from, to, via, runs)
		} else {
			t.behind(c, m, from, to, via...)
		}
	})
}

// snapshotsBack limits the search for the snapshots ahead of an operation. Only two can be, but they need not be the newest.
const snapshotsBack = 8

// behindSnapshots adds the times in which an operation waits for the writes of snapshots: snapshot-disk=shared. It calls rest
// for the others.
func (t *tracer) behindSnapshots(c Cause, op *replay.Machine, from, to sm.Time, via []Blocker, rest func(from, to sm.Time)) {
	if t.option("snapshot-disk") != "shared" || op.Kind().Model() == catalog.Restore {
		rest(from, to)
		return
	}
	all, queued := t.v.ByKindOn(catalog.Snapshot, c.Node), t.at(op.Born())
	n := sort.Search(len(all), func(i int) bool { return all[i].Born() > op.Born() })
	var turns []*replay.Machine
	for _, m := range all[max(0, n-snapshotsBack):n] {
		if m != op && t.endOf(m) > from && queued.Of(m).Number(catalog.AttrIndex) > 0 {
			turns = append(turns, m)
		}
	}
	slices.SortFunc(turns, func(a, b *replay.Machine) int { return cmp.Compare(t.turnOf(a), t.turnOf(b)) })
	done := false
	for _, m := range turns {
		overlap(from, to, t.turnOf(m), min(t.endOf(m), t.turnOf(op)), func(begin, end sm.Time) {
			if from < begin {
				rest(from, begin)
			}
			t.behind(c, m, begin, end, t.then(via, SharedDisk{c.Node})...)
			from, done = end, end == to
		})
		if done {
			return
		}
	}
	rest(from, to)
}

// turnOf returns when an operation got the disk. A snapshot that is held has it too.
func (t *tracer) turnOf(op *replay.Machine) sm.Time {
	began := t.entered(op, catalog.Writing, catalog.Deleting)
	if holds := t.v.Of(op).Holds(); len(holds) > 0 && op.Kind().Model() == catalog.Snapshot {
		return min(began, holds[0].From)
	}
	return began
}
