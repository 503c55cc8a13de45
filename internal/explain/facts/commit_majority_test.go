package facts_test

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// troubles keep one follower, @, from answering soon. The others are a majority.
var troubles = []string{
	"delay disk @ by=50ms; advance 200ms",
	"delay append-rpc n1>@ by=40ms; advance 200ms",
	"cut @; advance 100ms",
	"crash @; advance 100ms",
	"cut @; advance 300ms; heal",
	"crash @; advance 700ms; restart @; advance 20ms",
	"hold append @; advance 300ms; release all",
}

func TestAWriteNeverWaitsForASpareFollower(t *testing.T) {
	for seed := range 6 * len(troubles) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.QuickIf(t, seed < len(troubles))
			tier.SlowIf(t, seed > 0)
			tier.SlowAfterFirst(t)

			voters := 3 + (seed+seed/len(troubles))%7
			nonvoters := min(seed%2, 9-voters)
			spare := fmt.Sprint("n", 2+seed%(voters+nonvoters-1))
			text := fmt.Sprintf("cluster leader=n1 seed=%d nodes=%d nonvoters=%d MaxAppendEntries=8\n", seed, voters+nonvoters, nonvoters) +
				"run until leader; advance 200ms; client rate=200 set=100; advance 50ms\n" +
				strings.ReplaceAll(troubles[seed%len(troubles)], "@", spare) + "; write n1 set v 1 wait; advance 100ms"
			t.Log(text)

			end := scenariotest.Lines(t, text).View()
			checked := 0
			for _, write := range facts.BornSince(end.ByKind(catalog.Exec), end.Now()-130e6) {
				if isSpare(end, write, spare) {
					checked++
					neverWaitsFor(t, end, write, spare)
				}
			}
			if checked == 0 {
				t.Error("no write was checked")
			}
		})
	}
}

// isSpare reports whether a write was answered long before a node stored it. In a close race, nobody can name the winner.
func isSpare(end replay.View, write *replay.Machine, node string) bool {
	o := end.Outcome(write)
	stored := facts.AccountOf(end, o.Entry).On(node).Stored
	answered := end.Of(write).Since()
	return o.Told == catalog.ToldOK && answered+10e6 < end.Now() && (!stored.Reached || stored.At > answered+10e6)
}

func neverWaitsFor(t *testing.T, end replay.View, write *replay.Machine, node string) {
	t.Helper()
	run := end.Timeline()
	for n := run.EndOfInstant(write.BornEvent()); run.At(n).Of(write).Open(); n = run.EndOfInstant(n) {
		v := run.At(n)
		for _, said := range []string{narrate.HeadlineOf(v, write).Text, narrate.Waiting(v, write), latency.Pending(v, write).Cause.Node} {
			if isAlternative := strings.Contains(said, " or ") || strings.Contains(said, "on its way"); strings.Contains(said, node) && !isAlternative {
				t.Fatalf("%s after event %d: %s", write.Name(), n, said)
			}
		}
	}
}
