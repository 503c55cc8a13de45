//go:build slow

package window_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// restarts returns a scenario in which nodes go down and come back in all ways, some before they have read their logs.
func restarts(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 0))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	lines := []string{fmt.Sprintf("cluster seed=%d leader=n1 TrailingLogs=90", seed), "run until leader", "set a 1 x100 wait",
		"advance 200ms", "snapshot n2 wait", "load 200"}
	for range 4 {
		round := []string{
			pick("kill N", "stop N ; advance 50ms"),
			pick("", "", "start N ; kill N", "forge N term=2"),
			pick("start N", "start N", "restart N"),
			"advance 1ms ; advance 30ms",
		}
		lines = append(lines, strings.ReplaceAll(strings.Join(round, "\n"), "N", pick("n2", "n3")))
	}
	last := []string{"wipe n3", "forge n3 terms=1,1,1", "recover n3"}[seed%3]
	return strings.Join(append(lines, "kill n3", last, "start n3", "advance 10ms"), "\n")
}

// checkStarts compares each moment of each start with the log that the node then finds. It returns the number of moments.
func checkStarts(t *testing.T, run *replay.Timeline) (moments int) {
	logOf := func(v replay.View, node string) string {
		span, n := v.LogSpan(node), v.Node(node)
		return fmt.Sprintf("%d..%d, stored up to %d, last %d/%d", span.First, span.Last, span.Stored, n.LastTerm, n.Last)
	}
	began := map[string]int{}
	for i := range run.Events() {
		e, v := run.Event(i), run.At(i+1)
		if e.Type != sm.Born {
			continue
		}
		switch m := v.Machine(e.Machine); {
		case m.Kind().Model() == catalog.Node && m.StateName() == catalog.Follower && began[e.Node] == 0:
			if forged := run.At(i).ForgedLog(e.Node); e.Life > 1 || forged.Last() > 0 {
				began[e.Node] = i + 1
			}
			if label := fmt.Sprint(narrate.PlainLabel(m)); strings.Contains(label, "term 0") {
				t.Errorf("event %d has the label %s", i, label)
			}
		case m.Kind().Model() == catalog.Meta && began[e.Node] > 0: // raft writes its term after the log is read
			for n := began[e.Node]; n <= i; n++ {
				if got, want := logOf(run.At(n), e.Node), logOf(v, e.Node); got != want {
					t.Fatalf("after %d events, %s has %s, but it finds %s", n, e.Node, got, want)
				}
				moments++
			}
			delete(began, e.Node)
		}
	}
	return moments
}

func TestAStartingNodeHasTheLogOnItsDisk(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	scenarios := []string{"cluster start=off\nforge n1 terms=1,1,2\nforge n2 terms=1,3\nstart all\nadvance 20ms"}
	for seed := range max(3, tier.Size(12)) {
		scenarios = append(scenarios, restarts(uint64(seed)))
	}
	for i, text := range scenarios {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			run := scenariotest.Lines(t, text)
			if checkStarts(t, run) == 0 {
				t.Error("no node has started")
			}
			checkAnswers(t, run, max(5, run.Events()/40), rand.New(rand.NewPCG(uint64(i), 0)))
		})
	}
}

// Digests depend on where a wait ends.
func TestAWaitForLogsAlsoWaitsForAStart(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	end := scenariotest.Lines(t, "run until leader\nadvance 1s\nkill n1\nstart n1\nrun until logs equal").View()
	if entry := end.Of(end.Log("n1")[0]); entry.Life() != 2 {
		t.Error("the wait has ended before n1 has read its log")
	}
}

func TestAStartFindsAllOfALongLog(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	run := scenariotest.Lines(t, "run until leader\nset a 1 x900 wait\nadvance 1s\ncrash n1\nrestart n1")
	start := run.View().Newest(catalog.Node, "n1").BornEvent()
	for _, from := range []int{start, run.Events() - 4096} {
		if text := narrate.TellInstant(run, from, run.Events()); !strings.Contains(text, "finds entries 1–902 ") {
			t.Errorf("from event %d: %s", from, text)
		}
	}
}
