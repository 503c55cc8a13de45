//go:build slow

package scenario

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/tier"
)

func TestExperimentsAreToldTruly(t *testing.T) {
	tier.Slow(t)
	needsRepeatableRuns(t)
	const (
		led      = "cluster leader=n1 PreVoteDisabled=true\nrun until leader ; advance 1s\n"
		campaign = " ; timeout n2 ; advance 30ms"
		forged   = "cluster start=off\nforge n1 terms=1,4,4 ; forge n2 n3 term=4 terms="
		repair   = "\nstart all ; timeout n1 ; advance 200ms"
	)
	for name, c := range map[string]struct{ lines, once, never string }{
		"a late refusal":       {led + "crash n1 ; advance 1050ms" + campaign, "silence, unlike in the Raft paper|votes under a leader", "log repair"},
		"an early refusal":     {led + "crash n1 ; advance 500ms" + campaign, ": n3 still follows n1", "paper"},
		"a healthy leader":     {led + "advance 2s" + campaign, ": n3 still follows n1", "paper"},
		"steps within a term":  {forged + "1,2,2" + repair, "entries of term 2 one at a time", "warning"},
		"a step for each term": {forged + "1,2,3" + repair, "2 of 3. That does not commit entry 3, because it is of the older term 4", "paper"},
		"against log matching": {
			forged + "1,2,4\nstart n1 ; start n2 ; advance 20ms",
			"warning: no real cluster has these logs|The forged logs of n1 and n2 break log matching at entry 3 (event", "raftscope bug",
		},
		"a term with two starts": {forged + "1,1,1,4" + repair, "Term 4 begins at entry 2 on n1, but at entry 4 on n2", "breaks log matching"},
		"forged again":           {forged + "1,2,4 ; forge n1 terms=1,2,4" + repair, "n1 leads in term 5", "log matching"},
		"a starting peer": {
			"cluster nodes=6 start=off\nforge n1 n2 n3 n4 n5 n6 terms=1" + repair, "n5 had not finished starting", "is down",
		},
		"two leaders": {
			"cluster nodes=5 voters=3 leader=n1\nrun until leader ; set x 0 wait ; advance 1s ; crash all\n" +
				"recover n3 peers=n3,n4,n5,n1,n2 ; cut n1 n2 | n3 n4 n5 ; start all ; advance 10s ; print nodes",
			"voter for n3, outside for n2  1: n3 n4 n5 n1 n2\n  n5", "leader, no entries",
		},
		"an entry that was never stored": {
			led + "corrupt raft n1 lastLogIndex=6 ; set x 1 ; advance 20ms ; crash n1 ; start n1 ; advance 20ms",
			"durable-log: n1 needs entry 3, which is missing", "had stored",
		},
	} {
		t.Run(name, func(t *testing.T) {
			out, _, err := runText(t, c.lines, Options{Explain: true})
			if err != nil || strings.Contains(out, c.never) {
				t.Fatalf("an error (%v), or %q in:\n%s", err, c.never, out)
			}
			for want := range strings.SplitSeq(c.once, "|") {
				if n := strings.Count(out, want); n != 1 {
					t.Errorf("%q is %d times in:\n%s", want, n, out)
				}
			}
		})
	}
}

func TestNoForecastOfEntriesThatTheLeaderLacks(t *testing.T) {
	tier.Slow(t)
	needsRepeatableRuns(t)
	for last, want := range map[int]bool{2: true, 6: false, 1e9: false} {
		const lines = "cluster leader=n1\nrun until leader ; advance 300ms ; corrupt raft n1 lastLogIndex=%d ; set x 1 ; advance 200ms"
		v, err := runExplained(t, fmt.Sprintf(lines, last))
		if err != nil {
			t.Fatal(err)
		}

		got := false
		for events := range v.Kept.Events() {
			for _, next := range narrate.Forecast(v.Kept.At(events), 5) {
				got = got || strings.HasPrefix(next.Text, "n1 sends entry 3") || strings.HasPrefix(next.Text, "n1 sends entries 3")
			}
		}
		if got != want {
			t.Errorf("lastLogIndex=%d: entry 3 is forecast: %t", last, got)
		}
	}
}
