package health

import (
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/outcome"
	"raftscope/sm"
)

// TableJSON is a table as JSON. Fields never change their meaning, but there can be new ones.
type TableJSON struct {
	Rows   []RowJSON       `json:"rows"`
	Better []AdvantageJSON `json:"better"`
}

// RowJSON is a row.
type RowJSON struct {
	Name      string                `json:"name"`
	Figures   map[string]SpreadJSON `json:"figures"` // without those that no finished run has
	Stopped   int                   `json:"stopped"`
	Broke     int                   `json:"broke"`
	Missed    int                   `json:"missed"`
	Undecided int                   `json:"undecided,omitempty"`
	Causes    []CommonCause         `json:"causes"`
	Worst     *uint64               `json:"worst_seed,omitempty"`
	Open      string                `json:"open,omitempty"`
	Runs      []RunJSON             `json:"runs"`
}

// SpreadJSON is a figure over the runs of a row. A latency is null if no write succeeded.
type SpreadJSON struct {
	Median *float64 `json:"median"`
	Min    *float64 `json:"min"`
	Max    *float64 `json:"max"`
}

// RunJSON is one run.
type RunJSON struct {
	RunResult
	Outcome outcome.OutcomeJSON `json:"outcome"`
	OK      int                 `json:"ok"`
	Figures map[string]*float64 `json:"figures"`
	Average sm.Time             `json:"average"`
	Parts   []latency.PartJSON  `json:"parts"`
	Rough   bool                `json:"rough,omitempty"`
	Cause   MainCause           `json:"cause"`
}

// AdvantageJSON says that all runs of some rows are better than all runs of some others. Rows count from 1.
type AdvantageJSON struct {
	Rows []int    `json:"rows"`
	Than []int    `json:"than"`
	In   []string `json:"in"`
}

// JSON returns all figures of a table, also those that its text leaves out.
func (t FiguresTable) JSON() TableJSON {
	j := TableJSON{Rows: []RowJSON{}, Better: []AdvantageJSON{}}
	for _, row := range t {
		j.Rows = append(j.Rows, row.json())
	}
	for _, a := range t.advantages() {
		better := AdvantageJSON{Rows: fromOne(a.better), Than: fromOne(a.worse)}
		for _, f := range a.in {
			better.In = append(better.In, f.key)
		}
		j.Better = append(j.Better, better)
	}
	return j
}

func (r FiguresRow) json() RowJSON {
	j := RowJSON{
		Name: r.Name, Figures: map[string]SpreadJSON{}, Causes: append([]CommonCause{}, r.causes()...), Open: r.Open, Runs: []RunJSON{},
		Stopped: len(r.where(stopped).Runs), Broke: len(r.where(broke).Runs), Missed: len(r.where(missed).Runs),
		Undecided: len(r.where(undecided).Runs),
	}
	for _, f := range columns {
		if s := f.over(r.Runs); s.runs > 0 {
			j.Figures[f.key] = SpreadJSON{orNull(s.median), orNull(s.low), orNull(s.high)}
		}
	}
	if worst, ok := r.Worst(); ok && r.Open != "" {
		j.Worst = &worst.Seed
	}
	for _, run := range r.Runs {
		j.Runs = append(j.Runs, run.json())
	}
	return j
}

func (r RunFigures) json() RunJSON {
	j := RunJSON{RunResult: r.RunResult, Outcome: r.Outcome, OK: r.OK, Figures: map[string]*float64{}, Average: r.Average, Rough: r.Rough, Cause: r.Cause}
	j.Parts = latency.ToJSON(latency.Summary{Parts: r.Parts}, nil).Parts
	for _, f := range columns {
		if value, known := f.of(r); known && finished(r) {
			j.Figures[f.key] = orNull(value)
		}
	}
	return j
}

func orNull(value float64) *float64 {
	if value == never {
		return nil
	}
	return &value
}

func fromOne(positions []int) (numbers []int) {
	for _, i := range positions {
		numbers = append(numbers, i+1)
	}
	return numbers
}
