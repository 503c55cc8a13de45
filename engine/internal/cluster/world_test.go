package cluster

import (
	"fmt"
	"testing"
	"time"

	"raftscope/internal/testing/race"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestElection(t *testing.T) {
	for _, nodes := range []int{1, 2, 3, 5, 9} {
		t.Run(fmt.Sprint(nodes), func(t *testing.T) {
			inWorld(t, fmt.Sprintf("cluster nodes=%d", nodes), func(w *testWorld) {
				w.do("run until leader")
				leader := w.leads()
				if got := w.leader(); got != leader {
					t.Errorf("the world takes %q for the leader, the timeline %q", got, leader)
				}
				won := 0
				for _, m := range w.Timeline().View().ByKind(catalog.Election) {
					if m.Now().StateName() == catalog.Won {
						won++
						if m.Node() != leader {
							t.Errorf("%s was won by %s, but %s leads", m.Name(), m.Node(), leader)
						}
					}
				}
				if won != 1 {
					t.Errorf("%d elections were won, want 1", won)
				}
				w.do("run until commit all >= 2") // the configuration and the no-op
				w.expect("logs equal", fmt.Sprintf("count node leader = %d", 1), fmt.Sprintf("count node = %d", nodes))
			})
		})
	}
}

func TestWriteWaits(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader")
		before := w.Now()
		w.do("write leader set x 1")
		if w.Now() != before {
			t.Errorf("write took %v of virtual time, want none", time.Duration(w.Now()-before))
		}
		w.expect("exec@1 start", "told exec@1 nothing")
		w.do("write leader set y 2 wait")
		w.expect("exec@2 DONE", "told exec@2 ok")
		if m := w.call(2); w.Now() != m.Now().Since() {
			t.Errorf("wait stopped at %v, the client had its answer at %v", w.Now(), m.Now().Since())
		}
		w.do("run until applied all >= 4", "run until idle")
		w.expect("logs equal", "states equal", "told exec@1 ok", "fate exec@1 applied", "fate exec@2 applied")
	})
}

func TestCutAndHeal(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader", "run until commit all >= 2")
		old := w.leads()
		others := "n1 n2 n3"
		switch old {
		case "n1":
			others = "n2 n3"
		case "n2":
			others = "n1 n3"
		case "n3":
			others = "n1 n2"
		}
		w.do("cut "+old+" | "+others, "write "+old+" set lost 1", "run until state "+old+" follower", "run until leader")
		if w.leads() == old {
			t.Fatalf("%s leads although it is cut off", old)
		}
		w.do("write leader set kept 1 wait")
		w.expect("told exec@1 error", "fate exec@1 lost", "told exec@2 ok")
		w.do("heal", "run until logs equal", "run until idle", "advance 1s")
		w.expect("logs equal", "states equal", "fate exec@1 truncated", "fate exec@2 applied", "truncate@"+old+" DONE")
	})
}

// A link that is cut in one direction still works in the other.
func TestCutOneWay(t *testing.T) {
	inWorld(t, "cluster nodes=2", func(w *testWorld) {
		w.do("run until leader", "run until idle", "cut n1 > n2", "advance 3s")
		for _, m := range w.Timeline().View().ByKind(catalog.PreVoteRPC) {
			if m.Subject() == "n1>n2" && m.Born() > w.Now()-sm.Time(2*time.Second) {
				if _, _, arrived := m.Now().Entered(1); arrived {
					t.Errorf("%s was delivered over a cut link", m.Name())
				}
			}
		}
		if !w.net.IsCut("n1", "n2") || w.net.IsCut("n2", "n1") {
			t.Errorf("cut n1>n2 %v, n2>n1 %v, want true, false", w.net.IsCut("n1", "n2"), w.net.IsCut("n2", "n1"))
		}
		w.fails(ErrRefused, "heal n2 > n1", "there is no partition between these nodes")
		w.do("heal n1 | n2", "run until leader", "run until logs equal")
		w.expect("logs equal")
	})
}

func TestLives(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader", "write leader set x 1 wait", "run until applied all >= 3")
		f := w.follower()
		w.do("stop "+f, "run until state "+f+" STOPPED", "write leader set x 2 wait", "restart "+f)
		w.do("run until applied "+f+" >= 4", "run until logs equal")
		if got := w.Timeline().View().Node(f).Life; got != 2 {
			t.Errorf("%s is in life %d, want 2", f, got)
		}
		old := w.leads()
		w.do("crash " + old)
		w.expect("state " + old + " CRASHED")
		w.do("run until leader", "write leader set x 3 wait", "restart "+old, "run until logs equal", "run until idle", "advance 1s")
		w.expect("states equal", "logs equal", "told exec@3 ok")
	})
}

// A node stops, crashes and starts again at arbitrary moments. No goroutine of its lives may be
// left.
func TestLivesLeaveNothing(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader")
		for i := range 20 {
			name := w.names[i%3]
			w.do(fmt.Sprintf("write %s set k %d", name, i), fmt.Sprintf("write %s incr c", name), fmt.Sprintf("read %s get k", name))
			w.do(fmt.Sprintf("advance %dus", 300+997*i)) // so that it is in the middle of something
			if i%2 == 0 {
				w.do("crash " + name)
			} else {
				w.do("stop "+name, "run until state "+name+" STOPPED")
			}
			w.do("restart " + name)
			if i%5 == 4 {
				w.do("run until leader")
			}
		}
		// A life can also end before raft has started.
		w.do("crash n1", "restart n1", "crash n1", "restart n1", "stop n1")
		w.do("run until state n1 STOPPED", "restart n1", "run until leader", "write leader set end 1 wait", "run until logs equal", "run until idle", "advance 1s")
		w.expect("logs equal", "states equal", "answered")
	})
}

