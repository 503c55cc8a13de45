package latency

import (
	"cmp"
	"context"
	"slices"
	"time"

	"raftscope/internal/window/parts"
)

// Survey adds up the writes of a run part by part. Its memory does not grow with them.
type Survey struct {
	Top int // how many of the slowest writes it lists

	// These are complete after the last part.
	Summary Summary
	Slowest []Listed

	tally  tally
	calls  callTimes
	phases PhaseFinder
	forked bool
}

// Fork returns a copy that continues on its own. Like that of an Index, its Summary has no Disks and no StateMachines.
func (s *Survey) Fork() Survey {
	f := Survey{Top: s.Top, Slowest: slices.Clone(s.Slowest), tally: s.tally.clone(), phases: s.phases, forked: true}
	f.phases.log.kept = slices.Clone(s.phases.log.kept)
	return f
}

// Add adds the next part. It fails like PhaseFinder.Add.
func (s *Survey) Add(ctx context.Context, p parts.Part) error {
	x := newIndex(p.Timeline(), p.From)
	for x.Read(p.View, time.Second) < 100 {
		if err := ctx.Err(); err != nil {
			return err
		}
	}
	s.addSlowest(x, p)
	if !s.forked {
		s.calls.add(p)
	}
	if !p.Last {
		x.addTo(&s.tally, p)
		return s.phases.Add(ctx, p)
	}
	if err := s.tally.recount(ctx, p.View); err != nil {
		return err
	}
	s.Summary = x.summary(&s.tally, p)
	if !s.forked {
		s.Summary.measure(&s.calls, p.Nodes())
	}
	err := s.phases.Add(ctx, p)
	s.Summary.Phases = s.phases.Phases
	return err
}

func (s *Survey) addSlowest(x *Index, p parts.Part) {
	found := x.slowest(p.View, s.Top)
	if n := len(s.Slowest); n > 0 && n == s.Top {
		found = slices.DeleteFunc(found, func(f finish) bool { return f.took <= s.Slowest[n-1].Took })
	}
	s.Slowest = append(s.Slowest, List(x.explain(found))...)
	slices.SortStableFunc(s.Slowest, func(a, b Listed) int { return cmp.Compare(b.Took, a.Took) })
	s.Slowest = s.Slowest[:min(len(s.Slowest), s.Top)]
	var budget chainBudget // each part has had its own
	for i := range s.Slowest {
		if w := &s.Slowest[i]; budget.allows(i, w.chains.most) {
			budget.spend(w.chains)
		} else if w.plain != nil {
			w.pathWords, w.plain = *w.plain, nil
		}
	}
}
