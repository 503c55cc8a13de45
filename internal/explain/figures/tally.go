package figures

import (
	"context"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/incidents"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/explain/summary"
	"raftscope/internal/window/parts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Tally adds up a run part by part. The zero value is ready.
type Tally struct {
	Run Run // complete after the last part

	survey  latency.Survey
	tracker incidents.Tracker
}

// Of returns the figures of a whole run up to a view, however long it is. It fails like parts.Scan.
func Of(ctx context.Context, v replay.View) (Run, error) {
	var t Tally
	err := parts.Scan(ctx, v, func(p parts.Part) error { return t.Add(ctx, p) })
	return t.Run, err
}

// Add adds the next part. It fails like latency.Survey.Add.
func (t *Tally) Add(ctx context.Context, p parts.Part) error {
	t.tracker.Add(p)
	if err := t.survey.Add(ctx, p); err != nil || !p.Last {
		return err
	}
	s, v := &t.survey.Summary, p.View
	r := Run{
		OK: s.OK, Failed: s.Failed + s.Unknown - s.Never, Unanswered: s.Never + s.Pending - inFlight(v), Loaded: loaded(v, s),
		P50: s.Median, P99: s.P99, Average: s.Took, Parts: s.Parts, Rough: s.Rough,
		Installs: v.Count(catalog.Install, catalog.Done), Behind: behind(stuck.End(v)),
	}
	r.Leaderless, r.LeadersKnown = t.leaderless(v)
	r.Cause = mainCause(v, s, t.tracker.At(v))
	t.Run = r
	return nil
}

// inFlight counts the writes that lack an answer only because the run ends right after they began.
func inFlight(v replay.View) (n int) {
	for _, write := range v.Unfinished(catalog.Exec) {
		if v.Now()-write.Born() < v.Overdue() && !v.RetryOf(write.Machine).Known() {
			n++
		}
	}
	return n
}

// loaded includes the time in which writes hang. Otherwise clients that wait would have a good rate up to an outage.
func loaded(v replay.View, s *latency.Summary) sm.Time {
	if s.Pending == 0 {
		return s.Covers.To - s.Covers.From
	}
	from := v.Now()
	if s.Finished() > 0 {
		from = s.Covers.From
	}
	for _, write := range v.Unfinished(catalog.Exec) {
		from = min(from, write.Born())
	}
	return v.Now() - from
}

func (t *Tally) leaderless(v replay.View) (total sm.Time, known bool) {
	if run := v.Timeline(); run.Traced() || run.Partial() {
		return 0, false
	}
	if len(t.tracker.Tenures(v)) == 0 {
		return v.Now(), true
	}
	for _, c := range t.tracker.LeaderChanges(v) {
		total += c.Gap()
	}
	return total, true
}

func behind(v replay.View) (most int) {
	leader := v.NewestLeader()
	if leader == "" || !facts.RecordsOf(v.Timeline()).Raft {
		return 0
	}
	for _, node := range v.Roster() {
		if v.Now()-facts.BehindSince(v, leader, node).Now() >= v.Overdue() {
			most = max(most, int(facts.LagOf(v, leader, node).Entries()))
		}
	}
	return most
}

// mainCause prefers what is still stuck to an outage that is over, and that to slow writes.
func mainCause(v replay.View, s *latency.Summary, all incidents.List) Cause {
	if x, ok := stuck.On(stuck.End(v), ""); ok {
		return Cause{Stuck: true, Kind: string(x.Kind), Text: narrate.Sentence(v, x.Line)}
	}
	slow := slices.ContainsFunc(s.Phases, func(p latency.Phase) bool { return p.Blame.Known() })
	failed := s.Failed+s.Unknown > 0
	if x, ok := outage(summary.Besides(v, all, nil)); ok && (failed || !slow) {
		return Cause{Kind: string(x.Kind), Text: narrate.Sentence(v, summary.Of(v, x).String())}
	}
	switch troubles := s.Troubles(); {
	case failed && len(troubles) > 0 && (!slow || s.OK < s.Failed+s.Unknown):
		return Cause{Kind: string(incidents.FailedWrites), Text: human.Clean(troubles[0])}
	case slow:
		return Cause{Kind: string(incidents.SlowWrites), Text: human.Clean(s.Headline())}
	case s.Finished()+s.Pending == 0:
		return Cause{Kind: noWrites, Text: "The run has no writes."}
	case s.Finished() == 0:
		return Cause{Kind: noWrites, Text: "No write has finished."}
	}
	return Cause{Kind: usualWrites, Text: human.Clean(s.Headline())}
}

// outage returns the incident that best explains why the cluster took no writes for a while.
func outage(all incidents.List) (_ incidents.Incident, ok bool) {
	all = all.Where(func(x incidents.Incident) bool { return x.Took() >= incidents.Noticeable })
	unexplained := all.Of(incidents.Stall).Where(func(x incidents.Incident) bool { return x.Change.Old == "" })
	for _, some := range []incidents.List{all.Of(incidents.Flapping), append(all.Of(incidents.Failover), unexplained...)} {
		if len(some) > 0 {
			return summary.Longest(some), true
		}
	}
	return incidents.Incident{}, false
}
