package scenario

import (
	"context"
	"slices"
	"strings"

	"raftscope/internal/app"
	"raftscope/internal/base/calls"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/periods"
	"raftscope/internal/keyframe"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// totals has what the summary needs from each part of a run.
type totals struct {
	clients clientTally
	answers knownbugs.Answers
	ignored Ignored
	run     health.Survey
}

func (s *totals) add(ctx context.Context, p window.Part) error {
	s.clients.add(p)
	s.answers.Add(p.View, p.From)
	s.ignored.Add(p.View, p.From)
	return s.run.Add(ctx, p)
}

// summarize prints each client's tally, the table of periods, and what is wrong at the end.
// It fails like health.Survey.Add.
func (r *runner) summarize(end sm.Time) error {
	t, s := r.session.Timeline(), &r.totals
	v := t.View().Later(end)
	if err := s.add(r.ctx, window.Part{View: v, From: window.Own(t), Last: true}); err != nil {
		return err
	}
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
	if table, between := s.run.Fitted(tableLines); isWorthTable(&s.run, &table) {
		r.w.summary(strings.Split(strings.TrimSuffix(table.Text(between), "\n"), "\n")...)
	}
	for _, f := range s.run.Findings {
		switch f.Kind {
		case health.Violation: // it has its own line
		case health.Stuck:
			r.w.summary("stuck: " + f.Line)
		default:
			r.w.summary(f.Line)
		}
	}
	r.w.summary(narrate.Shipments(v, "")...)
	return nil
}

// tableLines is how long the table of a transcript can be.
const tableLines = 16

// isWorthTable reports whether a run has more writes than a reader follows in its transcript.
func isWorthTable(run *health.Survey, t *periods.Table) bool {
	const several, many = 3, 20
	writes := run.Writes.Finished() + run.Writes.Pending
	return writes >= many || writes >= several && len(t.Worst()) > 0
}

// clientTally counts each call once it is settled.
type clientTally struct {
	calls.Tally
	open    window.Backlog[calls.Call]
	started health.Clients
}

// callOf returns a call so far. No event says when a caller gives up, so that follows from its client's command.
func (t *clientTally) callOf(v replay.View, first *replay.Machine) calls.Call {
	c := keyframe.Of(v.Timeline()).Call(v.Events(), first.ID())
	if timeout := t.started.CallerTimeout(c.Client); timeout > 0 {
		took, _ := facts.Waited(v, first, facts.LastAttempt(v, first))
		c.TimedOut = took >= timeout || c.Status == calls.Never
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
	if keyframe.First(end.Timeline()) == 0 || !facts.MayUnsettle(end) {
		return nil
	}
	t.Tally = calls.Tally{}
	return facts.EachFinal(ctx, end, 0, firstAttempts, func(v replay.View, first *replay.Machine) {
		t.Add(t.callOf(v, first))
	})
}

func (t *clientTally) add(p window.Part) {
	t.started.ReadUpTo(p.View)
	t.open.AddAll(firstAttempts(p))
	t.open.Settle(p, func(first replay.MachineView, c *calls.Call) bool {
		*c = t.callOf(p.View, first.Machine)
		return p.Last || facts.IsSettled(p.View, first.Machine)
	}, t.Add)
}
