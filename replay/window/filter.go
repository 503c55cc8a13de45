package window

import (
	"context"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Select calls do with the events of a part that a filter selects, as in a short run. If that depends on entries that the part has
// forgotten, it loads them. It fails like Run.Load, or with do's error.
func Select(ctx context.Context, part Part, f replay.Filter, do func(position int, e sm.Event) error) (err error) {
	var recalled *replay.Timeline
	for i, e := range Loaded(part.View, part.From) {
		is := selects(f, part.Timeline(), i)
		if is == Undecided {
			if recalled == nil || recalled.Machine(e.Machine) == nil {
				if recalled, err = recall(ctx, part.View, f, i); err != nil {
					return err
				}
			}
			is = selects(f, recalled, i)
		}

		if is == True {
			if err := do(i, e); err != nil {
				return err
			}
		}
	}
	return nil
}

// recall returns a timeline from a position to the end of a view. It has the first PinnedMax entries for which a filter is undecided.
func recall(ctx context.Context, v replay.View, f replay.Filter, from int) (*replay.Timeline, error) {
	p := newPins(ctx, v)
	for i, e := range Loaded(v, from) {
		if selects(f, v.Timeline(), i) == Undecided {
			p.add(e.Machine, 0)
		}
	}

	k, own, err := p.run.keyframeFor(from)
	if err == nil {
		err = p.addTo(&k)
	}
	if err != nil {
		return nil, err
	}
	return p.run.loadFrom(ctx, k, own, v.Events())
}

// A window forgets the entries that were applied before its keyframe. A later event about one, such as its compaction, still has
// its node, its kind and its move. But the entry's attributes are gone, and so is the time at which it was applied.

// Truth says whether a condition holds, as far as a window can tell.
type Truth uint8

// The values. In this order, "and" is the lower of two, and "or" is the higher.
const (
	False Truth = iota
	Undecided
	True
)

// TruthOf returns True or False.
func TruthOf(holds bool) Truth {
	if holds {
		return True
	}
	return False
}

// Evaluate combines the truths of a condition's simple parts. A nil condition is true.
func Evaluate(c cond.Cond, simple func(cond.Cond) Truth) Truth {
	switch c := c.(type) {
	case nil:
		return True
	case cond.Not:
		return True - Evaluate(c.C, simple)
	case cond.And:
		first := Evaluate(c.A, simple)
		if first == False {
			return False
		}
		return min(first, Evaluate(c.B, simple))
	case cond.Or:
		first := Evaluate(c.A, simple)
		if first == True {
			return True
		}
		return max(first, Evaluate(c.B, simple))
	}
	return simple(c)
}

// selects is replay.Filter.Event, but it does not guess about forgotten entries.
func selects(f replay.Filter, t *replay.Timeline, i int) Truth {
	return Evaluate(f.Cond, func(c cond.Cond) Truth { return EventFits(t, i, c) })
}

// EventFits says whether the event at a position meets a condition that has no and, or or not.
func EventFits(t *replay.Timeline, i int, c cond.Cond) Truth {
	if t.At(i + 1).Holds(c) {
		return True
	}
	if t.FirstEvent() == 0 {
		return False
	}

	switch c := c.(type) {
	case cond.HasAttr:
		if IsAboutForgotten(t, t.Event(i)) {
			return Undecided
		}
	case cond.Slow:
		e := t.Event(i)
		if leavesState := e.Type == sm.Moved || e.Type == sm.Failed; !leavesState || !IsAboutForgotten(t, e) {
			return False
		}
		if leastInState := e.At - t.At(t.FirstEvent()).Now(); leastInState > sm.Time(c.Than) {
			return True
		}
		return Undecided
	}
	return False
}

// WaitLimit returns a sentence after a period if a wait for a condition can miss an event about a forgotten entry, or "".
// The cluster cannot load that entry, and a wait that ended elsewhere would give a share token another run.
func WaitLimit(t *replay.Timeline, c cond.Cond) string {
	needsPast := false
	forOldEntry := Evaluate(c, func(part cond.Cond) Truth {
		switch part := part.(type) {
		case cond.KindIs:
			return TruthOf(part.Kind == catalog.Entry.Name())
		case cond.Slow, cond.HasAttr:
			needsPast = true
		}
		return Undecided
	})
	if t.FirstEvent() == 0 || !needsPast || forOldEntry != Undecided {
		return ""
	}
	return ". Not decided for events about old entries"
}

// IsAboutForgotten reports whether an event of a timeline is about a machine that its keyframe has left out.
func IsAboutForgotten(t *replay.Timeline, e sm.Event) bool {
	return e.Machine != 0 && t.FirstEvent() > 0 && t.Machine(e.Machine) == nil
}
