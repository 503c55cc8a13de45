package outcome_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/window"
	"raftscope/sm"
)

func kindsOf(o *outcome.Outcome) (all []outcome.ItemKind) {
	for _, x := range o.Items {
		all = append(all, x.Kind)
	}
	slices.Sort(all)
	return all
}

func TestIncidentHasOneItemOfEachKind(t *testing.T) {
	type kinds = []outcome.ItemKind
	for i, c := range []struct {
		name, options, commands string
		want                    kinds
		slowFor                 sm.Time // at least
	}{
		{"transfers", "", load + "delay append all by=30ms; advance 1s; transfer n2; advance 1s; transfer n3; advance 2s", nil, 3500e6},
		{"bursts", "seed=21", "client rate=200 set=1; advance 2s; delay disk n1 60ms..140ms for=4s; advance 6s", nil, 3900e6},
		{"failover", "", load + "delay append all by=30ms; advance 2s; crash n1; advance 6s", kinds{outcome.Slow, outcome.Stall}, 7500e6},
		{
			"a backlog outlasts its stall", "nodes=4 disk-mode=pipelined",
			"client rate=30 append=50 set=50 retry=on; delay message n1<>n3 by=180ms for=4s; advance 1s; crash n2 for=4s; " +
				"advance 1200ms; transfer n3; advance 6s",
			kinds{outcome.Slow, outcome.Stall}, 3500e6,
		},
		{"one rule, two stalls", "", load + "delay fsm n1 by=700ms p=0.05; advance 12s", nil, 0},
		{"a handful", "", "delay append n1 by=50ms; write n1 set x 1; advance 1s; write n1 set y 1; advance 1s", kinds{outcome.Slow}, 1e9},
		{"usual latency", "disk=30ms..35ms", load + "advance 2s", kinds{}, 0},
		{"disk errors", "", load + "fail append n3 count=2; advance 2s", kinds{outcome.StoreError}, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowIf(t, i > 0)
			o := outcomeOf(t, runOf(t, c.options, c.commands).View())
			got := kindsOf(o)
			if c.want != nil && !slices.Equal(got, c.want) || len(slices.Compact(got)) < len(o.Items) {
				t.Errorf("want %v, and no kind twice: %q", c.want, o.Texts())
			}
			if slow, _ := o.Worst(outcome.Slow); slow.To-slow.From < c.slowFor {
				t.Errorf("want slow writes for %v: %q", time.Duration(c.slowFor), o.Texts())
			}
		})
	}
}

func TestItemNamesWhatHappened(t *testing.T) {
	for _, c := range []struct{ name, options, commands, says, never string }{
		{"a healed truncation", "", load + "truncate entries=3 wait=off; advance 400ms; heal; advance 3s", `after "cut n1`, "truncation"},
		{"a nonvoter", "nodes=4 voters=3 nonvoters=1", load + "transfer n4; advance 5s", `"transfer n4" (to a nonvoter)`, "writes failed"},
		{"two lags", "nodes=5", load + "crash n2 n3 for=4s; advance 9s", "behind, and n3 up to", "crashed"},
		{"cas", "", "client rate=90 cas=1 keys=1; advance 2s; crash n1 for=1s; advance 6s", `after the crash of the leader n1`, "node is down"},
		{"only cas", "", "client rate=90 cas=1 keys=2; delay append all by=40ms; advance 3s", "failed because of their key's value", "differs"},
		{"large writes", "bandwidth=100Mbit", load + "client rate=7 set=1 size=2MB for=2s; advance 6s", `after "client rate=7`, "rate=10"},
		{"full links", "bandwidth=100Mbit rpc-timeout=10s", "client concurrency=4 set=1 size=15MB; advance 9s", "the bandwidth to n2 or n3", "disk"},
		{
			"a stall right after another", "bandwidth=100Mbit rpc-timeout=10s",
			"write n1 set dump x size=15MB wait; client concurrency=12 set=1 size=15MB; advance 30s", "Only 1 write succeeded in the last 29.9 s", "followed",
		},
		{"a slow disk fails", "", load + "delay append n3 by=20ms; fail append n3 count=1; advance 2s", `after "fail append n3`, "delay"},
		{"two disks fail alike", "", load + "fail append n2 count=1; advance 5s; fail append n3 count=1; advance 2s", `after "fail append n3`, "n2 and n3"},
		{"stalls between batches", "", "client rate=4 set=1; advance 1s; delay append n1 by=900ms; advance 40s", "stalled repeatedly", "times"},
		{"the time of a lag", "", load + "cut n3 for=2s; advance 6s", " s, n3 was up to", "stalled"},
		{"a voter", "", load + "drop timeout-now n1>n2; transfer n2; advance 3s", `"transfer n2"`, "nonvoter"},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.Slow(t)
			got := strings.Join(outcomeOf(t, runOf(t, c.options, c.commands).View()).Texts(), "\n")
			if !strings.Contains(got, c.says) || strings.Contains(got, c.never) {
				t.Errorf("want %q and no %q in:\n%s", c.says, c.never, got)
			}
		})
	}
}

