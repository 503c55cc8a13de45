package search

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Selection says which operations a list has.
type Selection struct {
	Filter   replay.Filter
	Kinds    []*sm.Kind // nil: all
	Node     string     // empty: all
	From, To sm.Time    // when they began; without To, at any time
}

func (q *Selection) equals(other *Selection) bool {
	isSameTime := q.From == other.From && q.To == other.To
	return isSameTime && q.Node == other.Node && slices.Equal(q.Kinds, other.Kinds) && q.Filter.String() == other.Filter.String()
}

// concerns reports whether the filter decides on an operation.
func (q *Selection) concerns(m replay.MachineView) bool {
	isKind := func(k *sm.Kind) bool { return k.Name() == m.Kind().Name() }
	isInTime := q.To == 0 || q.From <= m.Born() && m.Born() <= window.ShownUntil(q.To)
	return isInTime && (q.Node == "" || m.Node() == q.Node) && (q.Kinds == nil || slices.ContainsFunc(q.Kinds, isKind))
}

// mayConcernForgotten reports whether the filter can select the entry of an event that a window has forgotten.
func (q *Selection) mayConcernForgotten(e sm.Event) bool {
	if q.Node != "" && q.Node != e.Node || q.Kinds != nil && !slices.Contains(q.Kinds, catalog.Entry) {
		return false
	}

	return window.False != window.Evaluate(q.Filter.Cond, func(c cond.Cond) window.Truth {
		switch c := c.(type) {
		case cond.KindIs:
			return window.TruthOf(c.Kind == catalog.Entry.Name())
		case cond.NodeIs:
			return window.TruthOf(c.Node == e.Node)
		}
		return window.Undecided
	})
}

// running returns the operations whose time still grows in a view, the oldest of each kind first.
func (q *Selection) running(v replay.View) (all []replay.MachineView) {
	kinds := q.Kinds
	if kinds == nil {
		kinds = catalog.WithAliases(catalog.All()...)
	}

	for _, kind := range kinds {
		for _, m := range v.Unfinished(kind) {
			if motion, _ := v.Motion(m); motion == replay.Running && q.concerns(m) {
				all = append(all, m)
			}
		}
	}
	return all
}

// ListedMax is how many operations a Sieve keeps. It stops reading once it has them.
const ListedMax = 100_000

// ListedOperation is an operation that a Sieve has found, with what its list shows of it.
type ListedOperation[R any] struct {
	ID  sm.ID
	Row R
}

// Sieve lists the selected operations of a whole run, as they are at the end of the run or of the selected time. It reads backward,
// so the newest rows come first, and the first reading that meets an operation sees its last state:
//
//	events    a1 b1 a2 | c1 b2 | d1
//	judged    a          c  b    d
//	reading   3          2       1
//
// If the run grows, it judges the operations with new events again. A sieve has no timeline, and is not safe for concurrent use.
type Sieve[R any] struct {
	selection Selection
	rowOf     func(replay.View, replay.MachineView) R

	stretch window.Stretch // all events up to its end are read, from unread on
	unread  int
	isBegun bool
	judged  positionSet // by their births, because a damaged recording can have any ID

	found []*ListedOperation[R] // the newest first

	missesEvents bool
}

// NewSieve returns a sieve that has read nothing. rowOf is called in the background, and its result must have no timeline.
func NewSieve[R any](q Selection, rowOf func(replay.View, replay.MachineView) R) *Sieve[R] {
	return &Sieve[R]{selection: q, rowOf: rowOf}
}

// IsFor reports whether a sieve, which may be nil, lists a selection.
func (s *Sieve[R]) IsFor(q Selection) bool { return s != nil && s.selection.equals(&q) }

// Found returns the rows so far, the newest first. A change makes a new slice.
func (s *Sieve[R]) Found() []*ListedOperation[R] { return s.found }

// With returns Found, and the operations that the filter selects while they run at a moment.
func (s *Sieve[R]) With(v replay.View) []*ListedOperation[R] {
	now := map[sm.ID]*ListedOperation[R]{}
	for _, m := range s.selection.running(v) {
		if s.selection.Filter.Machine(m) {
			now[m.ID()] = &ListedOperation[R]{m.ID(), s.rowOf(v, m)}
		}
	}
	return replaced(s.found, now)
}

// replaced returns a list with newer verdicts. nil removes an operation.
func replaced[R any](old []*ListedOperation[R], verdicts map[sm.ID]*ListedOperation[R]) []*ListedOperation[R] {
	if len(verdicts) == 0 {
		return old
	}

	all := make([]*ListedOperation[R], 0, len(old)+len(verdicts))
	for _, id := range slices.Backward(slices.Sorted(maps.Keys(verdicts))) {
		at, isOld := Find(old, id)
		all = append(all, old[:at]...)
		if isOld {
			at++
		}
		old = old[at:]

		if verdicts[id] != nil {
			all = append(all, verdicts[id])
		}
	}
	return append(all, old...)
}

// Find returns the place of an operation in a list, or else the place at which it would be.
func Find[R any](all []*ListedOperation[R], id sm.ID) (at int, ok bool) {
	return slices.BinarySearchFunc(all, id, func(l *ListedOperation[R], id sm.ID) int { return cmp.Compare(id, l.ID) })
}

// IsFull reports whether older operations are missing, because the sieve has no room for them.
func (s *Sieve[R]) IsFull() bool { return len(s.found) >= ListedMax }

