package outcome_test

import (
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
)

func TestOutcomeNamesPowerCuts(t *testing.T) {
	const lost = " was acknowledged and then lost, after "
	for name, parts := range map[string][]string{
		"repaired":    {"n2 lost power, and forgot entries 3–4.", "2 writes: all ok.", "n2 loses power, and forgets entries 3–4\nn2 starts"},
		"while down":  {"n2 crashes\nn2 loses power, and forgets entry 3\n"},
		"truncation":  {"n1 loses power, and forgets entry 3, the removal of its old entries 3–5 and term 3"},
		"flushed":     {"1 write: ok.", "n3 loses power\n"},
		"one node":    {"set x 1" + lost + `"disk n2 nosync", "cut n3 | n1 n2", the power cut of n2`, "only n1 has synced it"},
		"all nodes":   {"set x 1" + lost + `"nosync" on n1, n2 and n3 and the power cut of n2, n3 and the leader n1.`, "no node has synced it"},
		"three cuts":  {"set x 2" + lost + `"disk n2 nosync"`, "2 ok (1 lost later)"},
		"second try":  {"set x 2" + lost + `"disk n2 nosync"`, "the power cut of n2 and \"cut n1"},
		"panic":       {"log not found. Raft cannot prevent that: n1 lost power at"},
		"vote":        {"both elected leader of term 2", `"disk n2 nosync" and the power cut of n2`, "2 writes: 2 ok.", "forgets entries 2–3 and its vote in term 2"},
		"stale match": {"only n1 and n3 have it: n1 still counts a copy that is gone", `"disk n2 nosync" and the power cut of n2`},
		"snapshot":    {"set y 2" + lost + `"nosync" on n1, n2 and n3, the power cut of`, "forgets terms 2–3 and its vote in term 3"},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			run := scenariotest.Breaking(t, scenariotest.PowerCuts[name])
			for _, end := range []replay.View{run.View(), windowtest.Roll(t, run, 200, nil).Newest().View()} {
				o := outcomeOf(t, end)
				lines := append(o.Texts(), o.Totals())
				for _, e := range o.Events {
					lines = append(lines, e.String())
				}

				got := strings.Join(lines, "\n")
				for _, want := range parts {
					if !strings.Contains(got, want) {
						t.Errorf("with events from %d on, %q is missing in:\n%s", end.Timeline().FirstEvent(), want, got)
					}
				}
			}
		})
	}
}

func TestOutcomeNamesWhatAPlanHasBroken(t *testing.T) {
	for way, want := range map[string]string{"power": "the power cut of n2", "wipe": `"forge n2 empty"`} {
		t.Run(way, func(t *testing.T) {
			run := scenariotest.Breaking(t, "cluster leader=n1\nrun until leader\ntruncate acknowledged="+way)
			first := outcomeOf(t, run.View()).Texts()[0]
			if !strings.Contains(first, "was acknowledged and then lost") || !strings.Contains(first, want) {
				t.Errorf("the loss by %s is missing in: %s", want, first)
			}
		})
	}
}
