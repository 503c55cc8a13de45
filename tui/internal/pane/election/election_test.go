package election_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/voters"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/election"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

// TestEveryReasonCanBeRead: the cursor reaches each voter, and then all of its reason is on the screen. A wider pane never shows
// fewer of them.
func TestEveryReasonCanBeRead(t *testing.T) {
	for seed := range 20 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.QuickIf(t, seed < 4)
			tier.SlowAfterFirst(t)
			t.Parallel()
			run := scenariotest.Elections(t, uint64(seed))
			seen := map[string]bool{}
			for events := 0; events < run.Events() && !t.Failed(); {
				events = run.EndOfInstant(events)
				v := run.At(events)
				e := v.Newest(catalog.Election, "")
				if !e.Known() {
					continue
				}
				if key := causesOf(voters.Of(v, e)); !seen[key] {
					seen[key] = true
					checkSizes(t, v, e)
				}
			}
		})
	}
}

// causesOf is equal for tables with the same kinds of reasons.
func causesOf(table voters.Table) string {
	var all []string
	for _, r := range table.Rows {
		all = append(all, fmt.Sprint(r.Reason.Cause, r.Late))
	}
	slices.Sort(all)
	return strings.Join(slices.Compact(all), ",")
}

func checkSizes(t *testing.T, v replay.View, e replay.MachineView) {
	table := voters.Of(v, e)
	for _, h := range []int{4, 9, 30} { // what windows of 24 to 60 rows leave
		before := 0
		for _, w := range []int{80, 81, 100, 120, 200} {
			s := &pane.Scene{View: v, Last: v, Subject: e.ID(), Selected: e.ID(), Alias: pane.NewAliases(v.Roster())}
			p := election.New(&pane.EmptyView{})
			p.Offer(true)

			first, shown := words(p, s, w, h), 0
			for _, r := range table.Rows {
				if strings.Contains(first, r.Node+" "+textOf(v, table, r)) {
					shown++
				}
				if got, want := words(p, s, w, h), "›"+r.Node+" "+textOf(v, table, r); !strings.Contains(got, want) {
					t.Errorf("%dx%d lacks %q: %s", w, h, want, got)
				}
				s.Choose(p.Do(pane.Down, s).(pane.Select))
			}

			if shown < before {
				t.Errorf("%dx%d shows %d voters, and a narrower pane shows %d", w, h, shown, before)
			}
			before = shown
		}
	}
}

func textOf(v replay.View, table voters.Table, r voters.Row) string {
	sign, _ := pane.AnswerSign(r.Answer)
	return fmt.Sprintf("%s %c %s %s", r.LogEnd(), sign, r.Said(), table.Because(v, r))
}

// words draws the pane, and returns its words in one line.
func words(p *election.Pane, s *pane.Scene, w, h int) string {
	g := grid.New(w, h)
	p.Draw(g.All(), s, true)
	return strings.Join(strings.Fields(g.Plain()), " ")
}
