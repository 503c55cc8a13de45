package window

import (
	"context"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// OnlyPart returns all that a view has as the only part. That is the whole run, unless the run is long.
func OnlyPart(v replay.View) Part {
	return Part{View: v, From: min(v.Timeline().FirstEvent(), v.Events()), Last: true}
}

// SameRun reports whether two timelines are of one run.
func SameRun(a, b *replay.Timeline) bool { return RunOf(a) == RunOf(b) }

// IsExactFrom reports whether a view answers as the whole run does from a position on.
func IsExactFrom(v replay.View, from int) bool { return max(from, 0) >= ExactFrom(v.Timeline()) }

// LifetimeMax is how many events may be loaded for the lifetime of one machine.
const LifetimeMax = 2 << 20

// LoadBetween returns a view that answers for all moments between two positions up to v. That is v if it does. Load and the next
// functions fail with ctx's error, or if the disk does.
func LoadBetween(ctx context.Context, v replay.View, from, to int) (replay.View, error) {
	if IsExactFrom(v, from) {
		return v, nil
	}
	t, err := RunOf(v.Timeline()).Load(ctx, from, min(to, v.Events()))
	if err != nil {
		return v, err
	}
	if t.Events() < v.Events() {
		return t.At(t.Events()), nil
	}
	return t.At(v.Events()).Later(v.Now()), nil
}

// LoadUntil returns the moment at a time, or the end of v if that is earlier. The time must not be before a position. If one part has
// room for all events since that position, the view answers for them too.
func LoadUntil(ctx context.Context, v replay.View, from int, at sm.Time) (replay.View, error) {
	at = min(at, v.Now())
	if !IsExactFrom(v, from) {
		to, err := eventsUntil(ctx, v, from, at)
		if err != nil {
			return v, err
		}
		if to > RunOf(v.Timeline()).endOfPart(from) {
			from = to
		}

		v, err = LoadBetween(ctx, v, from, to)
		if err != nil {
			return v, err
		}
	}

	t := v.Timeline()
	return t.At(min(t.AtTime(at).Events(), v.Events())).Later(at), nil
}

// eventsUntil returns how many events a view has up to a time, given that it has at least some. It builds no timeline.
func eventsUntil(ctx context.Context, v replay.View, least int, at sm.Time) (int, error) {
	if at >= v.Now() {
		return v.Events(), nil
	}

	n := least
	for _, w := range RunOf(v.Timeline()).Windows() {
		if w.To.At <= at {
			n = max(n, w.To.Events)
		}
	}

	events := NewCursor(ctx, v.Timeline())
	defer events.Close()
	for n < v.Events() && events.Err() == nil && events.Event(n).At <= at {
		n++
	}
	return n, events.Err()
}

// Scan calls do with the whole run up to a view, part by part.
func Scan(ctx context.Context, v replay.View, do func(Part) error) error {
	return ScanBetween(ctx, v, 0, v.Events(), do)
}

// ScanBetween is Scan from one position to another.
func ScanBetween(ctx context.Context, v replay.View, from, to int, do func(Part) error) error {
	if to < v.Events() {
		v = v.Timeline().At(to)
	}
	if IsExactFrom(v, from) {
		return do(Part{View: v, From: min(max(from, OnlyPart(v).From), to), Last: true})
	}
	now := v.Now()
	return RunOf(v.Timeline()).Scan(ctx, from, to, func(p Part) error {
		if p.Last {
			p.View = p.Later(now)
		}
		return do(p)
	})
}

// visitedMax is how many machines VisitMachines loads at a time, with all that they have caused.
const visitedMax = 1 << 12

// VisitMachines calls do with some machines in turn, however old they are. Each comes with the moment of v in a timeline that has its tree.
func VisitMachines(ctx context.Context, v replay.View, all []cond.Ref, do func(replay.View, *replay.Machine)) error {
	for n := visitedMax; len(all) > 0; {
		some := all[:min(n, len(all))]
		with, whole, err := With(ctx, v, some...)
		if err != nil {
			return err
		}
		if !whole && n > 1 {
			n /= 2
			continue
		}
		for _, ref := range some {
			if m := with.Find(ref); m.Known() {
				do(with, m.Machine)
			}
		}
		all = all[len(some):]
	}
	return nil
}
