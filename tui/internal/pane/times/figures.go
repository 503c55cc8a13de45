package times

import (
	"context"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/incidents"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/explain/summary"
	"raftscope/internal/window/parts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// figures is what the pane shows for a moment.
type figures struct {
	moment  int     // number of events that they are for
	now     sm.Time // and their time: waits grow without events
	summary latency.Summary
	slowest []latency.Brief
	failed  pane.Failures

	period   string   // that the summary covers, after a comma
	phases   []string // see latency.Summary.OtherPhases
	stuck    []string
	troubles []string
}

// figuresAt words the figures of a view.
func figuresAt(v replay.View, s latency.Summary, happened incidents.List, failed pane.Failures) figures {
	s.ByFate = facts.FailedWrites{} // it has a timeline
	f := figures{moment: v.Events(), now: v.Now(), summary: s, failed: failed, period: ", " + s.Period(), phases: s.OtherPhases()}
	hanging := stuck.At(v)
	for _, x := range hanging {
		f.stuck = append(f.stuck, human.Sentence(x.Line))
	}
	all := summary.Besides(v, happened, hanging)
	ofNodes := func(x incidents.Incident) bool { return x.Kind == incidents.Down || x.Kind == incidents.Lag }
	f.troubles = slices.Concat( // a small screen only has room for the first ones
		[]string{summary.WhyNeeded(v, all, &s)},
		summary.Sentences(v, slices.DeleteFunc(slices.Clone(all), ofNodes)), s.Troubles(), summary.Sentences(v, all.Where(ofNodes)),
	)
	return f
}

// survey is the pane.Sum of a long run. After the last part, it only has the figures.
type survey struct {
	figures
	writes  latency.Survey
	tracker incidents.Tracker
}

// With implements pane.Sum.
func (s survey) With(ctx context.Context, p parts.Part) (_ survey, err error) {
	s.writes, s.tracker = s.writes.Fork(), s.tracker.Clone()
	s.writes.Top = slowestMax
	s.tracker.Add(p)
	if s.failed, err = s.failed.With(ctx, p); err != nil {
		return s, err
	}
	if err := s.writes.Add(ctx, p); err != nil || !p.Last {
		return s, err
	}
	f := figuresAt(p.View, s.writes.Summary, s.tracker.At(p.View), s.failed)
	for _, w := range s.writes.Slowest {
		f.slowest = append(f.slowest, w.Brief)
	}
	return survey{figures: f}, nil
}
