package recap

import (
	"context"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/replay/cond"
)

// Run is what the list needs of a survey. It never changes, and has no timeline.
type Run struct {
	outcome  outcome.Outcome
	headline narrate.Headline
	events   []periods.Event
	unlisted int                    // events that came after those
	writes   map[cond.Ref]positions // if there is only a handful
	end      int                    // the number of events
}

// positions has two events of a write.
type positions struct {
	began   int
	decided int // its fate; 0 if that is open
}

// Of takes a survey that is complete at a view, and any of its tables. It fails like window.VisitMachines.
func Of(ctx context.Context, s *health.Survey, t *periods.Table, end replay.View) (*Run, error) {
	r := &Run{outcome: s.Outcome, events: periods.Folded(s.Outcome.Events), unlisted: t.Unlisted, writes: map[cond.Ref]positions{}}
	r.end = end.Events()
	r.headline.Text = s.Outcome.Lead()
	if f := s.Outcome.Failure; f != nil {
		r.headline.More = narrate.JoinSentences(f.Lines(1)[1:]...)
	} else if len(s.Outcome.Items) > 0 { // the list has the other items
		r.headline.More = s.Outcome.Totals()
	}

	first, hadLeader := s.FirstLeader()
	isFirst := func(e periods.Event) bool { return e.Kind == first.Kind && e.Position == first.Position }
	if hadLeader && !slices.ContainsFunc(r.events, isFirst) {
		r.events = append([]periods.Event{first}, r.events...)
	}

	var writes []cond.Ref
	for _, w := range s.Outcome.Writes {
		writes = append(writes, w.Operation)
	}
	return r, window.VisitMachines(ctx, end, writes, func(v replay.View, write *replay.Machine) {
		is := positions{began: facts.FirstAttempt(v, write).BornEvent()}
		if event, ok := v.Decided(v.Outcome(write)); ok {
			is.decided = event
		}
		r.writes[write.Ref()] = is
	})
}

// Events returns how many events are added up.
func (r *Run) Events() int { return r.end }

// Headline has the worst item and the totals.
func (r *Run) Headline() narrate.Headline { return r.headline }
