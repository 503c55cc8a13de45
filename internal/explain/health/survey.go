package health

import (
	"context"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/explain/testfail"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Survey sums up a run. The zero value is ready, and leaves out what is costly.
type Survey struct {
	latency.SurveyOptions
	WantsBugs bool

	OldViolations int // how many of the run's first violations it leaves out, with their bugs

	OmitsOutages bool // the outcome only quotes the commands behind a violation, because its reader is told the cause elsewhere

	// KnownHistory is the verdict on the run's history, if the caller checks that anyway. It must be set before the last part.
	KnownHistory *history.CheckVerdict

	// These are complete after the last part, and so is Table.
	Outcome outcome.Outcome
	MomentState
	Findings Findings
	Writes   latency.Summary
	Slowest  []latency.ListedWrite

	// Programs read these from JSON.
	Incidents     Incidents
	LeaderChanges []LeaderChange
	Downtimes     []Downtime

	tracker  IncidentTracker
	clients  BackgroundClients
	writes   latency.Survey
	calls    outcome.CallTracker
	violated violationPlace
	log      periods.EventLog
	sheet    periods.SliceSums
	span     latency.TimeSpan // of the table
	end      sm.Time          // of the last part

	isBegun   bool
	isExcerpt bool // the user has chosen a span of the run
	hasReads  bool
}

// Fork returns a copy that continues on its own. Call it between two parts.
func (s Survey) Fork() Survey {
	s.writes, s.tracker, s.log = s.writes.Fork(), s.tracker.Clone(), s.log.Fork()
	s.clients.all = slices.Clone(s.clients.all)
	s.sheet = s.sheet.Fork()
	return s
}

// Add adds the next part. It fails like latency.Survey.Add.
func (s *Survey) Add(ctx context.Context, p window.Part) error {
	if err := s.add(ctx, p); err != nil || !p.Last {
		return err
	}
	return s.addFailure(ctx, p)
}

func (s *Survey) add(ctx context.Context, p window.Part) error {
	s.noteCoverage(p)
	s.tracker.Add(p)
	s.clients.ReadUpTo(p.View)
	s.log.Read(p)
	s.sheet.ReadOthers(ctx, p.View, p.From, &s.log)
	if err := ctx.Err(); err != nil {
		return err
	}

	s.locateViolation(p.View)
	memo := new(latency.PathCache) // it must not outlive the part
	addLoss := func(ok periods.CallSample) { s.sheet.AddLoss(ok, &s.log) }
	if err := s.calls.Add(ctx, p, s.log.Events, addLoss, memo); err != nil {
		return err
	}

	s.writes.SurveyOptions = s.SurveyOptions
	if err := s.writes.Add(ctx, p, s.sheet.Observer(&s.log), memo); err != nil {
		return err
	}
	if !p.Last {
		s.sheet.LimitMemory(&s.log)
		return nil
	}

	s.Writes, s.Slowest = s.writes.Summary, s.writes.Slowest
	s.endTable(p)
	s.sheet.Finish(&s.log)

	s.MomentState = StateAt(p.View)
	stuck.DateLags(ctx, p.View, s.Stuck)
	s.Overdue = max(s.Overdue, s.Writes.Overdue)
	s.abandoned = s.Writes.NeverAnswered()
	unchecked := s.checkHistory(ctx, p.View)
	if err := ctx.Err(); err != nil {
		return err
	}
	if s.WantsBugs {
		s.Bugs = knownbugs.ExplainRecording(p.View, s.History)
	}
	s.dropOldViolations()
	s.Findings = s.Wrong(p.View)
	s.Outcome = s.outcomeAt(p.View, memo)
	s.Outcome.Omit(unchecked)
	if err := s.Outcome.LocateWrites(ctx, p.View); err != nil {
		return err
	}

	s.Incidents = s.tracker.At(p.View)
	s.LeaderChanges, s.Downtimes = s.tracker.LeaderChanges(p.View), s.tracker.Downtimes(p.View)
	return nil
}

// newViolations returns those of all violations of a run that follow the OldViolations.
func (s *Survey) newViolations(all []rules.Violation) []rules.Violation {
	return all[min(s.OldViolations, len(all)):]
}

// dropOldViolations takes the OldViolations out of the State.
func (s *Survey) dropOldViolations() {
	all := s.Violations
	s.Violations = s.newViolations(all)

	old := all[:len(all)-len(s.Violations)]
	s.Bugs = slices.DeleteFunc(s.Bugs, func(d knownbugs.Diagnosis) bool {
		return slices.ContainsFunc(old, func(b rules.Violation) bool { return b.Rule == d.Violation.Rule && b.Seq == d.Violation.Seq })
	})
}

// endTable decides which time the table covers. It leaves out the idle times at the ends of the run, unless the user has chosen these ends.
// Under load, the time since the last request is not idle. Without it, an outage that lasts would seem to have ended.
func (s *Survey) endTable(p window.Part) {
	s.end = p.Now()
	s.span, _ = s.sheet.Active()
	if s.log.Since > 0 {
		s.span.From = s.log.Since
	}
	isChosenEnd := p.Cut && !p.AsThen // a chosen moment reads like a run that ends there
	if isChosenEnd || s.clients.Demand(p.View).Exists() {
		s.span.To = p.Now()
	}
	if !facts.MayLackAnswers(p.View) {
		s.sheet.Open = s.Writes.Pending
		s.sheet.OpenSince = openSince(latency.OpenCalls(p.View))
	}
}

// openSince returns when the oldest of some writes began, or 0 if there is none.
func openSince(open []*replay.Machine) (since sm.Time) {
	for i, first := range open {
		if i == 0 || first.Born() < since {
			since = first.Born()
		}
	}
	return since
}

// PeriodsMax is the largest number of periods that anybody wants to see.
const PeriodsMax = 200

// Table returns the run as at most some periods.
func (s *Survey) Table(rows int) periods.Table { return s.sheet.Table(&s.log, s.span, s.end, rows) }

// AllIncidents returns the Incidents, and those that restate periods of a table.
func (s *Survey) AllIncidents(t *periods.Table) Incidents {
	return slices.Concat(s.Incidents, incidentsIn(t, s.end))
}

// Detach lets go of the last part. It only keeps the table, the Outcome, the State and the Findings, without their machines.
func (s *Survey) Detach() {
	*s = Survey{Outcome: s.Outcome, MomentState: s.MomentState, Findings: s.Findings, log: s.log, sheet: s.sheet, span: s.span, end: s.end}
	for i := range s.Stuck {
		s.Stuck[i].Cause = stuck.Cause{}
	}
	for i := range s.Findings {
		s.Findings[i].Stuck.Cause = stuck.Cause{}
	}
}

// MomentState is what is wrong at a moment. Its cost does not grow with the run, so a live view can ask for it.
type MomentState struct {
	At         sm.Time // see stuck.End
	Violations []rules.Violation
	Diverged   []string // see knownbugs.Diverged
	Split      DataSplit
	Stuck      []stuck.Item
	Overdue    int // writes that have waited for longer than the cluster's latencies explain

	Undecided bool // events are lost, so Stuck and Overdue are empty whatever has happened

	// Only a Survey has these.
	History   history.CheckVerdict  // zero if it is not checked
	Bugs      []knownbugs.Diagnosis // of the violations and the history
	abandoned string                // see latency.Summary.NeverAnswered
}

// StateAt returns the state in a view.
func StateAt(v replay.View) MomentState {
	end := stuck.End(v)
	s := MomentState{At: end.Now(), Violations: v.BrokenRules(), Diverged: knownbugs.Diverged(v), Stuck: stuck.At(end)}
	if len(s.Diverged) == 0 {
		s.Split = splitAt(v, s.Violations)
	}
	if !v.Records().Raft { // a trace may have lost the line of an answer
		return s
	}
	if facts.MayLackAnswers(end) {
		s.Undecided = true
		return s
	}

	s.Stuck = stuck.WithLags(end, s.Stuck, periods.BehindIn)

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

// IsWrong reports whether something is known to be wrong. A view may only claim health if the state is not Undecided either.
func (s MomentState) IsWrong() bool {
	return len(s.Violations)+len(s.Diverged)+len(s.Stuck)+s.Overdue > 0 || s.abandoned != "" || !s.History.OK()
}

// addFailure surveys a failed test again, up to its failure. So neither its cleanup nor other tests get into that outcome.
func (s *Survey) addFailure(ctx context.Context, last window.Part) error {
	f, hasFailed := testfail.Of(last.View)
	if isChosenSpan := last.Cut || last.Since > 0; !hasFailed || isChosenSpan {
		return nil
	}

	run := window.RunOf(last.Timeline())
	from := 0
	if f.Since > 0 {
		before, err := run.AtTime(ctx, min(f.Since, f.At))
		if err != nil {
			return err
		}
		from = before.Events()
	}
	moment, err := run.AtTime(ctx, f.At)
	if err != nil {
		return err
	}

	then := Survey{WantsBugs: s.WantsBugs}
	err = window.ScanBetween(ctx, moment, from, moment.Events(), func(p window.Part) error { return then.add(ctx, p) })
	if err == nil {
		s.Outcome.SetFailure(f, then.Outcome)
	}
	return err
}

// FirstLeader returns the event of the run's first leader. A table only lists it if clients have waited for it.
func (s *Survey) FirstLeader() (_ periods.Event, ok bool) {
	for _, e := range s.log.Events {
		if e.Kind == periods.Leader {
			return e, true
		}
	}
	return periods.Event{}, false
}
