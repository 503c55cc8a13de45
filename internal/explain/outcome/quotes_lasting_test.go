package outcome_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
)

const (
	rests = "\nrun until leader; run until logs equal and idle; "

	slowTruncation = "seed=114 leader=n1\nrun until leader; client rate=80 set=1; advance 1s; delay truncate n1 by=2s; " +
		"cut n1 for=2500ms; advance 2700ms; crash leader for=4s; advance 6s"
	slowVotes = "nodes=5 seed=120 leader=n1\nrun until leader; client rate=60 set=60 incr=40 retry=on; advance 1s; " +
		"delay meta all by=400ms; advance 500ms; remove n5; advance 500ms; freeze n1 fully for=3s; advance 9s"
)

func TestItemsNameWhatMadeTheHarmLast(t *testing.T) {
	type texts = []string
	for _, c := range []struct {
		name, scenario string
		once, never    texts
	}{
		{
			"slow truncation", slowTruncation,
			texts{`after "delay truncate n1 by=2s" and the crash of the leader n3.`, "held up by a slow truncation on n1.", "n1 stepped down"},
			texts{"writes failed"},
		},
		{
			"slow votes", slowVotes,
			texts{`500ms". That came after "delay meta all by=400ms" and "freeze n1`, "held up by slow writes of terms and votes on n1, n2", "stepped down"},
			texts{"remove n5"},
		},
		{
			"wrong address", "leader=n1" + rests + load + "stop n3; address n3 10.0.0.9; restart n3; advance 1s; crash n1 for=6s; advance 12s",
			texts{`after "address n3 10.0.0.9" and the crash of the leader n1.`, "held up by a wrong address for n3."}, nil,
		},
		{
			"faults of a minority", "leader=n1 nodes=5" + rests + load + "stop n5; address n5 10.0.0.9; restart n5; delay meta n5 by=2s; " +
				"delay truncate all by=2s; delay meta n2 by=2ms; advance 1s; crash n1; advance 6s",
			texts{"s, after the crash of the leader n1."}, texts{"held up", `"address n5 10.0.0.9" and`, `"delay`},
		},
		{
			"slow, then a crash", "leader=n1 seed=901" + rests + "client rate=30 set=1 retry=on; advance 1s; delay append n1 by=150ms for=3s; " +
				"delay fsm n3 by=2ms; advance 1500ms; crash n1 for=3s; advance 6s; client stop; advance 3s",
			texts{"mostly after the crash of the leader n1. No node led", `"delay append n1`}, texts{"delay fsm", "crashed"},
		},
		{
			"slow, then a shutdown", "leader=n1 seed=10\nrun until leader; client rate=15 set=1 retry=on; advance 1s; delay append n1 by=120ms; " +
				"advance 1200ms; stop n1; advance 5s",
			texts{"mostly after the shutdown of the leader n1. No node led"}, nil,
		},
		{
			"slow, then a removal", "nodes=5 voters=4 nonvoters=1 disk-mode=pipelined leader=n1 seed=715" + rests +
				"client rate=20 set=70 get=30 retry=on; advance 1s; crash n5 for=3s; advance 200ms; delay message n1>all by=120ms for=3s; " +
				"advance 1s; remove n1; advance 7s",
			texts{`s, after "remove n1". At `}, texts{`for=3s" and "remove n1"`},
		},
		{
			"a transfer to a slow follower", "nodes=5 MaxAppendEntries=2 leader=n1 seed=706" + rests + "client rate=30 set=1 retry=off; " +
				"advance 500ms; delay append n2 by=200ms for=6s; advance 1500ms; crash n5 for=2s; advance 1s; transfer n2; advance 6s",
			texts{`s, after "delay append n2 by=200ms for=6s" and "transfer n2". At `}, nil,
		},
		{
			"a crash that is over", "leader=n1" + rests + load + "stop n2 n3; address n2 a; address n3 b; restart n2 n3; advance 1200ms; " +
				"crash n1 for=3s; advance 9s",
			texts{`nobody listens. That came after "address n2 a" and "address n3 b".`, "held up by a wrong address for n2 and n3."}, nil,
		},
		{
			"pinned client", "leader=n1 seed=902" + rests + "client rate=10 set=1 node=n1; client rate=20 set=1; advance 1s; crash n1 for=500ms; " +
				"advance 4s; delay message n2>n1 by=2ms; delay fsm leader by=80ms for=2s; advance 5s; client stop; advance 2s",
			texts{`69 writes failed with "node is not the leader"`, "s. They came from a client that only calls n1, while another node led.", "crash"},
			texts{"delay message"},
		},
		{
			"only a pinned client", "leader=n1" + rests + "client rate=10 set=1 node=n1; advance 1s; transfer n2; advance 3s",
			texts{`after "transfer n2". Writes came from a client that only calls n1, while another node led.`}, nil,
		},
		{
			"pinned to a nonvoter", "leader=n1 nodes=4 voters=3 nonvoters=1" + rests + load + "client rate=20 set=1 node=n4; advance 4s; crash n1; advance 6s",
			texts{"of them came from a client that only calls n4, while another node led. At ", "They came from a client that only calls n4"}, nil,
		},
		{
			"pinned to a deposed leader", "leader=n1" + rests + load + "client rate=20 set=1 node=n1; advance 1s; cut n1 for=1s; advance 9s",
			texts{`of them came from a client that only calls n1, while another node led. The others came after "cut n1`}, nil,
		},
		{
			"pinned to the leader", "leader=n1" + rests + "client rate=10 set=1 node=n1; advance 1s; crash n2 n3; advance 3s",
			texts{"after the crash of n2 and n3."}, texts{"only calls"},
		},
		{
			"member change", "leader=n2 seed=911" + rests + "client rate=40 set=1; advance 1s; transfer n1; advance 1s; crash n3 for=4s; " +
				"delay append n2 by=2ms; advance 1s; remove n2; advance 7s; client stop; advance 2s",
			texts{`1 write failed with "node is not the leader" at 2.267 s, after "transfer n1".`, `after the crash of n3 and "remove n2".`},
			texts{"writes failed", "delay append"},
		},
		{
			"errors outlast a transfer", "leader=n2 seed=911" + rests + "client rate=40 set=1; advance 1s; transfer n1; advance 500ms; " +
				"client rate=20 set=1 node=n3; advance 3s",
			texts{`1 write failed with "node is not the leader" at 2.267 s, after "transfer n1".`, "transfer n1", "They came from a client that only calls n3"},
			nil,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.Slow(t)
			run := scenariotest.Lines(t, "cluster "+c.scenario)
			whole := outcomeOf(t, run.View()).Texts()
			got := strings.Join(whole, "\n")
			for _, want := range c.once {
				if strings.Count(got, want) != 1 {
					t.Errorf("want %q once in:\n%s", want, got)
				}
			}
			for _, wrong := range c.never {
				if strings.Contains(got, wrong) {
					t.Errorf("want no %q in:\n%s", wrong, got)
				}
			}

			end := windowtest.Roll(t, run, 3000, nil).Newest().View().Later(run.View().Now())
			if inWindows := outcomeOf(t, end).Texts(); !slices.Equal(inWindows, whole) {
				t.Errorf("in windows:\n got %q\nwant %q", inWindows, whole)
			}
		})
	}
}
