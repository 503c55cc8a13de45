package sm

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"
)

// Clock gives events their time. Now is called for every event, under a buffer's
// lock and from several goroutines at once. So it must be cheap, must not block
// and must not call the tracker.
type Clock interface {
	// Now returns virtual time and real monotonic nanoseconds, both since the
	// run's start.
	Now() (at Time, wall int64)
}

// Sink receives events in canonical order. The slice is valid only during the
// call. Take may record into buffers, but must not flush the tracker.
type Sink interface {
	Take(events []Event) error
}

// Options configure a tracker.
type Options struct {
	Clock Clock // required
	Sink  Sink  // nil: events are only counted and hashed

	// Running means that the clock also advances while goroutines record, as the wall clock does. See
	// Buffer.Hold.
	Running bool

	// Strict makes violations panic, for tests. Otherwise they become events.
	Strict bool
}

// Tracker collects the events of a run. Its methods may be called from any
// goroutine. A nil Tracker records nothing, and neither do its buffers and
// machines.
type Tracker struct {
	clock   Clock
	running *runningClock // the clock with Options.Running; otherwise nil
	sink    Sink
	strict  bool

	dirty atomic.Bool   // some buffer has records or has ended since the last flush
	late  atomic.Uint64 // records after Buffer.End

	mu      sync.Mutex // guards buffers; taken before any buffer's own lock
	buffers []*Buffer  // ordered by node, then life

	flushing sync.Mutex // held during Flush; guards what follows
	order    eventOrderer
	events   []Event // reused by every flush
	last     Time    // At of the newest event
	seq      uint64
	id       ID
	broken   uint64
	digest   Digest
}

// NewTracker returns a tracker without buffers. It panics if there is no clock.
func NewTracker(o Options) *Tracker {
	if o.Clock == nil {
		panic("sm: a tracker needs a clock")
	}
	t := &Tracker{clock: o.Clock, sink: o.Sink, strict: o.Strict}
	if o.Running {
		t.running = &runningClock{clock: o.Clock}
		t.clock = t.running
	}
	return t
}

// Buffer returns the buffer of one life of a node, and makes it if necessary.
// ("", 0) is for events that belong to no node. The order of first calls does not
// matter. After Buffer.End, the same arguments return a new buffer.
func (t *Tracker) Buffer(node string, life uint32) *Buffer {
	if t == nil {
		return nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	at, found := slices.BinarySearchFunc(t.buffers, node, func(b *Buffer, node string) int {
		return cmp.Or(cmp.Compare(b.node, node), cmp.Compare(b.life, life))
	})
	for ; found && at < len(t.buffers) && t.buffers[at].node == node && t.buffers[at].life == life; at++ {
		if !t.buffers[at].hasEnded() {
			return t.buffers[at]
		}
	}
	b := &Buffer{tracker: t, node: node, life: life}
	t.buffers = slices.Insert(t.buffers, at, b)
	return b
}

// Totals count what a tracker has flushed so far.
type Totals struct {
	Events     uint64 // equals the newest event's Seq
	Machines   uint64 // equals the newest machine's ID
	Violations uint64
	Late       uint64 // calls dropped because they came after Buffer.End
}

// Totals returns the counts as of the last flush. Only Late is up to date.
func (t *Tracker) Totals() Totals {
	if t == nil {
		return Totals{}
	}
	t.flushing.Lock()
	defer t.flushing.Unlock()
	return Totals{Events: t.seq, Machines: uint64(t.id), Violations: t.broken, Late: t.late.Load()}
}

// Digest returns the digest of all events flushed so far.
func (t *Tracker) Digest() Digest {
	if t == nil {
		return 0
	}
	t.flushing.Lock()
	defer t.flushing.Unlock()
	return t.digest
}
