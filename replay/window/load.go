package window

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sort"

	"raftscope/recorder/wire"
	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm"
)

// Load returns a timeline that answers for all moments from one number of events to another. Its memory grows with their distance.
// Unless it is Newest, it ends soon after the second one, and stays as it is. Load fails with ErrStale, ctx's error, or if the
// disk does.
func (r *Run) Load(ctx context.Context, from, to int) (*replay.Timeline, error) {
	return r.prepareLoad(ctx, from, to, false)()
}

var errForgotten = errors.New("the earlier parts of this run are not kept")

// A timelineLoader reads the events of a timeline.
type timelineLoader func() (*replay.Timeline, error)

// prepareLoad is the first half of Load, which makes room in memory. replaces says that an earlier timeline has just become garbage.
func (r *Run) prepareLoad(ctx context.Context, from, to int, replaces bool) timelineLoader {
	s := r.currentState()
	if s.newest != nil && from >= ExactFrom(s.newest) {
		return func() (*replay.Timeline, error) { return s.newest, nil }
	}
	if r.forgets {
		return func() (*replay.Timeline, error) { return nil, errForgotten }
	}
	k, own, err := r.keyframeFor(from)
	if err != nil {
		return func() (*replay.Timeline, error) { return nil, err }
	}

	r.noteGrowth(to-k.Events+len(k.Carried), replaces)
	return func() (*replay.Timeline, error) { return r.loadFrom(ctx, k, own, to) }
}

// keyframeFor returns the last keyframe that has its run-up at a position, and from where on it has.
func (r *Run) keyframeFor(position int) (k keyframe.Keyframe, own int, err error) {
	n := r.windowsBefore(position)
	if k, err = r.currentState().keyframeBefore(n); n == 0 {
		return k, 0, err
	}
	return k, min(position, k.Events+int(max(r.size, usualSize)/2)), err
}

// windowsBefore returns how many windows end before the run-up to a position.
func (r *Run) windowsBefore(position int) int {
	s := r.currentState()
	var at sm.Time // at most the time of that position
	n := s.windowAt(position)
	if n > 0 {
		at = s.windows[n-1].To.At
	}
	for n > 0 && !r.size.hasRunUp(s.windows[n-1].To, position, at) {
		n--
	}
	return n
}

// windowAt returns the number of the window that has a position.
func (s runState) windowAt(position int) int {
	return sort.Search(len(s.windows), func(i int) bool { return s.windows[i].Final || s.windows[i].To.Events > position })
}

// keyframeBefore returns the keyframe at which a window begins. That of the first one is zero.
func (s runState) keyframeBefore(window int) (k keyframe.Keyframe, err error) {
	if window == 0 {
		return k, nil
	}
	if window > len(s.windows) { // the caller has counted them before a TakeOver
		return k, ErrStale
	}
	payload, err := s.index.payload(wire.FrameKeyframe, window-1)
	if err != nil {
		return k, err
	}
	if k, err = decodeKeyframe(payload); err != nil || k.Point != s.windows[window-1].To {
		return k, ErrStale
	}
	return k, nil
}

// loadFrom returns the timeline from a keyframe to the end of the instant at a position.
func (r *Run) loadFrom(ctx context.Context, k keyframe.Keyframe, own, to int) (*replay.Timeline, error) {
	s := r.currentState()
	t, err := r.beginAt(k, own)
	if err != nil {
		return nil, err
	}
	if err := r.extend(ctx, t, to); err != nil {
		return nil, err
	}
	return t, s.finish(t)
}

// beginAt returns the timeline of a keyframe, without any later event.
func (r *Run) beginAt(k keyframe.Keyframe, own int) (*replay.Timeline, error) {
	s := r.currentState()
	t, err := timelineFrom(s.kinds, k, s.findings())
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrStale, err)
	}
	t.SetPlace(keyframe.Place{Run: r, Own: own})
	return t, nil
}

// extend appends to a loaded timeline, up to the end of the instant at a position.
func (r *Run) extend(ctx context.Context, t *replay.Timeline, to int) error {
	end := t.View().Point()
	at := end.At
	taken := end.Events + t.Damage().Events
	err := r.each(ctx, end.Seq, func(events []sm.Event) error {
		for len(events) > 0 {
			n, wanted := 0, to+t.Damage().Events
			for ; n < len(events) && (taken < wanted || events[n].At <= at); n++ {
				at, taken = max(at, events[n].At), taken+1
			}
			if n == 0 {
				return ErrEnough
			}
			if err := t.AppendPart(events[:n]); err != nil {
				return err
			}
			events = events[n:]
		}
		return nil
	})
	t.EndInstant()
	return err
}

// finish compares a loaded timeline with the summaries, and ends it if the run ends there.
func (s runState) finish(t *replay.Timeline) error {
	for i := range s.windows {
		if end := s.windows[i].To; t.FirstEvent() < end.Events && end.Events <= t.Events() && t.At(end.Events).Point() != end {
			return ErrStale
		}
	}
	if last := s.last(); t.Events() == last.Events {
		t.AdvanceTo(last.At)
		t.SetEnd(last.At)
	}
	return nil
}

// slack is how many events a timeline for one moment has before and after it. Some answers about a moment use what follows.
func (r *Run) slack() int { return int(r.size / 8) }

