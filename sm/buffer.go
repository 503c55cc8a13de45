package sm

import (
	"cmp"
	"slices"
	"sync"
)

// Lane names the goroutine that owns a machine at present: a node's main loop,
// its FSM goroutine, client k, the sender to peer p. Records of one lane are in
// causal order. Records of two lanes at the same instant count as concurrent, and
// the lower lane comes first, unless a shared machine or a link orders them.
//
// Two goroutines must never record into one lane at the same instant: their order
// would depend on the scheduler.
type Lane uint16

// laneEnd is the lane of the events that end a life. It sorts after the node's
// other lanes.
const laneEnd Lane = 1<<16 - 1

// pendingEvent is an event before it is numbered: it refers to machines, not to ids.
type pendingEvent struct {
	at    Time
	wall  int64
	due   Time
	m     *Machine // nil for Note, Command and Log
	cause *Machine // Linked: the cause; else a machine whose records must come first, or nil
	key   string
	text  string
	num   int64
	nth   uint32 // how many records its machine had before
	after uint32 // how many records of cause come first
	lane  Lane
	typ   EventType
	from  State
	state State

	isText bool
}

// Buffer records the events of one life of one node. Its methods may be called
// from any goroutine. A nil Buffer records nothing.
type Buffer struct {
	tracker *Tracker
	node    string
	life    uint32

	mu     sync.Mutex
	recs   []pendingEvent // since the last flush, in the order of recording
	spare  []pendingEvent // the slice that the last flush emptied
	last   Time           // time of the newest record, so that time never runs backwards
	births uint64         // machines born here
	open   []*Machine     // machines that AbandonAll will abandon, in no order
	ended  bool

	outliving int // machines that still record after the end
}

// Born makes a machine of kind k in state s, owned by lane. Programs read the
// subject ("2/5"), people the label ("set x 1"). It returns nil if recording is
// off or the buffer has ended. A state that is not initial is a violation. A
// state that the kind does not have is replaced by the kind's first initial
// state.
func (b *Buffer) Born(k *Kind, s State, lane Lane, subject, label string) *Machine {
	return b.BornDue(k, s, lane, subject, label, 0)
}

// BornDue is Born for a machine that will continue at the virtual time due, or
// zero if that is unknown.
func (b *Buffer) BornDue(k *Kind, s State, lane Lane, subject, label string, due Time) *Machine {
	if b == nil {
		return nil
	}
	return b.born(nil, k, s, lane, subject, label, due)
}

// BornOf is Born for a machine that cause brought about, in the given role. The
// birth is ordered after the cause's, so its ID is higher, even at the same
// instant in another lane. A nil cause makes it Born.
func (b *Buffer) BornOf(cause *Machine, role string, k *Kind, s State, lane Lane, subject, label string) *Machine {
	if b == nil {
		return nil
	}
	m := b.born(cause, k, s, lane, subject, label, 0)
	m.LinkFrom(cause, role)
	return m
}

func (b *Buffer) born(cause *Machine, k *Kind, s State, lane Lane, subject, label string, due Time) *Machine {
	why := ""
	if !k.Is(s, Initial) {
		why = "born in " + k.StateName(s) + ", which is not an initial state"
		if int(s) >= k.Len() {
			s = k.Initial()[0]
		}
		b.tracker.panicIfStrict(why, k, b.node)
	}
	m := &Machine{buf: b, kind: k, bornLane: lane, lane: lane, state: s, openAt: -1}
	b.mu.Lock()
	defer b.mu.Unlock()
	r := b.add(Born, m)
	if r == nil {
		return nil
	}
	r.state, r.key, r.text, r.due = s, subject, label, due
	if cause != nil {
		r.cause, r.after = cause, 1
		b.last = max(b.last, cause.bornAt) // an effect is never before its cause
	}
	m.bornAt, m.birth = b.last, b.births
	b.births++
	if !k.Is(s, Final) {
		b.opened(m)
	}
	if why != "" {
		b.addViolation(m, why)
	}
	return m
}

// Note records a remark.
func (b *Buffer) Note(text string) { b.addText(Note, 0, "", text, 0) }

