package scenario

import (
	"context"
	"slices"
	"strings"

	"raftscope/engine/app"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/outcome"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// summaryTotals has what the summary needs from each part of a run.
type summaryTotals struct {
	clients clientTally
	answers knownbugs.CheckedAnswers
	ignored IgnoredPaths
	run     health.Survey
}

func (s *summaryTotals) add(ctx context.Context, p window.Part) error {
	s.clients.add(p)
	s.answers.Add(p.View, p.From)
	s.ignored.Add(p.View, p.From)
	s.run.OmitsOutages = true // the lines of the violations name them
	return s.run.Add(ctx, p)
}

// printOutcome completes the totals, and prints what happened. It fails like health.Survey.Add.
func (r *scenarioRunner) printOutcome(end sm.Time, calls history.CheckVerdict) error {
	r.totals.run.KnownHistory = &calls
	t := r.session.Timeline()
	if err := r.totals.add(r.ctx, window.Part{View: t.View().Later(end), From: window.ExactFrom(t), Last: true}); err != nil {
		return err
	}

	const pastMax = 3 // items, besides all that is wrong at the end
	// The lines about the history follow. They say which response is wrong, and what is not checked.
	o := r.totals.run.Outcome.Terse()
	o.Items = slices.Clone(o.Items)
	for i, x := range o.Items {
		if x.Kind == outcome.NotLinearizable {
			o.Items[i].Remarks = nil
		}
	}
	if o.IsEmpty() {
		return nil
	}

	shown := len(r.totals.run.Findings) + pastMax
	o.Items = withStuckAmong(o.Items, shown)
	lines := o.Lines(shown)
	for i, line := range lines[:len(lines)-1] {
		if o.Items[i].Kind == outcome.Stuck {
			lines[i] = "stuck: " + line
		}
	}
	r.w.summary(lines...)
	return nil
}

// withStuckAmong moves up what is stuck as far as it takes to be among the first items.
func withStuckAmong(items []outcome.Item, first int) []outcome.Item {
	var shown, rest []outcome.Item
	room := first
	for _, x := range items {
		if x.Kind == outcome.Stuck {
			room--
		}
	}

	for _, x := range items {
		switch {
		case x.Kind == outcome.Stuck:
			shown = append(shown, x)
		case room > 0:
			shown = append(shown, x)
			room--
		default:
			rest = append(rest, x)
		}
	}
	return append(shown, rest...)
}

// summarize prints each client's tally and the table of periods, after printOutcome. It fails like window.Scan.
func (r *scenarioRunner) summarize(end sm.Time) error {
	t, s := r.session.Timeline(), &r.totals
	v := t.View().Later(end)
	if err := s.clients.review(r.ctx, v); err != nil {
		return err
	}
	for line := range strings.Lines(s.clients.Text()) {
		r.w.summary(strings.TrimSuffix(line, "\n"))
	}
	if text := s.answers.String(); text != "" {
		r.w.summary(text)
	}
	if own, err := app.Lookup(t.App()); err == nil && own.Unmatched(s.ignored) != "" {
		r.w.summary(own.Unmatched(s.ignored))
	}
	if isWorthTable(&s.run.Outcome) {
		table, between := s.run.Fitted(tableLines)
		r.w.summary(strings.Split(strings.TrimSuffix(table.Text(between), "\n"), "\n")...)
	}
	r.w.summary(narrate.Shipments(v, "")...)
	return nil
}

// tableLines is how long the table of a transcript can be.
const tableLines = 16

// isWorthTable reports whether a run has more writes than a reader follows in its transcript.
func isWorthTable(o *outcome.Outcome) bool {
	const many = 20
	return o.Counts.All() >= many || o.Counts.All() > outcome.Handful && o.HasHarm()
}

// clientTally counts each call once it is settled.
type clientTally struct {
	replay.CallTally
	open    window.Backlog[replay.Call]
	started health.BackgroundClients
}

// callOf returns a call so far. No event says when a caller gives up, so that follows from its client's command.
func (t *clientTally) callOf(v replay.View, first *replay.Machine) replay.Call {
	c := v.Call(first)
	if timeout := t.started.CallerTimeout(c.Client); timeout > 0 {
		took, _ := facts.CallDuration(v, first, facts.LastAttempt(v, first))
		c.TimedOut = took >= timeout || c.Status == replay.CallNever
	}
	return c
}

// firstAttempts returns those of the calls that begin in a part.
func firstAttempts(p window.Part) []*replay.Machine {
	all := slices.Concat(p.Born(p.ByKind(catalog.Exec)), p.Born(p.ByKind(catalog.Read)))
	return slices.DeleteFunc(all, func(m *replay.Machine) bool { return p.RetryOf(m).Known() })
}

// review counts the calls of a long run again at its end, if settled ones may be lost by now. It fails like window.Scan.
func (t *clientTally) review(ctx context.Context, end replay.View) error {
	if end.Timeline().FirstEvent() == 0 || !facts.MayUnsettle(end) {
		return nil
	}
	t.CallTally = replay.CallTally{}
	return facts.EachFinal(ctx, end, 0, firstAttempts, func(v replay.View, first *replay.Machine) {
		t.Add(t.callOf(v, first))
	})
}

func (t *clientTally) add(p window.Part) {
	t.started.ReadUpTo(p.View)
	t.open.AddAll(firstAttempts(p))
	t.open.Settle(p, func(first replay.MachineView, c *replay.Call) bool {
		*c = t.callOf(p.View, first.Machine)
		return p.Last || facts.IsSettled(p.View, first.Machine)
	}, t.Add)
}

// IgnoredPaths has the paths of App.Ignore that have left out a field.
type IgnoredPaths []string

// Add takes them from the events of a view, from a position on.
func (paths *IgnoredPaths) Add(v replay.View, from int) {
	if v.Timeline().App() == "" {
		return
	}
	for _, e := range window.Loaded(v, from) {
		if e.Type == sm.Attributed && e.Key == app.IgnoredKey && !slices.Contains(*paths, e.Text) {
			*paths = append(*paths, e.Text)
		}
	}
}
