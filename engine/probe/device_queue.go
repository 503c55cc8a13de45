package probe

import (
	"github.com/hashicorp/raft"

	"raftscope/sm/catalog"
)

// Queue queues writes and removals on a device that works in the background, without raft. Raft
// itself never has more than one of each in progress. The probe must have Options.Alone.
type Queue struct {
	store  *logStore
	device BackgroundDevice
}

// Queue returns the queue of the probe's device, or nil if that does not work in the background.
func (p *Probe) Queue(inner raft.LogStore) *Queue {
	device := p.background()
	if device == nil {
		return nil
	}
	return &Queue{store: &logStore{LogStore: inner, probe: p}, device: device}
}

// Append queues a write of entries. They must follow the log as it is when the write begins. ended
// is called when it is done, unless the node's life ends first.
func (q *Queue) Append(logs []*raft.Log, ended func(error)) {
	p, store := q.store.probe, q.store.LogStore
	w := p.beginAppend(logs)
	op := q.store.appendOp(w, logs)
	q.device.Defer(op, onBegin(w.machine, catalog.AppendWriting), timed(w.machine, func() error { return store.StoreLogs(logs) }), func(err error) {
		p.endAppend(w, err)
		ended(err)
	})
}

// Truncate queues the removal of the last entries of the log.
func (q *Queue) Truncate(from, to uint64, ended func(error)) {
	p := q.store.probe
	p.mu.Lock()
	d := p.bornTruncate(from, to, nil)
	p.mu.Unlock()
	q.store.deferDelete(q.device, d, ended)
}

// Compact queues the removal of the first entries of the log. Writes need not wait for it.
func (q *Queue) Compact(from, to uint64, ended func(error)) {
	p, store := q.store.probe, q.store.LogStore
	p.mu.Lock()
	d := p.beginCompact(from, to, false)
	p.mu.Unlock()
	d.op.Machine = d.machine
	q.device.Defer(d.op, onBegin(d.machine, d.running), timed(d.machine, func() error { return store.DeleteRange(from, to) }), func(err error) {
		p.endDelete(d, err)
		ended(err)
	})
}