func TestStallWithoutAnEventSaysWhatWritesWaitedFor(t *testing.T) {
	wait := func(r latency.Resource, took sm.Time) latency.CauseWait {
		return latency.CauseWait{Resource: r, Node: "n1", Took: took}
	}
	for want, waits := range map[string][]latency.CauseWait{
		"Writes mostly waited for n1's disk.":                     {wait(latency.OnDisk, 7e9), wait(latency.OnSnapshot, 3e9)},
		"Writes waited for n1's disk, and for n1's FSM.Snapshot.": {wait(latency.OnDisk, 5e9), wait(latency.OnSnapshot, 4e9)},
		"Writes waited for n1's FSM.Snapshot.":                    {wait(latency.OnRetry, 7e9), wait(latency.OnSnapshot, 3e9)},
	} {
		span := latency.TimeSpan{From: 1e9, To: 2e9}
		stall := outcome.Item{Kind: outcome.Stall, TimeSpan: span, Period: periods.Period{TimeSpan: span, Waits: waits}}
		if got := stall.Text(); !strings.HasSuffix(got, " s. "+want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// The writes that were retried through the stall end after the span has begun.
func TestSlowWritesBeginWithinTheSpan(t *testing.T) {
	tier.Slow(t)
	const since = 5e9
	run := scenariotest.Lines(t, "cluster leader=n1 seed=7\nrun until leader; client rate=10 keys=3 set=5 cas=5 retry=on; advance 1s; "+
		"crash n1; advance 596ms; restart n1; advance 2178ms; delay disk n1 by=60ms; delay disk n2 by=300ms; advance 2s")
	stretch, err := window.Locate(t.Context(), since, run.Now(), run.View(), run)
	if err != nil {
		t.Fatal(err)
	}
	part, err := stretch.Part(t.Context(), stretch.From, run)
	if err != nil {
		t.Fatal(err)
	}

	var s health.Survey
	if err := s.Add(t.Context(), part); err != nil {
		t.Fatal(err)
	}
	if slow, _ := s.Outcome.Worst(outcome.Slow); slow.From < since || len(faultsOf(slow)) == 0 {
		t.Errorf("want slow writes that name a delay, and none before 5 s: %q", s.Outcome.Texts())
	}
}

// No client writes while there is no leader, as if the refusals were not recorded.
func TestFailoverOfServersIsAStall(t *testing.T) {
	tier.Slow(t)
	for name, stopsLeader := range map[string]bool{"failover": true, "pause": false} {
		paths := servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
			c.Write(1, 10)
			if stopsLeader {
				c.Leader().Stop()
			}
			c.Sleep(time.Second)
			c.Write(1, 10)
		})
		if o := outcomeOf(t, servertest.Join(t, paths...).View()); o.Has(outcome.Stall) != stopsLeader {
			t.Errorf("%s: %q", name, o.Texts())
		}
	}
}