// NoteOf is Note with a key and a number for programs that read the events.
func (b *Buffer) NoteOf(key string, num int64, text string) { b.addText(Note, 0, key, text, num) }

// Command records a line of the grammar that took effect.
func (b *Buffer) Command(text string) { b.addText(Command, 0, "", text, 0) }

// Log records a line of raft's own log, written by a goroutine of lane.
func (b *Buffer) Log(lane Lane, level, text string) { b.addText(Log, lane, level, text, 0) }

func (b *Buffer) addText(typ EventType, lane Lane, key, text string, num int64) {
	if b == nil {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if r := b.add(typ, nil); r != nil {
		r.lane, r.key, r.text, r.num = lane, key, text, num
	}
}

// AbandonAll ends a life. It abandons all machines that are neither closed nor in
// a final state, in order of birth. What their owners do to them afterwards is a
// violation.
func (b *Buffer) AbandonAll() {
	if b == nil {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.abandonAll()
}

// Abort is AbandonAll and End in one step. So what other goroutines still record is dropped, and is
// never a violation.
func (b *Buffer) Abort() {
	if b == nil {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.abandonAll()
	b.ended = true
	b.tracker.dirty.Store(true)
}

// abandonAll is AbandonAll. The caller holds b.mu.
func (b *Buffer) abandonAll() {
	// Births of different lanes are compared by time and lane only, because their
	// order in the buffer depends on the scheduler.
	slices.SortFunc(b.open, func(x, y *Machine) int {
		return cmp.Or(cmp.Compare(x.bornAt, y.bornAt), cmp.Compare(x.bornLane, y.bornLane), cmp.Compare(x.birth, y.birth))
	})
	for _, m := range b.open {
		m.openAt = -1
		if !m.outlives {
			m.lane = laneEnd
			m.end(Abandoned)
		}
	}
	clear(b.open)
	b.open = b.open[:0]
}

// End marks the buffer as complete. The next flush is its last. Later records are
// dropped and counted in Totals.Late, because goroutines of a dead node may be
// slow to notice. Open machines stay open: call AbandonAll first.
func (b *Buffer) End() {
	if b == nil {
		return
	}
	b.mu.Lock()
	b.ended = true
	b.mu.Unlock()
	b.tracker.dirty.Store(true)
}

func (b *Buffer) hasEnded() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.ended
}

// add returns a new record with time, machine and lane filled in, or nil if the
// buffer has ended. The caller holds b.mu.
func (b *Buffer) add(typ EventType, m *Machine) *pendingEvent {
	if b.ended && (m == nil || !m.outlives) {
		b.tracker.late.Add(1)
		return nil
	}
	n := len(b.recs)
	if n == 0 {
		b.tracker.dirty.Store(true)
	}
	if n == cap(b.recs) {
		b.recs = slices.Grow(b.recs, n+1) // append would leave four times as much garbage after a large compaction
	}
	b.recs = b.recs[:n+1] // already zero: the flush clears what it took
	r := &b.recs[n]
	at, wall := b.tracker.clock.Now()
	b.last = max(b.last, at)
	r.at, r.wall, r.typ = b.last, wall, typ
	if m != nil {
		r.m, r.lane, r.nth = m, m.lane, m.made
		m.made++
		if m.prior != nil && typ != Linked {
			r.cause, r.after, m.prior = m.prior, m.priorN, nil
		}
	}
	return r
}

// addViolation records that m broke a rule. The caller holds b.mu.
func (b *Buffer) addViolation(m *Machine, why string) {
	if r := b.add(Violation, m); r != nil {
		r.text = why
	}
}

// opened and closed keep b.open up to date. The caller holds b.mu.
func (b *Buffer) opened(m *Machine) {
	m.openAt = int32(len(b.open))
	b.open = append(b.open, m)
}

func (b *Buffer) closed(m *Machine) {
	if m.openAt < 0 {
		return
	}
	end := len(b.open) - 1
	moved := b.open[end]
	b.open[m.openAt] = moved
	moved.openAt = m.openAt
	b.open[end] = nil
	b.open = b.open[:end]
	m.openAt = -1
}
