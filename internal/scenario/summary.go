package scenario

import (
	"context"
	"slices"
	"strings"

	"raftscope/internal/base/calls"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/narrate"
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
	run     health.Survey
}

func (s *totals) add(ctx context.Context, p window.Part) error {
	s.clients.add(p)
	s.answers.Add(p.View, p.From)
	return s.run.Add(ctx, p)
}

// summarize prints each client's tally, the incidents that the lines of a transcript do not show, why writes were slow, and what is
// stuck at the end. It fails like health.Survey.Add.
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
	for _, f := range s.run.Findings.Where(isHardToSee).Told() {
		r.w.summary(prefixes[f.Kind] + f.Line)
	}
	r.w.summary(narrate.Shipments(v, "")...)
	return nil
}

var prefixes = map[health.Kind]string{health.Stuck: "stuck: ", health.SlowWrites: "slow: "}

// clientTally counts each call once it is settled.
type clientTally struct {
	calls.Tally
	open window.Backlog[calls.Call]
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
		t.Add(keyframe.Of(v.Timeline()).Call(v.Events(), first.ID()))
	})
}

func (t *clientTally) add(p window.Part) {
	t.open.AddAll(firstAttempts(p))
	t.open.Settle(p, func(first replay.MachineView, c *calls.Call) bool {
		*c = keyframe.Of(p.Timeline()).Call(p.Events(), first.ID())
		return p.Last || facts.IsSettled(p.View, first.Machine)
	}, t.Add)
}

// isHardToSee reports whether a finding is spread over many lines, or has none. A crash, an election and a single slow write
// have their own lines.
func isHardToSee(f health.Finding) bool {
	const several, many = 3, 20
	switch x := f.Incident; f.Kind {
	case health.Failover:
		return x.Change.Why.Cause == facts.LeaseExpired && x.Change.HadMajority
	case health.Violation, health.TwoLeaders, health.Down:
		return false
	case health.Stall:
		return x.Count >= several && !x.GaveUp || x.Count >= many
	case health.Retries:
		return x.Took() >= health.Noticeable || x.Count >= several
	case health.Lag:
		return x.Count >= many
	}
	return true
}
