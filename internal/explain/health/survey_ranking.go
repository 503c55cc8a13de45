package health

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/sm"
)

// The kinds of findings that are no incidents.
const (
	Violation Kind = "violation"
	Bug       Kind = "bug" // which known bug explains a violation, if any
	WrongData Kind = "wrong-data"
	Stuck     Kind = "stuck"
	Undecided Kind = "undecided" // see State.Undecided
	Overdue   Kind = "overdue"
)

// worstFirst is the order of every summary.
var worstFirst = []Kind{
	// What is still wrong.
	Violation, Bug, WrongData, Stuck, Undecided, Overdue,
	// What has hurt clients. All that made writes wait ranks as a Stall.
	Flapping, AppliedTwice, StaleReads, Deadlock, LostWrites,
	Stall, FailedWrites, Unanswered, Retries,
	// What else has happened.
	Down, TwoLeaders, FailedRequests, Failover, FullBatch, SlowWrites,
	Lag, FailedSnapshots, Requests, Installs, Removals,
}

// rankOf returns the place of a kind in every summary. The worst has the lowest.
func rankOf(kind Kind) int { return slices.Index(worstFirst, kind) }

// Finding is one thing that a summary can say.
type Finding struct {
	Kind         Kind
	latency.Span        // of an incident, or of slow writes
	Line         string // as a transcript has it; safe to print
	Text         string // the same in whole sentences
	Quiet        bool   // a text leaves it out, mostly because another finding says the same

	// What is behind it. Each is zero for other kinds.
	Incident Incident
	Stuck    stuck.Item
	Blame    latency.Blame // of slow writes, or of a stall

	sequel  string // see Text
	isPhase bool   // it says how long writes took
	rank    int
	harm    float64 // how long all writes together would have waited for it, at a steady rate
}

// IsWrong reports whether a finding is about the State, and not about some time of the run.
func (f Finding) IsWrong() bool { return f.rank <= rankOf(Overdue) }

// Matters reports whether a finding comes before the usual figures.
func (f Finding) Matters() bool { return f.rank <= rankOf(Stall) }

// delays notes that the writes during a finding typically had to wait for some time.
func (f *Finding) delays(wait sm.Time) {
	f.rank, f.harm = min(f.rank, rankOf(Stall)), float64(max(f.To-f.From, wait))*float64(wait)
}

func byRank(a, b Finding) int {
	return cmp.Or(a.rank-b.rank, cmp.Compare(b.harm, a.harm), cmp.Compare(a.Incident.From, b.Incident.From))
}

// Cause returns the worst finding that is stuck, or that made writes wait or fail. It is zero if there is none.
func (s *Survey) Cause() (cause Finding) {
	failed := s.Writes.Failed + s.Writes.Unknown
	for _, f := range s.Findings {
		switch {
		case f.Quiet:
		case f.Kind == SlowWrites && failed > s.Writes.OK: // it is about the few that succeeded
		case f.Kind == Stall:
			return s.behind(f)
		case f.Kind == Overdue: // it does not say why, and a later one may
			cause = f
		case f.Kind == Stuck, f.harm > 0, f.Kind == FailedWrites && failed > 0:
			return f
		}
	}
	return cause
}

// behind returns the time without a leader that has caused a stall, or else the stall.
func (s *Survey) behind(stall Finding) Finding {
	change := stall.Incident.Change
	for _, f := range s.Findings.Of(Failover) {
		if f.harm > 0 && f.Incident.Change.Old == change.Old && f.Incident.Change.To == change.To {
			return f
		}
	}
	return stall
}

// Findings has the worst first.
type Findings []Finding

// Where returns the findings that pass a test.
func (all Findings) Where(keep func(Finding) bool) Findings { return where(all, keep) }

// Of returns the findings of some kinds.
func (all Findings) Of(kinds ...Kind) Findings {
	return all.Where(func(f Finding) bool { return slices.Contains(kinds, f.Kind) })
}
