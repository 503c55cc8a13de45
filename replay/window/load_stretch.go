package window

import (
	"context"
	"time"

	"raftscope/replay"
	"raftscope/sm"
)

// Stretch is a span of time that a user has chosen, with the positions of its events. It has no timeline.
type Stretch struct {
	From, To     int
	Since, Until sm.Time
	Cut          bool // the run continues after it
}

// ShownUntil returns the last time that reads like the given one. Times are shown to the microsecond, so a user who names one means
// all of it.
func ShownUntil(at sm.Time) sm.Time {
	const microsecond = sm.Time(time.Microsecond)
	if at%microsecond == 0 {
		return at + microsecond - 1
	}
	return at
}

// Locate finds a span in the run with some end. It only loads events if neither end nor near has them. It fails like Run.Load.
func Locate(ctx context.Context, since, until sm.Time, end replay.View, near *replay.Timeline) (s Stretch, err error) {
	s = Stretch{To: end.Events(), Since: since, Until: min(until, end.Now()), Cut: until < end.Now()}
	eventsUpTo := func(at sm.Time) (int, error) {
		for _, t := range [...]*replay.Timeline{near, end.Timeline()} {
			hasLater := t.Now() > at || t.Events() >= end.Events()
			if v := t.AtTime(at); hasLater && IsExactFrom(v, v.Events()) {
				return min(v.Events(), end.Events()), nil
			}
		}

		v, err := RunOf(end.Timeline()).AtTime(ctx, at)
		if err == nil {
			near = v.Timeline()
		}
		return min(v.Events(), end.Events()), err
	}

	if since > 0 {
		s.From, err = eventsUpTo(since - 1)
	}
	if s.Cut && err == nil {
		s.To, err = eventsUpTo(ShownUntil(until))
	}
	return s, err
}

// Part returns the part of the stretch that begins at a position. It uses near if that has all the rest. It fails like Run.Load.
func (s Stretch) Part(ctx context.Context, from int, near *replay.Timeline) (_ Part, err error) {
	t := near
	if hasRest := ExactFrom(t) <= from && t.Events() >= s.To; !hasRest {
		run := RunOf(t)
		t, err = run.Load(ctx, from, min(s.To, run.endOfPart(from)))
	}

	switch {
	case err != nil:
		return Part{}, err
	case t.Events() >= s.To:
		return Part{View: t.At(s.To).Later(s.Until), From: from, Last: true, Since: s.Since, Cut: s.Cut}, nil
	case t.Events() <= from: // the index promises more events than there are
		return Part{}, ErrStale
	}
	return Part{View: t.At(t.Events()), From: from, Since: s.Since}, nil
}
