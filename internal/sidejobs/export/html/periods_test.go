package html

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/window"
)

const heldDisk = "cluster leader=n1\nrun until leader; client rate=10 set=1; advance 1s; delay fsm n3 by=1ms; hold append n1; advance 1s; clear all; advance 1s"

var tableRow = regexp.MustCompile(`(?s)<tr[ >].*?</tr>`)

// rowsOf returns the text of each row in a page's table of periods.
func rowsOf(page string) (rows []string) {
	_, table, _ := strings.Cut(page, `<table class="periods">`)
	table, _, _ = strings.Cut(table, "</table>")
	for _, row := range tableRow.FindAllString(table, -1) {
		rows = append(rows, text(row))
	}
	return rows
}

func TestTableIsThatOfTheSurvey(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, heldDisk)
	var survey health.Survey
	if err := survey.Add(t.Context(), window.OnlyPart(run.View())); err != nil {
		t.Fatal(err)
	}
	table, between := survey.Fitted(tableLines)
	var want []string
	for line := range strings.Lines(table.Text(between)) {
		want = append(want, strings.Join(strings.Fields(line), " "))
	}

	p, page := written(t, run, Budget/10)
	if got := rowsOf(page); len(got) < 5 || !slices.Equal(got, want) {
		t.Errorf("got the rows\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	if got, want := p.content.Headline, survey.Outcome.Headline(); got != want {
		t.Errorf("the headline is %q, want %q", got, want)
	}

	lanes := p.content.Overview.Lanes
	slow := lanes[len(lanes)-1].Spans[0]
	if slow.Class != "slow" || !strings.HasPrefix(slow.Text, "n1's disk") || slow.X <= 0 || slow.X+slow.Width >= 100 {
		t.Errorf("the overview marks %+v", slow)
	}
}

// A fault from before the part is no event of its table, but the page still says what its rule is.
func TestTableOfAPart(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, heldDisk)
	const from, to = 2_600_000_000, 3_200_000_000
	src := Source{From: run.AtTime(from - 1).Events(), Since: from, Cut: true}
	p, err := New(t.Context(), run.AtTime(to).Later(to), src)
	if err != nil {
		t.Fatal(err)
	}

	rows := p.content.Periods.Rows
	if len(rows) != 1 || rows[0].When != "2.600–3.200" || rows[0].Class != "slow" {
		t.Errorf("got the rows %+v", rows)
	}
	if want := (namedValue{"rule 2:", "hold append n1"}); !slices.Contains(p.content.Rules, want) {
		t.Errorf("the rules %q lack %q", p.content.Rules, want)
	}
}

func TestHeadlineHasLostWritesOnce(t *testing.T) {
	tier.Slow(t)
	const lost = "3 calls of set b 1 were acknowledged and then lost."
	run := scenariotest.Lines(t, "cluster leader=n1\nrun until leader; write n1 set a 1 wait; snapshot n1 wait; write n1 set b 1 x3 wait; restore from=n1 wait")
	p, _ := written(t, run, Budget/10)
	all := p.content.Headline + strings.Join(p.content.Subheads, " ")
	if p.content.Headline != lost || !strings.Contains(all, "restore from=n1") || strings.Count(all, "acknowledged") != 1 {
		t.Errorf("the headline is %q", all)
	}
	if f := p.content.Findings[0]; f.Title != lost || len(f.Links) != 3 {
		t.Errorf("the first finding is %q, with %d links", f.Title, len(f.Links))
	}
}

// However often a rule hits, it is one change. A table that is too long still has all faults, and the overview links to them.
func TestPageHasEachChangeOnce(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, "cluster leader=n1\nrun until leader; client rate=10 set=1; delay fsm n2 by=100us; "+
		strings.Repeat("cut n3 for=50ms; advance 100ms; ", tableLines)+"crash n3; forge n3 empty")
	p, _ := written(t, run, Budget/10)

	var changes string
	for _, row := range p.content.AllPeriods.Rows {
		changes += row.Events
	}
	for text, want := range map[string]int{"delay fsm": 1, "◆ cut": tableLines, "forge n3 empty": 1} {
		if got := strings.Count(changes, text); got != want {
			t.Errorf("the whole table has %q %d times, want %d", text, got, want)
		}
	}
	if o := p.content.Overview; len(p.content.Periods.Rows) > tableLines || !o.Has("fault") || !o.Has("bad") {
		t.Errorf("the short table has %d rows, and the overview is %+v", len(p.content.Periods.Rows), o)
	}
}
