package recap

import (
	"context"
	"slices"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// RunSummary is what the list needs of a survey. It never changes, and has no timeline.
type RunSummary struct {
	outcome  outcome.Outcome
	headline narrate.Headline
	quoting  narrate.Headline // the headline with the commands, which a search finds
	losses   Losses
	events   []periods.Event
	unlisted int                         // events that came after those
	writes   map[cond.Ref]writePositions // if there is only a handful
	end      int                         // the number of events
	marks    pane.TimelineMarks

	requests map[cond.Ref]debugger.SummaryPlace // the end of the request behind each truncation of a trace
}

// writePositions has two events of a write.
type writePositions struct {
	began   int
	decided int // its fate; 0 if that is open
}

// Of takes a survey that is complete at a view, and any of its tables. It fails like window.VisitMachines.
func Of(ctx context.Context, s *health.Survey, t *periods.Table, losses Losses, end replay.View) (*RunSummary, error) {
	r := &RunSummary{outcome: s.Outcome, events: periods.Folded(s.Outcome.Events), unlisted: t.Unlisted, writes: map[cond.Ref]writePositions{}}
	r.end = end.Events()
	r.losses = losses
	r.headline = headlineOf(&s.Outcome)
	r.quoting = r.headline
	r.quoting.Text = s.Outcome.Lead()

	first, hadLeader := s.FirstLeader()
	isFirst := func(e periods.Event) bool { return e.Kind == first.Kind && e.Position == first.Position }
	if hadLeader && !slices.ContainsFunc(r.events, isFirst) {
		r.events = append([]periods.Event{first}, r.events...)
	}

	if err := r.findRequests(ctx, end); err != nil {
		return r, err
	}

	var writes []cond.Ref
	for _, w := range s.Outcome.Writes {
		writes = append(writes, w.Operation)
	}
	err := window.VisitMachines(ctx, end, writes, func(v replay.View, write *replay.Machine) {
		is := writePositions{began: facts.FirstAttempt(v, write).BornEvent()}
		if event, ok := v.Decided(v.Outcome(write)); ok {
			is.decided = event
		}
		r.writes[write.Ref()] = is
	})

	r.marks = marksOf(r.rows(), end.Now())
	return r, err
}

// Marks returns the rows for the timeline.
func (r *RunSummary) Marks() *pane.TimelineMarks { return &r.marks }

// Events returns how many events are added up.
func (r *RunSummary) Events() int { return r.end }

// findRequests sets requests. In a trace of dqlite, only the request is linked to the entries that a truncation removes.
func (r *RunSummary) findRequests(ctx context.Context, end replay.View) error {
	var truncations []cond.Ref
	for _, e := range r.events {
		if e.IsTraced && e.Kind == periods.Truncation {
			truncations = append(truncations, e.Operation)
		}
	}

	r.requests = map[cond.Ref]debugger.SummaryPlace{}
	return window.VisitMachines(ctx, end, truncations, func(v replay.View, op *replay.Machine) {
		if request := facts.CauseAs(v, v.Of(op), catalog.TruncatesBy); request.Known() {
			last := max(facts.LastMove(request), facts.LastMove(v.Of(op)))
			r.requests[op.Ref()] = debugger.SummaryPlace{Events: last + 1, Operation: request.ID()}
		}
	})
}

// Headline has the worst item and the totals, with what the scene's recording lacks.
func (r *RunSummary) Headline(s *pane.Scene) narrate.Headline {
	if len(s.Unread) == 0 {
		return r.headline
	}
	partial := r.outcome
	partial.Omit(s.Unread)
	return headlineOf(&partial)
}

func headlineOf(o *outcome.Outcome) narrate.Headline {
	h := narrate.Headline{Text: o.ForScreen().Lead()}
	if f := o.Failure; f != nil {
		h.More = narrate.JoinSentences(f.Lines(1)[1:]...)
	} else if len(o.Items) > 0 { // the list has the other items
		h.More = narrate.JoinSentences(o.Totals(), o.Truncations())
	}
	return h
}
