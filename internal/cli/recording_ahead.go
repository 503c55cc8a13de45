package cli

import (
	"context"
	"errors"

	"raftscope/replay/window"
)

// eventsAhead is how far a scan reads beyond --to. That is about half a second of the heaviest load.
const eventsAhead = 1 << 16

// scanAhead is Run.Scan, but the timeline of the last part also has some later events, as that of a short run does. They tell which
// follower completes the majority of a write that is still in flight.
func scanAhead(ctx context.Context, run *window.Run, from, to int, do func(window.Part) error) error {
	err := run.Scan(ctx, from, to+eventsAhead, func(p window.Part) error {
		if p.Events() < to && !p.Last {
			return do(p)
		}

		if p.Events() > to {
			p.View = p.Timeline().At(to)
		}
		p.From = min(p.From, to)
		p.Last = true
		if err := do(p); err != nil {
			return err
		}
		return window.ErrEnough
	})
	if errors.Is(err, window.ErrEnough) {
		return nil
	}
	return err
}
