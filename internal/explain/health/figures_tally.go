package health

import (
	"cmp"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// NewSurveyForFigures returns a survey that has what FiguresOf needs.
func NewSurveyForFigures() *Survey { return &Survey{Wants: latency.Wants{Figures: true}} }

// FiguresOf selects the figures from a survey that has ended with a view.
func FiguresOf(v replay.View, all *Survey) RunFigures {
	s := &all.Writes
	r := RunFigures{
		OK: s.OK, Failed: s.Failed + s.Unknown - s.Never, Unanswered: s.Never + all.Overdue,
		Loaded: cmp.Or(s.Load.Took, s.Covers.To-s.Covers.From), // a trace has no Load
		P50:    s.Median, P99: s.P99, Average: s.Took, Parts: s.Parts, Rough: s.Rough,
		Installs: v.Count(catalog.Install, catalog.Done), Behind: behind(stuck.End(v)),
		Cause: causeOf(all), Diverged: cmp.Or(all.Diverged...),
	}
	r.Leaderless, r.LeadersKnown = leaderless(v, all)
	if len(all.Violations) > 0 {
		r.Violation = all.Violations[0].Rule + ": " + all.Violations[0].Sentence
		r.Broke = r.Violation
	}
	return r
}

func leaderless(v replay.View, s *Survey) (total sm.Time, known bool) {
	if run := v.Timeline(); run.Traced() || run.Partial() {
		return 0, false
	}
	if !s.HadLeader {
		return v.Now(), true
	}
	for _, c := range s.LeaderChanges {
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

// causeOf gives the main cause of a survey the kind that it has in JSON.
func causeOf(all *Survey) Cause {
	f, s := all.Cause(), &all.Writes
	onlySlow := s.Failed+s.Unknown == 0 && len(s.Phases.Sentences()) > 0
	switch {
	case f.Kind == Stuck:
		return Cause{Stuck: true, Kind: string(f.Stuck.Kind), Text: f.Text}
	case f.Kind == Overdue, f.Kind != "" && onlySlow:
		return Cause{Kind: string(SlowWrites), Text: f.Text}
	case f.Kind != "":
		return Cause{Kind: string(f.Kind), Text: f.Text}
	case s.Finished()+s.Pending == 0:
		return Cause{Kind: noWrites, Text: "The run has no writes."}
	case s.Finished() == 0:
		return Cause{Kind: noWrites, Text: "No write has finished."}
	}
	return Cause{Kind: usualWrites, Text: human.Clean(s.Headline())}
}
