package window

import (
	"context"
	"math"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// WithLogs is With for all entries in the logs. Its memory grows with them.
func WithLogs(ctx context.Context, v replay.View) (replay.View, error) {
	if v.Timeline().FirstEvent() == 0 {
		return v, nil
	}
	p := newPins(ctx, v)
	if _, err := p.addEntries(v.Nodes(), catalog.Range{Last: math.MaxUint64}); err != nil {
		return v, err
	}
	return p.load()
}

// EachEntry calls do with the entries of a node's log, in order. It only loads a piece of the log at a time. It fails like With,
// or with do's error.
func EachEntry(ctx context.Context, v replay.View, node string, do func(replay.MachineView) error) error {
	for from, more := uint64(0), true; more; {
		with, piece := v, catalog.Range{First: from, Last: math.MaxUint64}
		if more = v.Timeline().FirstEvent() > 0; more {
			p, start := newPins(ctx, v), max(from, v.LogSpan(node).First)
			next, err := p.addEntries([]string{node}, catalog.Range{First: start, Last: start + uint64(p.run.slack()/2)})
			if err == nil {
				with, err = p.load()
			}
			if err != nil {
				return err
			}
			if from, more = next, next > start && next <= v.LogSpan(node).Last; more {
				piece.Last = next - 1
			}
		}
		for _, m := range with.LogBetween(node, piece.First, piece.Last) {
			if err := do(with.Of(m)); err != nil {
				return err
			}
		}
	}
	return nil
}

// addEntries pins the entries that some nodes store at some indexes. A log can have gaps, so it also returns the next index at
// which there may be one. That is 0 if there is none.
func (p *pinFinder) addEntries(nodes []string, at catalog.Range) (next uint64, err error) {
	logs := map[string]replay.LogSpan{}
	for _, node := range nodes {
		logs[node] = p.view.LogSpan(node)
	}
	note := func(index uint64) {
		if index > at.Last && (next == 0 || index < next) {
			next = index
		}
	}
	p.bare = true
	for n := 0; n < len(p.windows) && err == nil; n++ {
		born, overlaps := p.windows[n].Entries, false
		for _, log := range logs {
			overlaps = overlaps || max(born.First, log.First, at.First) <= min(born.Last, log.Last, at.Last)
		}
		if note(born.First); !overlaps {
			continue
		}
		err = p.each(n, func(e *sm.Event) {
			entry, ok := entryOf(e)
			log, wanted := logs[e.Node]
			if !ok || !wanted || e.Life != log.Life || entry.Index < log.First {
				return
			}
			if note(entry.Index); at.Has(entry.Index) {
				p.links[e.Machine], p.order = 0, append(p.order, e.Machine)
			}
		})
	}
	return next, err
}
