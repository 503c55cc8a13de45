package window

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sort"

	"raftscope/internal/base/wire"
	"raftscope/internal/grammar/recorded"
	"raftscope/internal/window/keyframe"
	"raftscope/replay"
	"raftscope/sm"
)

// Load returns a timeline that answers for all moments from one number of events to another. Its memory grows with their distance.
// Unless it is Newest, it ends soon after the second one, and stays as it is. Load fails with ErrStale, ctx's error, or if the
// disk does.
func (r *Run) Load(ctx context.Context, from, to int) (*replay.Timeline, error) {
	s := r.now()
	if s.newest != nil && from >= Own(s.newest) {
		return s.newest, nil
	}
	k, own, err := r.keyframeFor(from)
	if err != nil {
		return nil, err
	}
	return r.loadFrom(ctx, k, own, to)
}

// keyframeFor returns the last keyframe that has its run-up at a position, and from where on it has.
func (r *Run) keyframeFor(position int) (k keyframe.Keyframe, own int, err error) {
	s := r.now()
	var at sm.Time // at most the time of that position
	n := sort.Search(len(s.windows), func(i int) bool { return s.windows[i].Final || s.windows[i].To.Events > position })
	if n > 0 {
		at = s.windows[n-1].To.At
	}
	for n > 0 && !r.size.hasRunUp(s.windows[n-1].To, position, at) {
		n--
	}
	if n == 0 {
		return k, 0, nil
	}
	if k, err = s.keyframeAfter(n - 1); err != nil {
		return k, 0, err
	}
	return k, min(position, k.Events+int(max(r.size, usualSize)/2)), nil
}

// keyframeAfter returns the keyframe at the end of a window.
func (s state) keyframeAfter(window int) (k keyframe.Keyframe, err error) {
	payload, err := s.index.payload(wire.FrameKeyframe, window)
	if err != nil {
		return k, err
	}
	if k, err = decodeKeyframe(payload); err != nil || k.Point != s.windows[window].To {
		return k, ErrStale
	}
	return k, nil
}

// loadFrom returns the timeline from a keyframe to the end of the instant at a position.
func (r *Run) loadFrom(ctx context.Context, k keyframe.Keyframe, own, to int) (*replay.Timeline, error) {
	s := r.now()
	t, err := begin(s.kinds, k, s.findings())
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrStale, err)
	}
	keyframe.Of(t).SetOwner(place{r, own})
	at, taken := k.At, k.Events+k.LeftOut
	err = r.each(ctx, k.Seq, func(events []sm.Event) error {
		for len(events) > 0 {
			n, wanted := 0, to+t.Damage().Events
			for ; n < len(events) && (taken < wanted || events[n].At <= at); n++ {
				at, taken = max(at, events[n].At), taken+1
			}
			if n == 0 {
				return errEnough
			}
			if err := t.AppendPart(events[:n]); err != nil {
				return err
			}
			events = events[n:]
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	t.EndInstant()
	return t, s.finish(t)
}

// finish compares a loaded timeline with the summaries, and ends it if the run ends there.
func (s state) finish(t *replay.Timeline) error {
	w := keyframe.Of(t)
	for i := range s.windows {
		if end := s.windows[i].To; w.First() < end.Events && end.Events <= t.Events() && w.Point(end.Events) != end {
			return ErrStale
		}
	}
	if last := s.last(); t.Events() == last.Events {
		t.Reach(last.At)
		recorded.SetEnd(t, last.At)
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

// seek returns the view at a value that grows with the events. It guesses the position, and only loads the whole window if that fails.
func seek[T uint64 | sm.Time](ctx context.Context, r *Run, goal T, of func(keyframe.Point) T, find func(*replay.Timeline, T) replay.View) (replay.View, error) {
	s := r.now()
	from, to := s.stored(), s.last()
	if i := sort.Search(len(s.windows), func(i int) bool { return of(s.windows[i].To) > goal }); i < len(s.windows) {
		from, to = s.windows[i].From, s.windows[i].To
	}
	guess := to.Events
	if goal < of(to) {
		guess = from.Events + int(float64(to.Events-from.Events)*float64(max(goal, of(from))-of(from))/float64(max(1, of(to)-of(from))))
	}
	t, err := r.Load(ctx, max(from.Events, guess-r.slack()), guess+2*r.slack())
	if err != nil {
		return replay.View{}, err
	}
	v := find(t, goal)
	if hasFuture := v.Events()+r.slack() <= t.Events() || t.Events() >= s.last().Events; hasFuture && v.Events() >= Own(t) {
		return v, nil
	}
	if t, err = r.Load(ctx, from.Events, to.Events+r.slack()); err != nil {
		return replay.View{}, err
	}
	return find(t, goal), nil
}

// Scan calls do with the events from one position to another, part by part.
// It fails like Load, or with do's error.
func (r *Run) Scan(ctx context.Context, from, to int, do func(Part) error) error {
	s := r.now()
	to = min(to, s.last().Events)
	last := func(t *replay.Timeline, from int) error {
		v := t.View()
		if to < s.last().Events || v.Events() > to {
			v = t.At(to)
		}
		return do(Part{View: v, From: min(from, to), Last: true})
	}
	if s.newest != nil && from >= Own(s.newest) {
		return last(s.newest, from)
	}
	k, own, err := r.keyframeFor(from)
	if err != nil {
		return err
	}
	t, err := begin(s.kinds, k, s.findings())
	if err != nil {
		return fmt.Errorf("%w: %w", ErrStale, err)
	}
	roller := NewRoller(RollerOptions{Size: int(r.size), Forget: true, known: s.findings()})
	roller.run.kinds, roller.owner, roller.closed, roller.at = s.kinds, r, k.Point, k.At
	roller.show(t, own)
	roller.opt.Retired = func(p Part) error {
		if err := s.finish(p.Timeline()); err != nil || p.Events() <= from {
			return err
		}
		if p.Events() >= to {
			return cmp.Or(last(p.Timeline(), max(p.From, from)), errScanned)
		}
		p.From = max(p.From, from)
		return do(p)
	}
	err = r.each(ctx, k.Seq, func(events []sm.Event) error {
		if roller.now.Events() >= to {
			return errEnough
		}
		return roller.AppendPart(events)
	})
	if errors.Is(err, errScanned) {
		return nil
	}
	if err != nil {
		return err
	}
	if roller.now.Events() < to {
		roller.EndInstant()
	}
	if err := s.finish(roller.now); err != nil {
		return err
	}
	return last(roller.now, max(Own(roller.now), from))
}

var errScanned = errors.New("the last part is done")