// End returns the view at the end of the run. It fails like Load, and so do the next ones.
func (r *Run) End(ctx context.Context) (replay.View, error) {
	last := r.Last().Events
	t, err := r.Load(ctx, last, last)
	if err != nil {
		return replay.View{}, err
	}
	return t.View(), nil
}

// At is Timeline.At for the whole run.
func (r *Run) At(ctx context.Context, events int) (replay.View, error) {
	events = max(0, min(events, r.Last().Events))
	t, err := r.Load(ctx, events, events+r.slack())
	if err != nil {
		return replay.View{}, err
	}
	return t.At(events), nil
}

// AtSeq is Timeline.AtSeq for the whole run.
func (r *Run) AtSeq(ctx context.Context, seq uint64) (replay.View, error) {
	return seek(ctx, r, seq, func(p keyframe.Point) uint64 { return p.Seq }, (*replay.Timeline).AtSeq)
}

// AtTime is Timeline.AtTime for the whole run.
func (r *Run) AtTime(ctx context.Context, at sm.Time) (replay.View, error) {
	return seek(ctx, r, at, func(p keyframe.Point) sm.Time { return p.At }, (*replay.Timeline).AtTime)
}

// seek returns the view at a value that grows with the events. It first counts the events up to there, which costs far less than
// loading the wrong ones: after a fault, a single instant can fill half of a window.
func seek[T uint64 | sm.Time](ctx context.Context, r *Run, goal T, of func(keyframe.Point) T, find func(*replay.Timeline, T) replay.View) (replay.View, error) {
	s := r.currentState()
	from := s.stored()
	if i := sort.Search(len(s.windows), func(i int) bool { return of(s.windows[i].To) > goal }); i < len(s.windows) {
		from = s.windows[i].From
	}
	if s.newest != nil && from.Events >= ExactFrom(s.newest) {
		return find(s.newest, goal), nil
	}
	position := from.Events
	err := r.each(ctx, from.Seq, func(events []sm.Event) error {
		for i := range events {
			if of(keyframe.Point{Seq: events[i].Seq, At: events[i].At}) > goal {
				return ErrEnough
			}
			position++
		}
		return nil
	})
	if err != nil {
		return replay.View{}, err
	}
	t, err := r.Load(ctx, max(from.Events, position-r.slack()), position+r.slack())
	if err == nil && find(t, goal).Events() < ExactFrom(t) { // the count includes damaged events, which timelines leave out
		t, err = r.Load(ctx, from.Events, position+r.slack())
	}
	if err != nil {
		return replay.View{}, err
	}
	return find(t, goal), nil
}

// noteGarbage tells the program that a timeline is no longer needed, if that is large.
func (r *Run) noteGarbage() {
	if r.garbage != nil && r.size >= usualSize {
		r.garbage()
	}
}

// bytesPerEvent is what a timeline allocates for an event, with its garbage.
const bytesPerEvent = 140

// noteGrowth tells the program that a timeline is about to be loaded, if that is large.
func (r *Run) noteGrowth(events int, replaces bool) {
	if r.growth != nil && r.size >= usualSize && events >= int(usualSize)/4 {
		r.growth(int64(events)*bytesPerEvent, replaces)
	}
}

// This file has what a reader needs who moves through a run in both directions.

// Tail returns a timeline with the end of the run, as cheaply as possible. It has the facts about the whole run, such as its
// commands and counts, but [ExactFrom] may be after its last event. It fails like Load, and so do the next ones.
func (r *Run) Tail(ctx context.Context) (*replay.Timeline, error) {
	return r.Load(ctx, math.MaxInt32, r.Last().Events)
}

// Margin returns how many events a timeline should have on both sides of a moment, so that a reader can move on.
func (r *Run) Margin() int { return r.slack() / 2 }

// eventsAhead is how many events a timeline has after a moment if the reader is moving forward.
func (r *Run) eventsAhead() int { return 5 * r.slack() }

// Around returns a timeline with at least twice the Margin around a position. With ahead, it has much more after it.
func (r *Run) Around(ctx context.Context, position int, ahead bool) (*replay.Timeline, error) {
	to := position + 2*r.slack()
	if ahead {
		to = position + r.eventsAhead()
	}
	return r.Load(ctx, max(0, position-r.slack()), to)
}

// Beyond returns a timeline for a position and many events after it, or before it if dir is negative.
func (r *Run) Beyond(ctx context.Context, position, dir int) (*replay.Timeline, error) {
	runUp := int(r.size+1) / 2
	if dir < 0 {
		return r.Load(ctx, max(0, position-runUp), position+r.slack())
	}
	to := position + int(r.size)
	for _, w := range r.Windows() { // the next timeline then needs no more than its run-up
		if end := w.To.Events + runUp; end > position+r.slack() {
			to = end
			break
		}
	}
	return r.Load(ctx, position, to)
}

// Skip returns a position after the windows from there on that lack something, or before them if dir is negative. has gets a
// window and the one before it.
func (r *Run) Skip(position, dir int, has func(before, w *Summary) bool) int {
	windows := r.Windows()
	inOrder := slices.All(windows)
	if dir < 0 {
		inOrder = slices.Backward(windows)
	}
	for i := range inOrder {
		w, before := &windows[i], &Summary{}
		if i > 0 {
			before = &windows[i-1]
		}
		switch from, to := w.From.Events, w.To.Events; {
		case dir < 0 && from < position && position <= to && !has(before, w):
			position = from
		case dir > 0 && from <= position && position < to && !has(before, w):
			position = to
		}
	}
	return position
}