// MissesEvents reports whether it has judged old entries without their latest events, because a long run had forgotten them by then.
func (s *Sieve[R]) MissesEvents() bool { return s.missesEvents }

// IsComplete reports whether it has read all that it will of the past.
func (s *Sieve[R]) IsComplete() bool { return s.isBegun && (s.unread <= s.stretch.From || s.IsFull()) }

// Percent returns how much it has read, at most 99.
func (s *Sieve[R]) Percent() int {
	return int(min(99, 100*int64(s.stretch.To-s.unread)/int64(max(1, s.stretch.To-s.stretch.From))))
}

// SieveJob checks some operations for a Sieve. [Sieve.Plan] makes it, any goroutine can Run it, and [Sieve.Add] takes the result.
type SieveJob[R any] struct {
	sieve Sieve[R] // as it was
	end   replay.View
	near  *replay.Timeline

	read     eventBatch
	stretch  window.Stretch
	verdicts map[sm.ID]*ListedOperation[R]
	births   []int // of the operations in verdicts

	missesEvents bool
}

// Plan returns the next reading for a run with some end, or nil if the list is up to date. It uses near if that has the events.
func (s *Sieve[R]) Plan(end replay.View, near *replay.Timeline) *SieveJob[R] {
	hasGrown := !s.stretch.Cut && (end.Events() > s.stretch.To || end.Now() > s.stretch.Until)
	if s.IsComplete() && !hasGrown {
		return nil
	}
	return &SieveJob[R]{sieve: *s, end: end, near: near, verdicts: map[sm.ID]*ListedOperation[R]{}}
}

// Run judges the operations of some events. It fails like window.Run.Load.
func (r *SieveJob[R]) Run(ctx context.Context) (err error) {
	s, q := &r.sieve, &r.sieve.selection
	r.stretch = s.stretch
	if !s.isBegun || s.IsComplete() {
		r.stretch, err = window.Locate(ctx, q.From, cmp.Or(q.To, r.end.Now()), r.end, r.near)
	}

	r.read = r.nextPass()
	if err != nil || r.read.from >= r.read.to {
		return err
	}
	if err := r.load(ctx); err != nil {
		return err
	}
	return r.judge(ctx)
}

// nextPass returns the events before those that are read. If there are none, it returns the new ones.
func (r *SieveJob[R]) nextPass() eventBatch {
	p := eventBatch{end: r.end, dir: -1, from: r.stretch.From, to: r.stretch.To}
	switch s := &r.sieve; {
	case s.IsComplete():
		p.dir = 1
		p.from = max(p.from, s.stretch.To-1) // if only time has passed, it still needs the timeline of the end
		p.start = p.from
		return p
	case s.isBegun:
		p.to = s.unread
	}
	p.start = p.to - 1
	return p
}

// load finds a timeline for the pass. One that must be loaded is read whole, so that nobody has to keep it.
func (r *SieveJob[R]) load(ctx context.Context) error {
	p := &r.read
	loaded := []*replay.Timeline{r.end.Timeline()}
	if p.dir < 0 { // going forward, it could end before the first new event
		loaded = append(loaded, r.near)
	}

	p.choosePart(loaded)
	if p.Loads {
		return p.load(ctx)
	}

	if p.dir < 0 {
		read := r.sieve.stretch.To - r.sieve.unread
		p.narrow(p.to-min(max(read, readingMin), readingMax), p.to)
	}
	return nil
}

func (r *SieveJob[R]) judge(ctx context.Context) error {
	s, p := &r.sieve, &r.read
	v := p.Part.At(p.to)
	isAtEnd := p.to == r.stretch.To
	if isAtEnd {
		v = v.Later(r.stretch.Until)
	}

	judge := func(m replay.MachineView) {
		if _, isDone := r.verdicts[m.ID()]; isDone {
			return
		}
		r.verdicts[m.ID()] = nil
		r.births = append(r.births, m.BornEvent())
		if s.selection.Filter.Machine(m) {
			r.verdicts[m.ID()] = &ListedOperation[R]{m.ID(), s.rowOf(v, m)}
		}
	}

	const cancelsEvery = 256
	for i := p.from; i < p.to; i++ {
		if i%cancelsEvery == 0 && ctx.Err() != nil {
			return ctx.Err()
		}

		e := p.Part.Event(i)
		if !r.missesEvents && window.IsAboutForgotten(p.Part, e) {
			r.missesEvents = s.selection.mayConcernForgotten(e)
		}

		m := v.Machine(e.Machine)
		if !m.Known() {
			continue
		}
		if hasLaterVerdict := p.dir < 0 && s.judged.has(m.BornEvent()); !hasLaterVerdict && s.selection.concerns(m) {
			judge(m)
		}
	}

	if isAtEnd { // their time has grown without an event
		for _, m := range s.selection.running(v) {
			judge(m)
		}
	}
	return nil
}

// Add takes the result of the last Plan, which has run without an error.
func (s *Sieve[R]) Add(r *SieveJob[R]) {
	s.stretch = r.stretch
	s.isBegun = true
	s.missesEvents = s.missesEvents || r.missesEvents
	switch p := &r.read; {
	case p.dir < 0:
		s.unread = p.from
	case p.to < r.stretch.To: // the rest counts as growth
		s.stretch.To = p.to
		s.stretch.Cut = false
	}

	for _, birth := range r.births {
		s.judged.add(birth)
	}
	s.found = replaced(s.found, r.verdicts)
	s.found = s.found[:min(len(s.found), ListedMax)]
}
