package cluster

import (
	"fmt"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

func TestChosenLeaderWins(t *testing.T) {
	tier.Slow(t)
	for i, options := range []string{
		"", "nodes=2", "nodes=9", "nodes=5 voters=2 nonvoters=2", "PreVoteDisabled=true", "ProtocolVersion=1", "disk-mode=pipelined",
		"net=1ms..900ms rpc-timeout=3s", "HeartbeatTimeout=20ms ElectionTimeout=20ms LeaderLeaseTimeout=20ms", "LogLevel=OFF",
	} {
		for seed := range 3 {
			inWorld(t, fmt.Sprintf("cluster leader=n2 seed=%d %s", 3*i+seed, options), func(w *testWorld) {
				w.do("run until leader")
				if got, v := w.leads(), w.Timeline().View(); got != "n2" || v.Count(catalog.Election, "") != v.CountOn(catalog.Election, "n2", "") {
					w.t.Errorf("%s, seed %d: %s leads, or another node has campaigned", options, w.cfg.Seed, got)
				}
			})
		}
	}
}

// After the first election, all nodes behave as without the option.
func TestOthersGetTheirTimeouts(t *testing.T) {
	for story, want := range map[string]string{
		"advance 10s":          "leader n2 and count election = 1",
		"crash n2; advance 9s": "leader n1 or leader n3",
		"transfer n3 wait; run until leader n3; advance 10s": "leader n3 and count election = 2",
		"crash n3; restart n3; cut n3 | n1 n2; advance 3s":   "count election n3 > 0",
		"timeouts n1 x0.5; crash n2; advance 1500ms":         "count election n1 > 0",
	} {
		inWorld(t, "cluster leader=n2 PreVoteDisabled=true", func(w *testWorld) {
			w.do("run until leader", story)
			w.expect(want)
		})
	}
	inWorld(t, "cluster leader=n2", func(w *testWorld) {
		w.do("run until leader", "transfer n3 wait", "run until leader n3", "advance 10ms")
		if got := w.nodes["n3"].life.raft.ReloadableConfig().HeartbeatTimeout; got != w.cfg.HeartbeatTimeout {
			w.t.Errorf("the next leader has a HeartbeatTimeout of %s", got)
		}
	})
	inWorld(t, "cluster leader=n2", func(w *testWorld) {
		w.do("cut n3 | n1 n2", "timeouts n3 x0.5", "run until leader", "advance 490ms")
		w.expect("leader n2", "count election n3 = 0")
		w.do("advance 520ms")
		w.expect("count election n3 > 0")
	})
}

func TestChosenLeaderCannotWin(t *testing.T) {
	for story, why := range map[string]string{
		"start n1 n3":                      "it is not running",
		"start all; cut n2 | n1 n3":        "it is cut off",
		"forge n1 n3 terms=1,2; start all": "newer log: n1, n3",
	} {
		inWorld(t, "cluster leader=n2 start=off", func(w *testWorld) {
			w.do(story, "advance 1s")
			w.fails(ErrRefused, "elect n1", "the first election is for n2")
			w.fails(ErrTimeout, "run until leader", "With leader=n2", why)
			if broken := w.Timeline().BrokenRules(); len(broken) > 0 {
				w.t.Errorf("%s: raft is blamed: %v", story, broken)
			}
		})
	}
	inWorld(t, "cluster leader=n2 start=off", func(w *testWorld) {
		w.do("forge n1 terms=1,2", "start all", "run until leader")
		w.expect("leader n2")
	})
}

func TestYieldingNodeShowsItsRealTimer(t *testing.T) {
	inWorld(t, "cluster leader=n2", func(w *testWorld) {
		timer := func() time.Duration { return w.Peek()[0].Goroutines[0].Wait.Timer }
		if w.do("advance 10ms"); timer() != 0 {
			w.t.Errorf("before the election, n1 has a timer in %s", timer())
		}
		w.do("run until leader", "advance 100ms")
		left, n1 := timer(), w.nodes["n1"].life
		if left <= 0 || left > 2*w.cfg.HeartbeatTimeout {
			w.t.Fatalf("after the election, n1 has a timer in %s", left)
		}
		if w.do(fmt.Sprint("advance ", left-time.Microsecond)); !n1.yields.Load() {
			w.t.Error("n1 stops yielding before its timer")
		}
		if w.do("advance 2us"); n1.yields.Load() {
			w.t.Error("n1 still yields after its timer")
		}
	})
}
