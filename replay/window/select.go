package window

import (
	"context"

	"raftscope/replay"
	"raftscope/sm"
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
