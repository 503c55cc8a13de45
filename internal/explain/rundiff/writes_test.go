//go:build slow

package rundiff

import (
	"fmt"
	"regexp"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// The run has lost, refused, retrying and abandoned writes.
func TestAllCountersAgree(t *testing.T) {
	tier.Slow(t)
	v := scenariotest.Lines(t, `cluster leader=n1
run until leader; client rate=8 set=1; client rate=4 set=1 retry=on; advance 500ms
cut n1; advance 3500ms; heal; advance 500ms
hold fsm leader; advance 1500ms; stop leader; advance 100ms; clear 1; advance 600ms`).View()

	type counts struct{ ok, failed, never int }
	var want counts
	for _, exec := range v.ByKind(catalog.Exec) {
		switch o := v.Outcome(exec); {
		case o.Told == catalog.ToldOK:
			want.ok++
		case o.Never:
			want.never++
		case o.Told != "" && v.Of(exec).Number(catalog.AttrRetry) == 0:
			want.failed++
		}
	}

	var s health.Survey
	if err := s.Add(t.Context(), window.OnlyPart(v)); err != nil {
		t.Fatal(err)
	}
	table := periods.Join(s.Table(health.PeriodsMax).Periods...)
	live := new(health.TrafficWindow).At(v)
	figures := health.FiguresOf(v, &s)
	a, b := v.Clients()[0], v.Clients()[1]
	for name, got := range map[string]counts{
		"summary": {s.Writes.OK, s.Writes.Errors(), s.Writes.Never},
		"table":   {table.OK, table.Failed, table.Never},
		"live":    {periods.Join(live.Parts...).OK, live.Failed, live.Never},
		"figures": {figures.OK, figures.Failed, figures.Unanswered - s.Overdue},
		"clients": {a.OK + b.OK, a.Errors + b.Errors, a.Never + b.Never},
	} {
		if got != want {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
	}

	pattern := fmt.Sprintf(`^%d ok, %d failed \(.*\d lost\), %d never answered.*, %d pending, %d retried attempts$`,
		want.ok, want.failed, want.never, s.Writes.Pending, table.Retried)
	if got := Writes(v, 0); !regexp.MustCompile(pattern).MatchString(got) {
		t.Errorf("diff: got %q, want %s", got, pattern)
	}
}

func TestAWriteHasOneRow(t *testing.T) {
	tier.Slow(t)
	const sent = "cluster leader=n2 seed=25\nrun until leader; run until logs equal and idle; write leader add n 1 retry; run until last n1 >= 3; "
	healthy := run(t, sent+"advance 1s")
	for commands, want := range map[string]string{
		"crash n2; advance 8s":    `^ok after [\d.]+ s, applied twice, \d+ attempts\nreturned 2$`,
		"crash n2; advance 500ms": `^no response yet, undecided, \d attempts$`,
	} {
		rows := of(healthy, run(t, sent+commands)).JSON().Calls.Differences
		if len(rows) != 1 {
			t.Fatalf("%s: got %d rows", commands, len(rows))
		}
		if got := answer(rows[0].B, rows[0].A); !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("%s: got %q, want %s", commands, got, want)
		}
	}
}
