package sm

import "slices"

// flushBatch holds the records that a flush took from one buffer. recs[next:] are not
// in order yet.
type flushBatch struct {
	buf  *Buffer
	recs []pendingEvent
	next int
}

// laneQueue is a range of eventOrderer.slots: the records of one instant, life and lane,
// in the order in which they were made.
type laneQueue struct {
	next, end int
}

// orderSlot is a record of the instant that is being ordered.
type orderSlot struct {
	batch int32 // batches are sorted by node and life
	lane  Lane
	rec   *pendingEvent
}

// eventOrderer puts records into canonical order. This order depends on what happened,
// but not on how goroutines were scheduled. These rules apply in turn:
//
//   - Earlier records come first.
//   - A record comes after all earlier records of its lane and of its machine.
//     A link also comes after the births of both machines.
//   - Otherwise records are ordered by node, life and lane.
//
// The order in which records were made satisfies the second rule, so there is
// always a record that can come next. All slices are reused from flush to flush.
type eventOrderer struct {
	batches []flushBatch
	slots   []orderSlot
	queues  []laneQueue
}

// records returns how many records the batches have.
func (o *eventOrderer) records() (n int) {
	for i := range o.batches {
		n += len(o.batches[i].recs)
	}
	return n
}

// instant calls emit for each record of the next instant, in order. It returns
// false when no instant is left.
func (o *eventOrderer) instant(emit func(b *Buffer, r *pendingEvent)) bool {
	at, first, several := o.earliest()
	if first < 0 {
		return false
	}
	if !several && o.oneLane(first, at, emit) {
		return true
	}
	o.gather(at)
	o.merge(emit)
	clear(o.slots) // they point into the buffers' slices
	return true
}

// earliest returns the time of the next instant, the first batch with records of
// it (-1 if no records are left), and whether other batches have some too.
func (o *eventOrderer) earliest() (at Time, first int, several bool) {
	first = -1
	for i := range o.batches {
		b := &o.batches[i]
		if b.next == len(b.recs) {
			continue
		}
		switch t := b.recs[b.next].at; {
		case first < 0 || t < at:
			at, first, several = t, i, false
		case t == at:
			several = true
		}
	}
	return at, first, several
}

// oneLane handles the common case, where all records of an instant are of one
// lane and so already in order. Otherwise it does nothing and returns false.
func (o *eventOrderer) oneLane(i int, at Time, emit func(*Buffer, *pendingEvent)) bool {
	b := &o.batches[i]
	end := b.next
	for ; end < len(b.recs) && b.recs[end].at == at; end++ {
		if b.recs[end].lane != b.recs[b.next].lane {
			return false
		}
	}
	for ; b.next < end; b.next++ {
		emit(b.buf, &b.recs[b.next])
	}
	return true
}

// gather fills slots with the records of one instant, sorted by batch and lane,
// and adds a queue for each lane.
func (o *eventOrderer) gather(at Time) {
	o.slots, o.queues = o.slots[:0], o.queues[:0]
	for i := range o.batches {
		b := &o.batches[i]
		start := len(o.slots)
		for ; b.next < len(b.recs) && b.recs[b.next].at == at; b.next++ {
			r := &b.recs[b.next]
			o.slots = append(o.slots, orderSlot{batch: int32(i), lane: r.lane, rec: r})
		}
		slices.SortStableFunc(o.slots[start:], func(x, y orderSlot) int { return int(x.lane) - int(y.lane) })
	}
	for i, s := range o.slots {
		if i == 0 || s.batch != o.slots[i-1].batch || s.lane != o.slots[i-1].lane {
			o.queues = append(o.queues, laneQueue{next: i})
		}
		o.queues[len(o.queues)-1].end = i + 1
	}
}

// merge emits all slots. Each time, it takes the first queue whose next record is
// ready.
func (o *eventOrderer) merge(emit func(*Buffer, *pendingEvent)) {
	for len(o.queues) > 0 {
		i := slices.IndexFunc(o.queues, func(q laneQueue) bool { return o.slots[q.next].rec.ready() })
		if i < 0 {
			panic("sm: records of one instant wait for each other")
		}
		q := &o.queues[i]
		s := o.slots[q.next]
		emit(o.batches[s.batch].buf, s.rec)
		if q.next++; q.next == q.end {
			o.queues = slices.Delete(o.queues, i, i+1)
		}
	}
}

// ready reports whether all records that must come before r were emitted.
func (r *pendingEvent) ready() bool {
	return (r.m == nil || r.nth == r.m.out) && (r.cause == nil || r.cause.out >= r.after)
}