func TestRefused(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		for _, c := range []struct{ line, says string }{
			{"write leader set x 1", "there is no leader"},
			{"read leader get x", "there is no leader"},
			{"restart n1", "n1 is already running"},
			{"heal n1 | n2", "there is no partition between these nodes"},
			{"step exec@1", "there is no exec@1"},
			{"finish append#99", "there is no append#99"},
			{"expect leader", "the cluster cannot run"},
			{"print logs", "the cluster cannot run"},
		} {
			before := w.Now()
			w.fails(ErrRefused, c.line, c.says)
			if w.Now() != before {
				t.Errorf("%s: refused, and took %v", c.line, time.Duration(w.Now()-before))
			}
		}
		w.do("crash n1")
		w.fails(ErrRefused, "stop n1", "n1 is not running")
		w.fails(ErrRefused, "crash n1", "n1 is not running")
		w.do("advance 1ms")
		w.fails(ErrRefused, "step node@n1", "is CRASHED, which is its last state")
		w.do("run until leader")
		w.do("heal") // all cuts, even if there are none
	})
}

// The parser refuses unknown nodes. If one gets through, the cluster must survive it.
func TestUnknownNode(t *testing.T) {
	inWorld(t, "cluster nodes=1", func(w *testWorld) {
		for _, line := range []string{"write n5 set x 1", "read n5 get x", "stop n5", "crash n5", "restart n5"} {
			w.fails(ErrRefused, line, "there is no node n5")
		}
	})
}

func TestClientOfNodeThatIsDown(t *testing.T) {
	inWorld(t, "cluster nodes=1", func(w *testWorld) {
		w.do("run until leader", "crash n1", "write n1 set x 1 wait", "read n1 get x wait")
		w.expect("exec@1 FAILED", "told exec@1 error", "fate exec@1 never-stored", "attr exec@1 stored = never", "read@2 FAILED")
		for n := 1; n <= 2; n++ {
			if told := textAttr(w.call(n), "told"); told != errNodeDown.Error() {
				t.Errorf("call %d: the client was told %q, want %q", n, told, errNodeDown)
			}
		}
	})
}

// Heartbeats use raft's fast path, and an idle leader uses a pipeline for entries.
func TestSteadyState(t *testing.T) {
	inWorld(t, "cluster nodes=3 quiet=off", func(w *testWorld) {
		w.do("run until leader", "write leader set x 0 wait", "run until commit all >= 3", "advance 1s")
		begin := w.Now()
		for i := range 20 {
			w.do(fmt.Sprintf("write leader set x %d wait", i), "advance 200ms")
		}
		heartbeats, slow, rpcs, pipelined := 0, 0, 0, 0
		for _, m := range w.Timeline().View().ByKind(catalog.Heartbeat) {
			heartbeats++
			if fast, _ := m.Now().Attr("fast"); fast.Num != 1 {
				slow++
			}
		}
		for _, m := range w.Timeline().View().ByKind(catalog.AppendRPC) {
			if m.Born() < begin {
				continue
			}
			rpcs++
			if p, _ := m.Now().Attr("pipelined"); p.Num == 1 {
				pipelined++
			}
		}
		if heartbeats < 50 || slow > 0 {
			t.Errorf("%d of %d heartbeats do not have the attribute fast, want at least 50 and all fast", slow, heartbeats)
		}
		if rpcs < 40 || pipelined*10 < rpcs*9 {
			t.Errorf("%d of %d append-rpcs are pipelined, want at least 40 and more than 90%%", pipelined, rpcs)
		}
		if n := w.Counts().Quiet; n != 0 {
			t.Errorf("%d messages were counted instead of shown with quiet=off", n)
		}
		if n := w.Timeline().View().Count(catalog.AppendFollower, catalog.Done); n < 20 {
			t.Errorf("%d append-followers are done, want at least 20", n)
		}
	})
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader", "write leader set x 0 wait", "run until idle", "advance 1s")
		machines, quiet := w.tracker.Totals().Machines, w.Counts().Quiet
		w.do("advance 10s")
		if born := w.tracker.Totals().Machines - machines; born != 0 {
			t.Errorf("%d machines were born in an idle cluster with quiet=on", born)
		}
		if n := w.Counts().Quiet - quiet; n < 200 {
			t.Errorf("%d quiet messages in 10 s of two followers, want at least 200", n)
		}
	})
}

// Stopping the cluster draws none of raft's random numbers. Otherwise a branch would differ from its parent in more than
// what the user did.
func TestTimeCanBeDivided(t *testing.T) {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	picks := func(parts int) (picked string) {
		inWorld(t, "cluster start=off", func(w *testWorld) {
			ready := make(chan bool)
			close(ready)
			go func() {
				time.Sleep(900 * time.Millisecond)
				for range 32 {
					select {
					case <-ready:
						picked += "a"
					case <-ready:
						picked += "b"
					}
				}
			}()
			for range parts {
				w.Do(grammar.Advance{Duration: time.Second / time.Duration(parts)})
			}
		})
		return picked
	}
	// On a busy machine, Go's runtime sometimes draws a number for itself. Raft is seeded again after each of its calls,
	// but this goroutine is not. If stopping drew numbers, every try would differ.
	var one, ten string
	for range 10 {
		if one, ten = picks(1), picks(10); one == ten && one != "" {
			return
		}
	}
	t.Errorf("selects picked %s after one advance, and %s after ten", one, ten)
}
