package health

import (
	"context"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Survey sums up a run. The zero value is ready, and leaves out all that is costly.
type Survey struct {
	latency.Wants
	WantsBugs   bool
	WantsCensus bool // it needs Figures, and the run in one part

	// These are complete after the last part. They keep that part in memory.
	State
	Writes    latency.Summary
	Slowest   []latency.Listed
	Incidents Incidents // without those of the Census
	Census    Census
	Bugs      []knownbugs.Diagnosis // of the violations
	Findings  Findings

	HadLeader     bool
	LeaderChanges []LeaderChange
	Downtimes     []Downtime

	tracker Tracker
	writes  latency.Survey
}

// Fork returns a copy that continues on its own. Call it between two parts.
func (s Survey) Fork() Survey {
	s.writes, s.tracker = s.writes.Fork(), s.tracker.Clone()
	return s
}

// Add adds the next part. It fails like latency.Survey.Add.
func (s *Survey) Add(ctx context.Context, p window.Part) error {
	s.tracker.Add(p)
	s.writes.Wants = s.Wants
	if err := s.writes.Add(ctx, p); err != nil || !p.Last {
		return err
	}
	s.State, s.Writes, s.Slowest = StateAt(p.View), s.writes.Summary, s.writes.Slowest
	s.Overdue = max(s.Overdue, s.Writes.Load.Overdue)
	s.abandoned = s.Writes.Never
	s.Incidents = append(s.tracker.At(p.View), fullBatches(s.Writes.Phases)...)
	s.HadLeader = len(s.tracker.Tenures(p.View)) > 0
	s.LeaderChanges, s.Downtimes = s.tracker.LeaderChanges(p.View), s.tracker.Downtimes(p.View)
	if s.WantsBugs {
		s.Bugs = knownbugs.ExplainRules(p.View)
	}
	if s.WantsCensus {
		s.Census = takeCensus(p, &s.Writes)
	}
	s.find(p.View)
	return nil
}

// Detach lets go of the last part. It only keeps the State, the Bugs and the Findings, without their machines.
func (s *Survey) Detach() {
	*s = Survey{State: s.State, Bugs: s.Bugs, Findings: s.Findings}
	for i := range s.Stuck {
		s.Stuck[i].Cause = stuck.Cause{}
	}
	for i := range s.Findings {
		f := &s.Findings[i]
		f.Incident.Change.Why.By = replay.MachineView{}
		f.Incident.Details, f.Stuck.Cause = Details{Change: f.Incident.Change}, stuck.Cause{} // Told needs the change
	}
}

// State is what is wrong at a moment. Its cost does not grow with the run, so a live view can ask for it.
type State struct {
	At         sm.Time // see stuck.End
	Violations []rules.Violation
	Diverged   []string // see knownbugs.Diverged
	Stuck      []stuck.Item
	Overdue    int // writes that have waited for longer than the cluster's latencies explain

	Undecided bool // events are lost, so Stuck and Overdue are empty whatever has happened

	abandoned int // see latency.Summary.Never; only a Survey with Figures counts them
}

// StateAt returns the state in a view.
func StateAt(v replay.View) State {
	end := stuck.End(v)
	s := State{At: end.Now(), Violations: v.BrokenRules(), Diverged: knownbugs.Diverged(v), Stuck: stuck.At(end)}
	if !facts.RecordsOf(v.Timeline()).Raft { // a trace may have lost the line of an answer
		return s
	}
	if facts.MayLackAnswers(end) {
		s.Undecided = true
		return s
	}

	due := end.Now() - end.Overdue()
	for _, write := range end.Unfinished(catalog.Exec) {
		if write.Born() <= due && v.Of(write.Machine).StateName() != catalog.Done {
			s.Overdue++
		}
	}
	if answeredAtLast := s.Overdue == 0 && end.Events() < v.Events(); answeredAtLast {
		s.Stuck = slices.DeleteFunc(s.Stuck, func(x stuck.Item) bool { return x.Kind == stuck.Writes })
	}
	return s
}

// AllClear reports whether a view may claim health, in words or with a check mark.
func (s State) AllClear() bool { return !s.IsWrong() && !s.Undecided }

// IsWrong reports whether something is known to be wrong. After lost events, neither this nor AllClear may hold.
func (s State) IsWrong() bool {
	return len(s.Violations)+len(s.Diverged)+len(s.Stuck)+s.Overdue+s.abandoned > 0
}

// fullBatches returns the slow phases in which MaxAppendEntries was the limit. A view that words all phases does not need them.
func fullBatches(phases latency.Phases) (all Incidents) {
	for _, p := range phases {
		if p.Blame.Limit.MaxAppendEntries > 0 {
			all = append(all, Incident{Kind: FullBatch, Span: p.Span, Details: Details{Blame: p.Blame}})
		}
	}
	return all
}
