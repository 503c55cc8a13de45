package latency

import (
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
// disk-mode=pipelined, so has a truncation. Snapshots have their own files.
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
	t.ahead(removals, op, from, began, via, runs)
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
