package pane

import (
	"context"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Scanner is a pane that adds up a whole run. While it is on the screen, the cockpit runs its steps.
type Scanner interface {
	Scan(s *Scene) ScanStep
}

// ScanStep reads one part of a run, usually for a Scan. The zero value means that there is nothing to do.
type ScanStep struct {
	Of       any  // what it is for, only for comparing
	Loads    bool // it reads the disk, so it is still far from its goal
	Collects bool // it frees its own garbage
	// Run works in the background. Unless ctx has ended, the cockpit then calls done on its own goroutine.
	Run func(ctx context.Context) (done func() error)
}

// ScanSum is what the parts of a run add up to. It never changes, and has no timeline.
type ScanSum[T any] interface {
	With(ctx context.Context, next window.Part) (T, error)
}

// Scan adds up a run to a moment. It keeps a few sums on the way, so that another moment only needs the events since one of them.
type Scan[T ScanSum[T]] struct {
	Empty T   // the sum of no events
	From  int // how many events Toward leaves out

	run    *window.Run
	marks  []scanCheckpoint[T] // ascending
	result *scanCheckpoint[T]  // nil until there is one
	err    error

	ranged *rangeScan[T] // of the newest range, or nil
}

// scanCheckpoint is the sum up to a moment.
type scanCheckpoint[T ScanSum[T]] struct {
	sum    T
	events int
	now    sm.Time
}

// marksMax limits the memory of a Scan. A sum can have several megabytes.
const marksMax = 6

// Result returns the newest complete sum, or nil. It can be that of another moment. A new result has a new address.
func (s *Scan[T]) Result() *T {
	if s.result == nil {
		return nil
	}
	return &s.result.sum
}

// Near reports whether the result is about a moment that the timeline of a view has. It may then stand in until the next one is ready.
func (s *Scan[T]) Near(v replay.View) bool {
	t := v.Timeline()
	return s.result != nil && s.run == window.RunOf(t) && t.FirstEvent() <= s.result.events && s.result.events <= t.Events()
}

// Progress returns how much of the run up to a view is added up, and its sum.
func (s *Scan[T]) Progress(v replay.View) (percent int, soFar T) {
	from := s.before(v)
	return min(99, int(100*int64(from.events)/int64(max(1, v.Events())))), from.sum
}

// Err returns why the scan has stopped for this run, or nil.
func (s *Scan[T]) Err() error { return s.err }

// AddingUp returns the headline of a pane that waits for its sum. err is that of its Scan.
func AddingUp(percent int, err error) narrate.Headline {
	if err != nil {
		return narrate.Headline{Text: "The writes cannot be added up.", More: human.Sentence(err.Error())}
	}
	return narrate.Headline{Text: fmt.Sprintf("Adding up the writes: %d%%.", percent)}
}

// before returns the last mark up to a view.
func (s *Scan[T]) before(v replay.View) scanCheckpoint[T] {
	for _, m := range slices.Backward(s.marks) {
		if m.events <= v.Events() {
			return m
		}
	}
	return scanCheckpoint[T]{sum: s.Empty, events: s.From}
}

// In returns a scan of another branch, with the sums of their common past.
func (s *Scan[T]) In(run *window.Run) Scan[T] {
	next := Scan[T]{Empty: s.Empty, From: s.From, run: run}
	if s.run == nil {
		return next
	}

	common := window.CommonEvents(s.run, run) - run.Margin() // some answers about a moment use what follows
	next.marks = slices.DeleteFunc(slices.Clone(s.marks), func(m scanCheckpoint[T]) bool { return m.events > common })
	return next
}

// Toward returns the next step to the sum up to a view.
func (s *Scan[T]) Toward(v replay.View) ScanStep {
	run := window.RunOf(v.Timeline())
	if s.run != run {
		*s = s.In(run)
	}
	if r := s.result; s.err != nil || r != nil && r.events == v.Events() && r.now == v.Now() {
		return ScanStep{}
	}
	from := s.before(v)
	loads := from.events < window.ExactFrom(v.Timeline())
	return ScanStep{Of: s, Loads: loads, Run: func(ctx context.Context) func() error {
		to, last, err := from.next(ctx, v)
		result := to
		if err == nil && !last && !loads { // at once, or it would never catch up with a clock that runs
			result, last, err = to.next(ctx, v)
		}
		return func() error {
			if s.run != run {
				return nil
			}
			if s.err = err; err != nil {
				return err
			}
			if !last || to.events < result.events {
				s.keep(to)
			}
			if last {
				s.result = &result
			}
			return nil
		}
	}}
}

// next adds a part toward a view, and reports whether that was the last one.
func (m scanCheckpoint[T]) next(ctx context.Context, v replay.View) (_ scanCheckpoint[T], last bool, err error) {
	p, err := nextPart(ctx, m.events, v)
	if err != nil {
		return m, false, err
	}
	sum, err := m.sum.With(ctx, p)
	return scanCheckpoint[T]{sum, p.Events(), p.Now()}, p.Last, err
}

// nextPart returns the part from a position toward a view. The last one is short, because each moment has its own.
func nextPart(ctx context.Context, from int, v replay.View) (p window.Part, err error) {
	t, own := v.Timeline(), window.ExactFrom(v.Timeline())
	run, to := window.RunOf(t), v.Events()
	if own <= to { // else it is the tail of a recording, which cannot answer for its own end
		if own <= from && to-from <= 2*run.Margin() {
			return window.Part{View: v, From: from, Last: true}, nil
		}
		to = min(to, t.EndOfInstant(max(own, to-run.Margin())-1))
	}
	if from < own {
		if t, err = run.Beyond(ctx, from, 1); err != nil {
			return p, err
		}
	}
	switch to = min(to, t.Events()); {
	case own > v.Events() && to == v.Events():
		return window.Part{View: t.At(to).Later(v.Now()), From: from, Last: true}, nil
	case to <= from:
		return p, window.ErrStale
	}
	return window.Part{View: t.At(to), From: from}, nil
}

// keep adds a mark. If there are too many, it drops the other one that leaves the smallest gap.
func (s *Scan[T]) keep(m scanCheckpoint[T]) {
	at, _ := slices.BinarySearchFunc(s.marks, m.events, func(m scanCheckpoint[T], events int) int { return m.events - events })
	if s.marks = slices.Insert(s.marks, at, m); len(s.marks) <= marksMax {
		return
	}
	drop, least, before := 0, s.marks[marksMax].events, 0
	for i, other := range s.marks[:marksMax] {
		if gap := s.marks[i+1].events - before; gap < least && i != at && i != at-1 { // a step back needs the one before
			drop, least = i, gap
		}
		before = other.events
	}
	s.marks = slices.Delete(s.marks, drop, drop+1)
}
