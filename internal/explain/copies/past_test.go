package copies_test

import (
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A later fault changes neither the table's words for a setback, nor those for any message that was lost.
func TestLaterFaultKeepsThePast(t *testing.T) {
	const write = " ; write n1 set x 1 ; advance 20ms"
	for _, first := range []struct{ commands, words string }{
		{"drop append-rpc n1>n3", "not arrived: dropped"},
		{"cut n1 | n3", "not arrived: cut link"},
		{"fail append-rpc n1>n3", "not arrived: connection broke"},
		{"fail append n3", "I/O error"},
	} {
		for _, later := range []string{"crash n3", "stop n3", "freeze n3", "crash n3 ; advance 1s ; restart n3", "cut n1 > n3", "cut n3 > n1"} {
			if first.words == "I/O error" && strings.HasPrefix(later, "cut") { // the cut is then in the way, and the cell is about no message
				continue
			}

			t.Run(first.commands+" ; "+later, func(t *testing.T) {
				tier.SlowAfterFirst(t)
				script := "cluster leader=n1\nrun until leader ; advance 200ms\n" + first.commands + write + "\n"
				then := scenariotest.Lines(t, script).View()
				end := scenariotest.Lines(t, script+later+" ; advance 3s").View()
				then = end.Timeline().At(then.Events())

				want, _, _ := strings.Cut(storedWords(then, "n3"), " | ")
				want, _, _ = strings.Cut(want, ", ") // the tries
				if !strings.HasPrefix(want, first.words) {
					t.Fatalf("at first, it says %q, want %q", want, first.words)
				}
				for at := then.Now(); at <= end.Now(); at += sm.Time(50 * time.Millisecond) {
					now := facts.ViewAt(end, at)
					if got := storedWords(now, "n3"); !strings.HasPrefix(got, want) {
						t.Fatalf("at %v, it says %q, want %q", at, got, want)
					}
					checkLossesStay(t, facts.ViewAt(end, at-sm.Time(50*time.Millisecond)), now)
				}
			})
		}
	}
}

func checkLossesStay(t *testing.T, then, now replay.View) {
	t.Helper()
	for _, m := range then.ByKind(catalog.AppendRPC) {
		trip := facts.TripOf(then, then.Of(m))
		if !trip.IsLost() {
			continue
		}

		want, _ := latency.LossWords(then, trip)
		if got, _ := latency.LossWords(now, facts.TripOf(now, now.Of(m))); got != want {
			t.Fatalf("at %v, %s is %q, but it was %q", now.Now(), m.Name(), got, want)
		}
		if got, want := facts.CauseOfLoss(now, now.Of(m)), facts.CauseOfLoss(then, then.Of(m)); got != want {
			t.Fatalf("at %v, %s has cause %d, but it had %d", now.Now(), m.Name(), got, want)
		}
	}
}
