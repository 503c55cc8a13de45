package health

import (
	"cmp"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// RunFigures has the figures of one run. It has only values, so it outlives its timeline.
type RunFigures struct {
	OK         int // writes
	Failed     int // writes that got an error, even if they were applied anyway
	Unanswered int // writes that raft never answered, or that are overdue at the end

	// Loaded is for how long clients wanted to write.
	Loaded sm.Time

	// These are about the writes that succeeded. They are zero if none did.
	P50, P99, Average sm.Time
	Parts             []latency.WritePart // of an average write; they add up to Average
	Rough             bool                // see latency.Summary

	Leaderless   sm.Time // after the first election, or the whole run if nobody won that
	LeadersKnown bool    // the recording shows when each leadership began and ended

	Installs int // snapshots that followers have installed
	Behind   int // entries that the slowest running follower lacks at the end; 0 if none of them is overdue

	Outcome outcome.OutcomeJSON
	Cause   MainCause

	Violation string // the first one, even if the scenario expects it

	// From only sets Broke. The caller that ran the scenario knows the rest, and which violations it expects.
	RunResult
}

// RunResult says which run it was, and what went wrong with its scenario. Each text is one line, or empty.
type RunResult struct {
	Seed    uint64 `json:"seed"`
	Digest  string `json:"digest,omitempty"`
	Stopped string `json:"stopped,omitempty"` // why it ended early. Its figures then count for nothing
	Broke   string `json:"broke,omitempty"`   // the first rule that it broke unexpectedly
	Missed  string `json:"missed,omitempty"`  // the first expectation that failed

	Undecided string `json:"undecided,omitempty"` // why the check for linearizability gave up
}

// MainCause is what best explains the figures of a run.
type MainCause struct {
	Stuck bool   `json:"stuck,omitempty"` // it has not ended when the run does
	Kind  string `json:"kind"`            // a stuck.Kind, an outcome.ItemKind, Failover, or one of the kinds below
	Text  string `json:"text"`            // sentences that are safe to print
}

// The kinds of causes that are no incidents.
const (
	usualWrites = "usual"     // nothing stands out, so the text restates the busiest period
	noWrites    = "no-writes" // no write has finished
)

// Writes returns how many writes the figures count.
func (r RunFigures) Writes() int { return r.OK + r.Failed + r.Unanswered }

// Rate returns the successful writes per second. ok is false if there was no write.
func (r RunFigures) Rate() (perSecond float64, ok bool) {
	if r.Loaded <= 0 {
		return 0, false
	}
	return float64(r.OK) / time.Duration(r.Loaded).Seconds(), true
}

// hasLoad is false for a few writes. Their rate would only say when a scenario sends them.
func (r RunFigures) hasLoad() bool {
	const fewWrites = 10
	return r.Writes() >= fewWrites
}

// Passed reports whether the run reached its end, broke no rule and met its expectations.
func (o RunResult) Passed() bool { return o.Stopped == "" && o.Broke == "" && o.Missed == "" }

// byHarm orders runs from the best to the worst.
func byHarm(a, b RunFigures) int {
	return cmp.Or(
		byTruth(a.Broke != "", b.Broke != ""), byTruth(a.Stopped != "", b.Stopped != ""), byTruth(a.Cause.Stuck, b.Cause.Stuck),
		byTruth(a.Missed != "", b.Missed != ""), byTruth(a.Undecided != "", b.Undecided != ""),
		cmp.Compare(a.Failed+a.Unanswered, b.Failed+b.Unanswered),
		cmp.Compare(a.Leaderless, b.Leaderless), cmp.Compare(a.Behind, b.Behind), cmp.Compare(a.Installs, b.Installs), cmp.Compare(a.P99, b.P99))
}

// byTruth puts false before true.
func byTruth(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}

// standsOut reports whether something has happened that needs a cause.
func (c MainCause) standsOut() bool { return c.Kind != usualWrites && c.Kind != noWrites }

// FiguresOf selects the figures from a survey that has ended with a view.
func FiguresOf(v replay.View, all *Survey) RunFigures {
	s, table := &all.Writes, all.Table(PeriodsMax)
	total := all.sheet.Total()
	r := RunFigures{
		OK: total.OK, Failed: total.Failed, Unanswered: total.Never + all.Overdue,
		Loaded: table.TimeUnderLoad(),
		P50:    s.Median, P99: s.P99, Average: s.Took, Parts: s.Parts, Rough: s.Rough,
		Installs: v.Count(catalog.Install, catalog.Done), Behind: behind(stuck.End(v)),
		Outcome: all.Outcome.JSON(), Cause: causeOf(all),
	}
	if v.Records().UnseenClients { // their clients are not recorded, so a time without writes can be an outage
		r.Loaded = s.Covers.To - s.Covers.From
	}
	r.LeadersKnown = !v.Records().Gaps
	if r.LeadersKnown {
		r.Leaderless = all.log.LeaderlessUntil(all.At)
	}
	if len(all.Violations) > 0 {
		r.Violation = all.Violations[0].Rule + ": " + all.Violations[0].Sentence
		r.Broke = r.Violation
	}
	return r
}

func behind(v replay.View) (most int) {
	leader := v.NewestLeader()
	if leader == "" || !v.Records().Raft {
		return 0
	}
	for _, node := range v.Roster() {
		if v.Now()-facts.BehindSince(v, leader, node).Now() >= v.Overdue() {
			most = max(most, int(facts.LagOf(v, leader, node).Entries()))
		}
	}
	return most
}

// causeOf returns the item of the outcome that explains the figures of the writes, with its kind in JSON.
func causeOf(s *Survey) MainCause {
	if all := s.Findings.Of(Stuck); len(all) > 0 {
		return MainCause{Stuck: true, Kind: string(all[0].Stuck.Kind), Text: all[0].Text}
	}

	for _, kind := range [...]string{string(outcome.Lost), string(Failover), string(outcome.Stall), string(outcome.Slow), string(outcome.Failed)} {
		for _, x := range s.Outcome.Items {
			if s.causeKind(x) == kind {
				return MainCause{Kind: kind, Text: x.Text()}
			}
		}
	}

	switch {
	case s.Outcome.Counts.All() == 0:
		return MainCause{Kind: noWrites, Text: s.Outcome.Totals()}
	case s.Writes.Finished() == 0:
		return MainCause{Kind: noWrites, Text: "No write has finished."}
	}
	return MainCause{Kind: usualWrites, Text: cmp.Or(s.Outcome.Usual(), s.Outcome.Totals())}
}

// causeKind returns the word that Cause has for an item.
func (s *Survey) causeKind(x outcome.Item) string {
	isAboutAnswers := x.Kind == outcome.Stall || x.Kind == outcome.Failed || x.Kind == outcome.Slow
	end := max(x.To, x.From+1) // a refusal takes no time
	switch {
	case isAboutAnswers && s.log.Leaderless(latency.TimeSpan{From: x.From, To: end}) > (end-x.From)/2:
		return string(Failover)
	case isAboutAnswers && len(x.Writes) > 0 && end-x.From >= periods.StallMin:
		return string(outcome.Stall)
	}
	return string(x.Kind)
}
