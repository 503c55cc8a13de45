package periods

import (
	"raftscope/internal/explain/latency"
	"raftscope/sm"
)

// TableJSON is a table as JSON. Fields never change their meaning, but there can be new ones.
type TableJSON struct {
	Periods []PeriodJSON `json:"periods"`
	Events  []EventJSON  `json:"events,omitempty"`
}

// PeriodJSON is a Period.
type PeriodJSON struct {
	latency.TimeSpan
	OK          int                `json:"ok"`
	Failed      int                `json:"failed"`
	LostLater   int                `json:"lost_later,omitempty"`
	Retried     int                `json:"retried,omitempty"`
	Twice       int                `json:"applied_twice,omitempty"`
	Errors      []ErrorCount       `json:"errors,omitempty"`
	Reads       int                `json:"reads,omitempty"`
	FailedReads int                `json:"failed_reads,omitempty"`
	Median      sm.Time            `json:"median,omitempty"`
	P99         sm.Time            `json:"p99,omitempty"`
	InFlight    float64            `json:"in_flight"`
	Waits       []latency.WaitJSON `json:"waits,omitempty"`
	Leaderless  sm.Time            `json:"leaderless,omitempty"`
	Behind      []FollowerLag      `json:"behind,omitempty"`
}

// EventJSON is an Event.
type EventJSON struct {
	At   sm.Time   `json:"at"`
	Kind EventKind `json:"kind"`
	Node string    `json:"node,omitempty"`
	Text string    `json:"text"`
}

// JSON returns all periods, also the idle ones, and all events.
func (t *Table) JSON() TableJSON {
	j := TableJSON{Periods: []PeriodJSON{}}
	for i := range t.Periods {
		p := &t.Periods[i]
		row := PeriodJSON{
			TimeSpan: p.TimeSpan, OK: p.OK, Failed: p.Failed, Retried: p.Retried, Twice: p.Twice, Errors: p.Errors,
			LostLater: p.LostLater, Reads: p.Reads, FailedReads: p.FailedReads,
			Median: p.Median(), P99: p.P99(), InFlight: p.InFlight(), Leaderless: p.Leaderless, Behind: p.Behind,
		}
		if t.HasCauses {
			row.Waits = latency.WaitsJSON(p.Waits)
		}
		j.Periods = append(j.Periods, row)
	}
	j.Events = EventsJSON(t.Events)
	return j
}

// EventsJSON returns events as JSON.
func EventsJSON(events []Event) (all []EventJSON) {
	for _, e := range events {
		all = append(all, EventJSON{e.At, e.Kind, e.Node, e.String()})
	}
	return all
}
