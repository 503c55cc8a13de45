package latency

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// waitForDiskOperation adds a wait for a disk operation, and follows it to the operations that are ahead of it on the disk.
func (t *pathTracer) waitForDiskOperation(op *replay.Machine, from, to sm.Time, via ...Blocker) {
	queued := via
	if t.explains {
		queued = t.extendChain(via, operationBlocker(op, 0))
	}
	t.diskQueue(op, from, to, queued, func(from, to sm.Time) {
		t.byDiskRate(op, from, to, func(c Cause, from, to sm.Time) { t.waitBehind(c, op, from, to, via...) })
	})
}

// ownDisk is disk for an operation that stores the write's own entry.
func (t *pathTracer) ownDisk(op *replay.Machine, from, to sm.Time) {
	t.diskQueue(op, from, to, nil, func(from, to sm.Time) {
		t.byDiskRate(op, from, to, func(c Cause, from, to sm.Time) { t.addOwnWork(c, op, from, to) })
	})
}

// diskQueue adds the times in which an operation waits for earlier ones, and calls runs for the others.
func (t *pathTracer) diskQueue(op *replay.Machine, from, to sm.Time, via []Blocker, runs func(from, to sm.Time)) {
	facts.DiskQueue(t.v, op, from, to, func(ahead *replay.Machine, from, to sm.Time) {
		switch node := op.Node(); {
		case ahead == nil:
			runs(from, to)
		case ahead.Kind().Model() == catalog.Snapshot:
			t.withPayload(ahead, t.payloadOf(ahead), func() { t.waitBehind(OnPersist.at(node), ahead, from, to, t.extendChain(via, SharedDisk{node})...) })
		case ahead.Kind().Model() == catalog.Compact:
			t.waitBehind(OnCompaction.at(node), ahead, from, to, via...)
		default:
			t.waitBehind(OnDisk.at(node), ahead, from, to, via...)
		}
	})
}
