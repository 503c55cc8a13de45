// Package parts lets code below package window read a long run part by part, and load its past again.
package parts

import (
	"context"
	"sort"

	"raftscope/internal/window/keyframe"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// Part is a part of a run, with the past that it needs. A machine or a view of it keeps all of it in memory, so only keep values.
type Part struct {
	replay.View     // after its last event
	From        int // position of its first event
	Last        bool
}

// Only returns all that a view has as the only part. That is the whole run, unless the run is long.
func Only(v replay.View) Part {
	return Part{View: v, From: min(keyframe.First(v.Timeline()), v.Events()), Last: true}
}

// Born returns those of some machines that are born in the part. They must be in the order of their births.
func (p Part) Born(all []*replay.Machine) []*replay.Machine {
	return all[sort.Search(len(all), func(i int) bool { return all[i].BornEvent() >= p.From }):]
}

// Past is the owner of a timeline that lacks the beginning of its run. Package window describes these methods.
type Past interface {
	Own() int
	Whole() any // the run, only for comparing
	Load(ctx context.Context, from, to int) (*replay.Timeline, error)
	Scan(ctx context.Context, from, to int, do func(Part) error) error
	Events(ctx context.Context, v replay.View, skip int, do func([]sm.Event) error) error
	Commands(v replay.View, from int) []Command
	With(ctx context.Context, v replay.View, refs ...cond.Ref) (_ replay.View, whole bool, err error)
}

// Command is the event of a command.
type Command struct {
	Event int // its position
	At    sm.Time
	Text  string
}

// pastOf returns nil if a view has its whole run.
func pastOf(v replay.View) Past {
	if keyframe.First(v.Timeline()) == 0 {
		return nil
	}
	past, _ := keyframe.Of(v.Timeline()).Owner().(Past)
	return past
}

// SameRun reports whether two timelines are of one long run.
func SameRun(a, b *replay.Timeline) bool {
	x, known := keyframe.Of(a).Owner().(Past)
	y, both := keyframe.Of(b).Owner().(Past)
	return known && both && x.Whole() == y.Whole()
}

// Has reports whether a view answers as the whole run does from a position on.
func Has(v replay.View, from int) bool {
	past := pastOf(v)
	return past == nil || from >= past.Own()
}

// Load returns a view that answers for all moments between two positions up to v. That is v if it does. Load and the next
// functions fail with ctx's error, or if the disk does.
func Load(ctx context.Context, v replay.View, from, to int) (replay.View, error) {
	if Has(v, from) {
		return v, nil
	}
	t, err := pastOf(v).Load(ctx, from, min(to, v.Events()))
	if err != nil {
		return v, err
	}
	if t.Events() < v.Events() {
		return t.At(t.Events()), nil
	}
	return t.At(v.Events()).Later(v.Now()), nil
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
	past, now := pastOf(v), v.Now()
	if past == nil {
		return do(Part{View: v, From: min(max(from, Only(v).From), to), Last: true})
	}
	return past.Scan(ctx, from, to, func(p Part) error {
		if p.Last {
			p.View = p.Later(now)
		}
		return do(p)
	})
}

// visitedMax is how many machines Visit loads at a time, with all that they have caused.
const visitedMax = 1 << 12

// Visit calls do with some machines in turn, however old they are. Each comes with the moment of v in a timeline that has its tree.
func Visit(ctx context.Context, v replay.View, all []cond.Ref, do func(replay.View, *replay.Machine)) (err error) {
	for n := visitedMax; len(all) > 0; {
		some, with, whole := all[:min(n, len(all))], v, true
		if past := pastOf(v); past != nil {
			if with, whole, err = past.With(ctx, v, some...); err != nil {
				return err
			}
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

// Events calls do with the events of the whole run from a position up to a view.
func Events(ctx context.Context, v replay.View, from int, do func([]sm.Event) error) error {
	if past := pastOf(v); past != nil {
		return past.Events(ctx, v, from, do)
	}
	for events := range v.BatchesFrom(from) {
		if err := do(events); err != nil {
			return err
		}
	}
	return nil
}

// Commands returns the commands of the whole run from a position up to a view.
func Commands(v replay.View, from int) (all []Command) {
	if past := pastOf(v); past != nil {
		return past.Commands(v, from)
	}
	for _, at := range v.Commands() {
		if int(at) >= from {
			e := v.Timeline().Event(int(at))
			all = append(all, Command{int(at), e.At, e.Text})
		}
	}
	return all
}
