package outcome_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/outcome"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
)

func TestEachLagKeepsItsTimeAndCause(t *testing.T) {
	type lag struct {
		nodes, faults string
		from, to      sm.Time // limits of its span, in ms
	}
	for name, c := range map[string]struct {
		options, commands string
		want              []lag
	}{
		"a new node, and then a freeze": {"", "advance 1800ms; add voter n4; advance 500ms; freeze n3 for=4s; advance 6s",
			[]lag{{"n3", "freeze n3 for=4s", 3900, 8100}, {"n4", "", 3300, 3600}}},
		"one node twice": {"", "freeze n3 for=2s; advance 5s; freeze n3 for=1500ms; advance 3s",
			[]lag{{"n3", "freeze n3 for=2s", 1600, 3800}, {"n3", "freeze n3 for=1.5s", 6600, 8300}}},
		"two nodes at once": {"nodes=5", "crash n4 n5 for=1s; advance 4s", []lag{{"n4 n5", "crash n4, crash n5", 1600, 4500}}},
	} {
		t.Run(name, func(t *testing.T) {
			tier.Slow(t)
			items := outcomeOf(t, runOf(t, c.options, "client rate=60 set=1; "+c.commands).View()).Items
			if len(items) != len(c.want) {
				t.Fatalf("got %d items, want %v: %v", len(items), c.want, items)
			}
			for i, x := range items {
				var nodes []string
				for _, behind := range x.Period.Lagging() {
					nodes = append(nodes, behind.Node)
				}
				slices.Sort(nodes)

				got, want := lag{strings.Join(nodes, " "), strings.Join(faultsOf(x), ", "), x.From / 1e6, x.To / 1e6}, c.want[i]
				if x.Kind != outcome.Lag || got.nodes != want.nodes || got.faults != want.faults || got.from < want.from || got.to > want.to {
					t.Errorf("got %v, want %v: %s", got, want, x.Text())
				}
			}
		})
	}
}

func TestRepairedApplyIsNoCause(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Breaking(t, `cluster leader=n1 fsm=disk
run until leader; write n1 add a 1 wait; advance 200ms
fail fsm n3 count=1; write n1 set x 1 wait; advance 200ms
crash n3 for=200ms; advance 1s`)

	const want = "n3's data has diverged, because a restart made n3 apply entries twice, from entry 3 (add a 1) on."
	if got := fmt.Sprint(outcomeOf(t, run.View()).Texts()); !strings.Contains(got, want) || strings.Contains(got, "fail") {
		t.Errorf("got %s, want %q, and no failed apply", got, want)
	}
}

func TestShortLagNamesItsDelay(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, "cluster nodes=6 voters=5 nonvoters=1 disk-mode=pipelined leader=n1 seed=718\n"+
		"run until leader; run until logs equal and idle; client rate=25 set=1; advance 1s\n"+
		"delay disk n6 by=300ms for=4s; delay append n2 by=250ms for=4s; advance 1s; transfer n2; advance 5500ms")
	const want = `entries behind, after "delay disk n6 by=300ms for=4s".`
	if got := strings.Join(outcomeOf(t, run.View()).Texts(), "\n"); !strings.Contains(got, want) {
		t.Errorf("%q is missing in:\n%s", want, got)
	}
}
