package search

import (
	"context"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/window"
)

// eventBatch is some events that are read in one go, with the timeline that has them.
type eventBatch struct {
	// Part has the events, unless the reading needs no timeline. If it Loads, only Run sets this.
	Part  *replay.Timeline
	Loads bool

	end      replay.View
	start    int // the position that it must read
	dir      int
	from, to int // around start; loading may narrow them
}

func (p *eventBatch) narrow(from, to int) {
	p.from = max(p.from, from)
	p.to = min(p.to, to)
}

// choosePart takes the first timeline that answers for the start as the whole run does.
func (p *eventBatch) choosePart(loaded []*replay.Timeline) {
	for _, t := range loaded {
		if t == nil {
			continue
		}

		to := t.Events()
		if to < p.end.Events() { // its last instant may continue
			to, _ = narrate.StepBounds(t, to-1)
		}
		if window.ExactFrom(t) <= p.start && p.start < to {
			p.Part = t
			p.narrow(window.ExactFrom(t), to)
			return
		}
	}
	p.Loads = true
}

func (p *eventBatch) load(ctx context.Context) error {
	t, err := window.RunOf(p.end.Timeline()).Beyond(ctx, p.start, p.dir)
	if err != nil {
		return err
	}
	if t.Events() <= p.start {
		return window.ErrStale
	}

	p.Part = t
	p.narrow(window.ExactFrom(t), t.Events())
	return nil
}
