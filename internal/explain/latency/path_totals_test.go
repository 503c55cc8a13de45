package latency_test

import (
	"strings"
	"testing"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The headline, the list of the slowest and the live view all have the sum of the newest write's main cause.
func TestViewsReadOneSum(t *testing.T) {
	const write = "write n2 set x 1; "
	for i, c := range []struct{ name, options, lines, cause, sentence string }{
		{"one operation in several queues", "rpc-timeout=1s", "crash n3; hold append n1 for=2800ms; " + write + "advance 250ms",
			"the offline node n3 or n1's disk", "waited 2.5# s for n1's main goroutine, which was writing entry 3, held by rule 1, or for the offline node n3"},
		{"bytes of many requests", "bandwidth=80Mbit MaxAppendEntries=2 rpc-timeout=5s",
			"crash n1; write n2 set a 1 x10 size=1MB wait; restart n1; crash n3",
			"sending waits for the offline node n3 or the bandwidth to n1",
			"waited 800 ms for n1 to catch up, one batch at a time: 4 requests on the way to n1 (at 80Mbit), or for the offline node n3"},
		{"queue and own work", "", "delay append n2 by=50ms; " + write + "advance 30ms",
			"n2's disk (total)", "spent # ms on n2's disk, delayed by rule 1"},
		{"one reason is only a part", "", "delay append n2 by=20ms count=1; " + write + "advance 1ms",
			"n2's disk (total)", "spent # ms on n2's disk, most of it waiting for n2's main goroutine, which was writing entry 3 to a slow disk (rule 1)"},
		{"both links cut", "", "cut n2 | n1 n3", "the cut link to n1 or n3", "waited # ms for a majority (2 of 3 voters) while n1 and n3 were cut off from the leader"},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowIf(t, i > 0)
			v := scenariotest.Lines(t, "cluster leader=n2 "+c.options+"\nrun until leader; advance 200ms; "+c.lines+"; write n2 set y 1 wait").View()
			exec := v.LastExec().Machine
			most := latency.MainCause(latency.Path(v, exec))
			if most.Name != c.cause || !matches(c.sentence, most.Sentence()) {
				t.Errorf("got %q: %q\nexpected %q: %q", most.Name, most.Sentence(), c.cause, c.sentence)
			}
			if sum := latency.Waits(v, exec)[0].Took; most.Took != sum || !strings.Contains(most.Sentence(), human.Duration(sum)) {
				t.Errorf("it %s, but that cause took %d ns", most.Sentence(), sum)
			}

			h, why := narrate.Describe(v, exec, nil)
			views := map[string]string{"headline": h.Text + h.More + why, "live view": health.ExplainWrite(v, exec).Full, "slow": ""}
			survey := surveyOf(v, 20)
			for _, w := range survey.Slowest {
				if w.ID == exec.ID() {
					views["slow"] = survey.Writes.SlowestText([]latency.ListedWrite{w}, 1, 80)
				}
			}
			for view, text := range views {
				if !strings.Contains(text, most.Sentence()) {
					t.Errorf("the %s lacks %q:\n%s", view, most.Sentence(), text)
				}
			}
		})
	}
}

func TestAFaultThatHasJustEndedIsPast(t *testing.T) {
	tier.Slow(t)
	for fault, repair := range map[string]string{
		"hold append n2":           "release all",
		"crash n3; hold append n1": "clear 1",
		"cut n2 | n1 n3":           "heal",
		"freeze n2":                "thaw n2",
	} {
		text := "cluster leader=n2\nrun until leader; advance 200ms; " + fault + strings.Repeat("; write n2 set x 1; advance 20ms", 2)
		for lines, isPast := range map[string]bool{text: false, text + "; " + repair: true} {
			v := scenariotest.Lines(t, lines).View()
			for n := 1; n <= 2; n++ {
				if got := latency.Pending(v, v.Exec(n).Machine).Reason(); strings.HasSuffix(got, " until now") != isPast {
					t.Errorf("%s\nwrite %d waits for %s", lines, n, got)
				}
			}
		}
	}
}

func TestDiskKeepsItsTimeBesideAlternatives(t *testing.T) {
	tier.Slow(t)
	v := scenariotest.Lines(t, "cluster leader=n2 nodes=5 disk-mode=pipelined seed=3027\nrun until leader; client rate=40 set=1; "+
		"isolate n4 n5; advance 800ms; delay append n3 by=180ms..260ms; advance 1500ms").View()
	for _, exec := range v.ByKind(catalog.Exec) {
		path := latency.Path(v, exec)
		_, took := v.Of(exec).Motion()
		if most := latency.MainCause(path); took > 300e6 && most.Took < took*4/5 {
			t.Errorf("%s took %v, but only %s", exec.Name(), human.Duration(took), most.Sentence())
		}
	}
}

func TestDisksCountAsOne(t *testing.T) {
	disk := func(stage latency.WriteStage, node string, took sm.Time) latency.PathStretch {
		return latency.PathStretch{Stage: stage, Node: node, Took: took, Cause: latency.Cause{Resource: latency.OnDisk, Node: node}, Own: true}
	}
	network := latency.PathStretch{Stage: latency.ToFollower, Took: 42, Cause: latency.Cause{Resource: latency.OnNetwork, Node: "n2"}, Own: true}

	what, took := latency.Most([]latency.PathStretch{disk(latency.LeaderDisk, "n1", 10), network, disk(latency.FollowerDisk, "n2", 37)})
	if what != "disk writes" || took != 47 {
		t.Errorf("got %s with %d, want disk writes with 47", what, took)
	}
}

func TestUnreadableSnapshotIsNoEmptyRequest(t *testing.T) {
	v := scenariotest.Lines(t, "cluster leader=n2 TrailingLogs=1\nrun until leader; crash n1; write n2 set a 1 x5 wait; snapshot n2 wait; "+
		"advance 1s; fail restore n2; restart n1; advance 3s; crash n3; write n2 set x 1; advance 3s").View()
	if got := latency.MainCause(latency.Path(v, v.LastExec().Machine)).Sentence(); !strings.Contains(got, "backoff") || strings.Contains(got, "empty") {
		t.Errorf("want a backoff without an empty request, got %q", got)
	}
}

func TestMomentOfAnotherFollowerDoesNotNameTheWait(t *testing.T) {
	v := scenariotest.Lines(t, `cluster leader=n1 nodes=4 seed=3
run until leader; advance 200ms; drop message n1>n3 answers; drop message n1>n4 answers; drop message n3>n1; drop message n4>n1
write n1 set x 1; advance 1800ms`).View()
	most := latency.MainCause(latency.Path(v, v.LastExec().Machine))
	if got := most.Sentence(); !strings.Contains(got, "the same problem") || strings.Contains(got, "disk") {
		t.Errorf("both responses are dropped, but it %s", got)
	}
}
