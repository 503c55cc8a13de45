package sm

import "slices"

// Flush merges the records of all buffers into canonical order, numbers births
// and events, and passes the events to the sink in one call. It returns their
// number. Afterwards, machines whose births were flushed have IDs. Without new
// records, it does nothing and costs almost nothing.
//
// An error is the sink's. The events count as flushed and are not offered again.
func (t *Tracker) Flush() (n int, err error) {
	if t == nil || !t.dirty.Load() {
		return 0, nil
	}
	t.flushing.Lock()
	defer t.flushing.Unlock()
	t.dirty.Store(false) // before taking, so that the next flush sees later records
	t.take()
	t.events = slices.Grow(t.events[:0], t.order.records())
	for t.order.instant(t.number) {
	}
	t.releaseBatches()
	events := t.events
	t.events, t.order.slots = reuse(events), reuse(t.order.slots)
	if len(events) == 0 || t.sink == nil {
		return len(events), nil
	}
	return len(events), t.sink.Take(events)
}

// reusedMax is the capacity up to which a flush keeps its slices for the next one. A compaction can move half a million
// entries at one instant, and the room for that would stay in memory forever.
const reusedMax = 1 << 14

func reuse[E any](s []E) []E {
	if cap(s) > reusedMax {
		return nil
	}
	return s[:0]
}

// take moves the buffers' records into batches, and drops the buffers that ended.
// It holds all locks at once, so that it never takes an effect without its cause.
func (t *Tracker) take() {
	if t.running != nil {
		t.running.turn.Lock()
		defer t.running.turn.Unlock()
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, b := range t.buffers {
		b.mu.Lock()
	}
	batches, live := t.order.batches[:0], t.buffers[:0]
	for _, b := range t.buffers {
		if len(b.recs) > 0 {
			batches = append(batches, flushBatch{buf: b, recs: b.recs})
			b.recs, b.spare = b.spare, nil
		}
	}
	for _, b := range t.buffers {
		if !b.ended || b.outliving > 0 {
			live = append(live, b)
		}
		b.mu.Unlock()
	}
	clear(t.buffers[len(live):])
	t.order.batches, t.buffers = batches, live
}

// releaseBatches returns the slices to the buffers for reuse. It clears them, so
// that they keep no machine and no text alive.
func (t *Tracker) releaseBatches() {
	for i := range t.order.batches {
		b := &t.order.batches[i]
		clear(b.recs)
		b.buf.mu.Lock()
		b.buf.spare = reuse(b.recs)
		b.buf.mu.Unlock()
		*b = flushBatch{}
	}
}

// number makes the next event of a record.
func (t *Tracker) number(b *Buffer, r *pendingEvent) {
	var id, cause ID
	var kind string
	if m := r.m; m != nil {
		if r.typ == Born {
			t.id++
			m.id.Store(uint64(t.id))
			kind = m.kind.Name()
		}
		m.out++
		id = ID(m.id.Load())
	}
	if r.cause != nil && r.typ == Linked {
		cause = ID(r.cause.id.Load())
	}
	if r.typ == Violation {
		t.broken++
	}
	t.last = max(t.last, r.at)
	t.seq++
	e := t.event()
	e.Seq, e.At, e.Wall, e.Due = t.seq, t.last, r.wall, r.due
	e.Node, e.Life = b.node, b.life
	e.Type, e.From, e.State, e.IsText = r.typ, r.from, r.state, r.isText
	e.Machine, e.Other = id, cause
	e.Kind, e.Key, e.Text, e.Num = kind, r.key, r.text, r.num
	t.digest.Add(e)
}

// event returns the next place in t.events. It may hold an old event: number sets
// every field.
func (t *Tracker) event() *Event {
	n := len(t.events)
	t.events = t.events[:n+1]
	return &t.events[n]
}
