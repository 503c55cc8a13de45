package window

import (
	"context"
	"math"
	"slices"

	"raftscope/replay"
)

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
