package health

import (
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
)

// IncidentKind says what happened. The values are the words in JSON.
type IncidentKind string

// The kinds that an [IncidentTracker] finds, with what their Count counts.
const (
	Flapping   IncidentKind = "flapping"      // leaders that stepped down in quick succession
	Failover   IncidentKind = "leader-change" // one leadership ended; the span is the time without a leader
	TwoLeaders IncidentKind = "two-leaders"   // the longest time in which several nodes acted as leader
	Down       IncidentKind = "down"          // a node crashed or shut down
)

// The kinds that restate periods of the table.
const (
	Stall     IncidentKind = "stall"      // attempts that failed or still wait, while no write succeeded
	Retries   IncidentKind = "retries"    // attempts after which the client tried again
	Lag       IncidentKind = "lag"        // the most entries that a follower lacked
	FullBatch IncidentKind = "full-batch" // writes waited behind full requests
)

// Incident is something that went wrong in a run, for JSON.
type Incident struct {
	Kind IncidentKind `json:"kind"`
	latency.TimeSpan
	Open  bool   `json:"open,omitempty"` // it is not over
	Node  string `json:"node,omitempty"`
	Count int    `json:"count,omitempty"`

	IncidentDetails `json:"-"`
}

// IncidentDetails has what only some kinds have.
type IncidentDetails struct {
	Change   LeaderChange // Failover
	Downtime Downtime     // Down
	Restated string       // the sentences about its periods, for the kinds that have some
}

// Took returns how long an incident has lasted.
func (x Incident) Took() sm.Time { return x.To - x.From }

// Incidents has the incidents of each kind, the oldest first.
type Incidents []Incident

// Where returns the incidents that pass a test.
func (l Incidents) Where(keep func(Incident) bool) Incidents { return where(l, keep) }

// Of returns the incidents of some kinds.
func (l Incidents) Of(kinds ...IncidentKind) Incidents {
	return l.Where(func(x Incident) bool { return slices.Contains(kinds, x.Kind) })
}

// Last returns the newest incident of a kind, or the zero value.
func (l Incidents) Last(kind IncidentKind) Incident {
	for _, x := range slices.Backward(l) {
		if x.Kind == kind {
			return x
		}
	}
	return Incident{}
}

// where returns the items that pass a test, in a new slice.
func where[T any](all []T, keep func(T) bool) (kept []T) {
	for _, x := range all {
		if keep(x) {
			kept = append(kept, x)
		}
	}
	return kept
}

// Programs read these kinds of incidents from JSON. Each restates periods of the table, and no view has them besides it.

// incidentsIn returns the stalls, retries, lags and times with full batches of a table. end is the time of its view.
func incidentsIn(t *periods.Table, end sm.Time) (all Incidents) {
	add := func(kind IncidentKind, node string, p periods.Period, count int) {
		x := Incident{Kind: kind, TimeSpan: p.TimeSpan, Open: p.To == end, Node: node, Count: count,
			Restated: t.Sentence(&p)}
		if kind == Lag {
			x.Restated = p.LagSentence()
		}
		all = append(all, x)
	}

	for _, p := range t.Streaks(isStalled, nil) {
		if p.Took() >= periods.StallMin {
			add(Stall, "", p, p.Failed+p.Retried+p.Open)
		}
	}
	for _, p := range t.Streaks(func(p *periods.Period) bool { return p.Retried > 0 }, nil) {
		add(Retries, "", p, p.Retried)
	}
	for _, p := range t.Streaks((*periods.Period).Lags, nil) {
		if p.Took() >= periods.LagMin {
			add(Lag, p.Behind[0].Node, p, p.Behind[0].Entries)
		}
	}
	for _, p := range t.Streaks(hasFullBatches, nil) {
		add(FullBatch, "", p, 0)
	}
	return all
}

// isStalled reports whether clients tried to write, and next to no write succeeded.
func isStalled(p *periods.Period) bool {
	return (p.OK == 0 || p.IsStall()) && (p.Slow || p.Failed+p.Retried > 0)
}

func hasFullBatches(p *periods.Period) bool {
	return p.Slow && slices.ContainsFunc(p.Shares(), func(s periods.WaitShare) bool { return s.Resource == latency.OnBatches })
}
