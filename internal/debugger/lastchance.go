package debugger

import (
	"context"
	"errors"

	"raftscope/internal/explain/facts"
	"raftscope/internal/window"
	"raftscope/replay"
)

var errNeverAtRisk = errors.New("there is no step at which this entry is known to have been at risk")

// ToLastChance goes back to the last step at which an entry could be lost.
func (c Cursor) ToLastChance(entry *replay.Machine) Trip {
	here := c.At
	first := facts.FirstCopy(here, entry).ID()
	from, to := facts.RiskSpan(here, entry)

	return c.via(func(ctx context.Context) (replay.View, error) {
		return window.LoadBetween(ctx, here, from-1, min(to, from+window.StoryMax))
	}, func(c Cursor) Trip {
		entry := c.Part.Machine(first)
		if entry == nil {
			return Trip{Err: window.ErrStale}
		}

		point, _ := facts.PointOfNoReturn(c.At, entry)
		if point.Timeline() != nil {
			to = point.Events()
		}

		// During a change of members, the risk can be unknown for some steps.
		for step, ok := c.Part.NextVisible(to, -1); ok && step >= from; step, ok = c.Part.NextVisible(step, -1) {
			if facts.SafetyOf(c.Part.At(step), entry).Risk == facts.AtRisk {
				return TripTo(Moment{Events: step})
			}
		}
		return Trip{Err: errNeverAtRisk}
	})
}
