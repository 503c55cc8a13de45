package health_test

import (
	"encoding/json"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/outcome"
	"raftscope/sm"
)

// row has a run for each p99, in ms. With 0, no write succeeds.
func row(name string, p99s ...sm.Time) health.FiguresRow {
	r := health.FiguresRow{Name: name}
	for i, p99 := range p99s {
		run := health.RunFigures{OK: 100, Loaded: 10e9, P50: 5e6, P99: p99 * 1e6, LeadersKnown: true, Cause: health.MainCause{Kind: "usual", Text: "All is well."}}
		if run.Seed = uint64(i + 1); p99 == 0 {
			run.OK, run.Failed = 0, 100
		}
		r.Runs = append(r.Runs, run)
	}
	return r
}

func with(r health.FiguresRow, change func(first *health.RunFigures)) health.FiguresRow {
	change(&r.Runs[0])
	return r
}

func TestTableText(t *testing.T) {
	slow := func() health.FiguresRow { return row("slow", 30, 40, 50) }
	stop := func(r *health.RunFigures) { r.Stopped = "line 2: timed out" }
	for name, c := range map[string]struct {
		table     health.FiguresTable
		want, not string // parts, separated by |
	}{
		"apart":       {health.FiguresTable{row("a", 10, 20, 29), slow()}, "Row 1 is better than row 2 in p99.|10.0..29.0|other metrics", "installs"},
		"touching":    {health.FiguresTable{row("a", 10, 20, 30), slow()}, "All ranges overlap", "better than"},
		"four rows":   {health.FiguresTable{slow(), row("a", 10, 11, 12), row("b", 13, 14, 15), row("c", 11, 14, 15)}, "Row 2 is better than rows 1 and 3 in p99.", ""},
		"few runs":    {health.FiguresTable{row("a", 10, 11), slow()}, "Row 1 cannot be compared|runs", "better than|overlap"},
		"single runs": {health.FiguresTable{row("a", 10), row("b", 1260)}, "10.0 ms|1.26 s", "Seed|..|better|Row"},
		"no success":  {health.FiguresTable{row("a", 0, 0, 10), slow()}, "10.0 ms..none|none: no write", "better than"},
		"few writes":  {health.FiguresTable{with(row("a", 10), func(r *health.RunFigures) { r.OK = 2 })}, "p99", "writes/s"},
		"stopped": {health.FiguresTable{with(row("a", 1, 10, 11, 12), stop), slow()},
			"3 of 4|10.0..12.0|Stopped early in 1 of 4 runs. Seed 1: line 2|Row 1 cannot count as better", "better than"},
		"broken":          {health.FiguresTable{with(row("a", 10, 11, 12), func(r *health.RunFigures) { r.Broke = "a rule" }), slow()}, "Broke an invariant in 1 of 3", "better than"},
		"stuck and quick": {health.FiguresTable{with(row("a", 10, 11, 12), func(r *health.RunFigures) { r.Cause.Stuck = true }), slow()}, "Row 1 cannot count as better", "better than"},
		"stuck once": {health.FiguresTable{with(slow(), func(r *health.RunFigures) {
			r.Installs, r.Cause = 7, health.MainCause{Stuck: true, Kind: "install", Text: "Again."}
			r.Outcome = outcome.OutcomeJSON{Text: "Again.", Items: []outcome.ItemJSON{{Kind: outcome.Stuck}}}
		})},
			"Stuck operations in 1 of 3 runs. Seed 1: Again.|installs|0..7", "All is well"},
		"all columns": {health.FiguresTable{with(slow(), func(r *health.RunFigures) {
			r.Failed, r.Unanswered, r.Installs, r.Behind, r.Leaderless, r.P50, r.OK = 1e6, 1e6, 1e6, 1e6, 1e9, 1e9, 1e6
		})}, "writes/s|behind|0..1,000,000", ""},
		"long names": {health.FiguresTable{row(strings.Repeat("inflight=2 ", 12)+"\x1b[2J", 1, 2, 3), slow()}, "\n2  slow\n", "\x1b"},
	} {
		text := c.table.Text(80)
		for part := range strings.SplitSeq(c.want, "|") {
			if !strings.Contains(text, part) {
				t.Errorf("%s: no %q in\n%s", name, part, text)
			}
		}
		for part := range strings.SplitSeq(c.not, "|") {
			if part != "" && strings.Contains(text, part) {
				t.Errorf("%s: %q in\n%s", name, part, text)
			}
		}
		for line := range strings.Lines(text) {
			if len(line) > 81 {
				t.Errorf("%s: too long: %s", name, line)
			}
		}
	}
}

func TestTableJSON(t *testing.T) {
	text, err := json.Marshal(health.FiguresTable{row("a", 10, 11, 12), row("b", 20, 0, 21), {Name: "no runs"}}.JSON())
	for _, want := range []string{`"p99":{"median":21000000,"min":20000000,"max":null}`, `"better":[{"rows":[1],"than":[2],"in":["p99"]}]`} {
		if err != nil || !strings.Contains(string(text), want) {
			t.Errorf("no %s in %s, %v", want, text, err)
		}
	}
}
