package outcome

import (
	"context"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
)

// unseenWrites counts the lost writes among those whose response is not recorded. The zero value is ready.
type unseenWrites struct {
	undecided []cond.Ref // at the end of their part
	lost      int        // complete after finish
}

func (u *unseenWrites) read(p window.Part) {
	if !p.Records().Gaps {
		return
	}

	u.undecided = slices.Clip(u.undecided) // a copy continues on its own
	for e := range latency.FinishedAttempts(p.View, p.From) {
		if e.Status != replay.CallUnseen {
			continue
		}
		switch o := p.Outcome(e.First); {
		case o.IsGone():
			u.lost++
		case o.Entry != nil && !facts.IsCommitted(o.Fate) && !p.Last:
			u.undecided = append(u.undecided, e.First.Ref())
		}
	}
}

// finish looks up what has become of the undecided writes. It fails like window.Scan.
func (u *unseenWrites) finish(ctx context.Context, end replay.View) error {
	undecided := u.undecided
	u.undecided = nil
	return window.VisitMachines(ctx, end, undecided, func(v replay.View, write *replay.Machine) {
		if v.Outcome(write).IsGone() {
			u.lost++
		}
	})
}
