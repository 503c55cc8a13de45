package recap

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// Losses has the truncations whose headlines say that writes are lost. It never changes, and has no timeline.
type Losses []truncationLoss

type truncationLoss struct {
	position int // of the truncation's end
	writes   int
}

// With returns the losses after the next part. A part has the writes of all entries that a node can still remove.
func (all Losses) With(p window.Part) Losses {
	all = slices.Clip(all)
	t := p.Timeline()
	for event, truncation := range p.Finished(catalog.Truncate, p.From) {
		then := t.At(t.EndOfInstant(event))
		l := truncationLoss{position: event}
		for _, w := range facts.RemovedWrites(then, then.Of(truncation)) {
			if facts.IsKind(w.Write, catalog.Exec) && then.Outcome(w.Write.Machine).Fate == replay.FateTruncated {
				l.writes++
			}
		}

		if l.writes > 0 {
			all = append(all, l)
		}
	}
	return all
}

// at returns the lost writes of the truncation that ends at a position, or 0.
func (all Losses) at(position int) int {
	if i := slices.IndexFunc(all, func(l truncationLoss) bool { return l.position == position }); i >= 0 {
		return all[i].writes
	}
	return 0
}
