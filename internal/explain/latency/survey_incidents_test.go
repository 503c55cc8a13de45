package latency_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

func record(t *testing.T, script func(*servertest.Cluster)) *replay.Timeline {
	return servertest.Join(t, servertest.Record(t, servertest.Options{Tell: true}, script)...)
}

func changesOf(v replay.View) []health.LeaderChange {
	return new(health.IncidentTracker).LeaderChanges(v)
}

func downtimesOf(v replay.View) []health.Downtime { return new(health.IncidentTracker).Downtimes(v) }

// slowSays checks that the text of `slow --all` matches each pattern, or does not match it if it begins with "!".
func slowSays(t *testing.T, v replay.View, patterns ...string) {
	t.Helper()
	text := surveyOf(v, 3).FullText()
	for _, p := range patterns {
		if pattern, not := strings.CutPrefix(p, "!"); regexp.MustCompile("(?m)"+pattern).MatchString(text) == not {
			t.Errorf("expected %s in:\n%s", p, text)
		}
	}
}

func TestSaysWhyThereWasNoLeader(t *testing.T) {
	run := record(t, func(c *servertest.Cluster) {
		c.Write(4, 5)
		c.Sleep(time.Second)
		c.Servers[0].Kill()
		c.Servers[1].Write(3, 1)()
		c.Write(4, 5)
		c.Servers[0].Start()
		c.Sleep(15 * time.Second)
	})
	slowSays(t, run.View(), `^ +[\d.]+  the leader n1 crashes after this moment$`, `no leader.*3 got "node is not the leader"$`, `^ +[\d.]+  n[23] wins term \d`,
		`^ +[\d.]+  n1 starts$`, `^node is not the leader +3  never stored$`)
	changes, downtimes := changesOf(run.View()), downtimesOf(run.View())
	if len(changes) != 1 || len(downtimes) != 1 {
		t.Fatalf("got %+v and %+v", changes, downtimes)
	}
	slowSays(t, run.AtTime(changes[0].From-1), `!crashes|no leader`)
	slowSays(t, run.AtTime(changes[0].To-1), `the leader n1 crashes after this moment$`, `!starts|n[23] wins`)
	if before := downtimesOf(run.AtTime(downtimes[0].CaughtUp - 1)); !before[0].Behind {
		t.Errorf("n1 is not behind before it has caught up: %+v", before)
	}
}

// A server that gets all missing entries in one request has no CatchUp until it answers. If its disk is slow, a
// heartbeat overtakes that request.
func TestBehindUntilItsOnlyRequestIsAnswered(t *testing.T) {
	for _, disk := range []time.Duration{time.Millisecond, 150 * time.Millisecond} {
		run := record(t, func(c *servertest.Cluster) {
			c.Sleep(time.Second)
			c.Servers[0].Kill()
			c.Write(4, 5)
			c.Sleep(10 * time.Millisecond) // the leader's next retry has all entries, and comes before its first heartbeat
			c.Servers[0].Start()
			c.Servers[0].SlowDisk(disk)
			c.Sleep(2 * time.Second)
		})
		down := downtimesOf(run.View())
		if len(down) != 1 || down[0].CaughtUp <= down[0].To {
			t.Fatalf("disk %s: got %+v", disk, down)
		}
		for v := run.AtTime(down[0].To); v.Now() < down[0].CaughtUp; v = run.At(run.EndOfInstant(v.Events())) {
			if d := downtimesOf(v)[0]; !d.Behind {
				t.Errorf("disk %s: n1 is not behind at %d, but only catches up at %d", disk, v.Now(), down[0].CaughtUp)
				break
			}
		}
	}
}

func TestOtherEndsOfALeader(t *testing.T) {
	tier.Slow(t)
	for want, end := range map[string]func(*servertest.Server){
		"n1 steps down":            func(s *servertest.Server) { s.Cut(true) },
		"the leader n1 shuts down": (*servertest.Server).Stop,
		"the leader n1 crashes":    (*servertest.Server).Kill, // and it never comes back
	} {
		t.Run(want, func(t *testing.T) {
			run := record(t, func(c *servertest.Cluster) {
				c.Write(1, 2)
				c.Sleep(time.Second)
				end(c.Servers[0])
				c.Sleep(20 * time.Second)
				c.Write(1, 2)
			})
			slowSays(t, run.View(), `^ +[\d.]+  `+want, `^ +[\d.]+  .*n[23] wins term`)
		})
	}
}

func TestFinalShutdownIsNoTrouble(t *testing.T) {
	run := record(t, func(c *servertest.Cluster) {
		c.Write(1, 2)
		for _, s := range c.Servers {
			s.Stop()
		}
	})
	slowSays(t, run.View(), `\A2 writes: all ok\.`, `!no leader`)
}

func TestShutdownDoesNotHideThatAServerIsBehind(t *testing.T) {
	run := record(t, func(c *servertest.Cluster) {
		c.Sleep(time.Second)
		c.Servers[1].Stop()
		c.Sleep(time.Second)
		c.Write(1, 5)
		c.Servers[1].Cut(true)
		c.Servers[1].Start()
		c.Sleep(time.Millisecond)
		c.Servers[1].Stop()
	})
	if down := downtimesOf(run.View()); len(down) != 1 || !down[0].Back || !down[0].Behind {
		t.Errorf("got %+v", down)
	}
}

func TestSaysWhyASlowFollowerMatters(t *testing.T) {
	tier.Slow(t)
	for slow, reason := range map[int]string{2: `Writes waited for n3's disk \(9\d %\)\.$`, 0: `Writes waited for n1's disk \(9\d %\)\.$`} {
		run := record(t, func(c *servertest.Cluster) {
			c.Write(16, 20)
			c.Sleep(time.Second)
			c.Servers[1].Kill()
			c.Servers[slow].SlowDisk(40 * time.Millisecond)
			c.Write(16, 3)
			c.Sleep(time.Second)
			c.Servers[1].Start()
			c.Sleep(15 * time.Second)
		})
		slowSays(t, run.View(), `  n2 crashes after this moment$`, reason, `!no leader`)
	}
}

func TestQueueIsNotApply(t *testing.T) {
	run := record(t, func(c *servertest.Cluster) {
		c.Write(4, 20)
		c.Leader().SlowApply(40 * time.Millisecond)
		c.Write(16, 2)
	})
	slowSays(t, run.View(), `\A.* Writes waited for n1's FSM queue \(\d\d %\)`, `^n1's FSM.Apply +112 +[\d.]+ µs +\d\d\.\d ms +\d\d\.\d ms$`)
	if most, _ := latency.Most(latency.Path(run.View(), run.View().LastExec().Machine)); most != "n1's FSM queue" {
		t.Errorf("the longest part of the last write is %s", most)
	}
}

func TestSlowSnapshot(t *testing.T) {
	run := record(t, func(c *servertest.Cluster) {
		c.Write(4, 20)
		leader := c.Leader()
		leader.Snapshot()
		c.Write(1, 1)
		leader.SlowSnapshot(1500 * time.Millisecond)
		snapshot := leader.Raft().Snapshot()
		c.Sleep(time.Millisecond)
		c.Write(4, 1)
		if err := snapshot.Error(); err != nil {
			t.Error(err)
		}
	})
	slowSays(t, run.View(), `\A.* Writes mostly waited for n1's FSM.Snapshot\.`, `n1's FSM.Snapshot (99|100) %`, `^n1's FSM.Snapshot +2 .* 1\.50 s$`)
	waitsAddUp(t, run.View(), summaryOf(run.View()))
	took := map[string]sm.Time{}
	for _, p := range stagesOf(run.View(), run.View().LastExec().Machine) {
		took[p.Name()] = p.Took
	}
	if took["n1's FSM.Snapshot"] < 1400e6 || took["applying"] > 1e6 {
		t.Errorf("the parts of the last write are %v", took)
	}
	var said []string
	for i := run.NextNotable(-1, 1); i >= 0; i = run.NextNotable(i, 1) {
		if line := narrate.Notable(run, i); strings.Contains(line, "FSM.Snapshot") {
			born := run.Machine(run.Event(i).Machine).BornEvent()
			said = append(said, line, narrate.TellInstant(run, i, run.EndOfInstant(i)), narrate.TellInstant(run, born, run.EndOfInstant(born)))
		}
	}
	const want = "n1's FSM.Snapshot took 1.50 s"
	if len(said) != 3 || !strings.Contains(said[0], want) || !strings.Contains(said[1], want) || !strings.Contains(said[2], "n1 calls FSM.Snapshot") {
		t.Errorf("expected one notable event with %q, got %q", want, said)
	}
}

func TestBurstsStayApart(t *testing.T) {
	tier.Slow(t)
	run := record(t, func(c *servertest.Cluster) {
		c.Write(4, 20)
		for _, writes := range []int{1, 5, 2} {
			c.Sleep(10 * time.Second)
			c.Leader().SlowDisk(50 * time.Millisecond)
			c.Write(1, writes)
		}
	})
	slowSays(t, run.View(), `^0 s is .* UTC\.$`)
	if b := summaryOf(run.View()).Slow[0].Bursts; b.Count != 3 || b.Worst.To-b.Worst.From > 1e9 || b.To-b.From < 20e9 {
		t.Errorf("got %+v", b)
	}
}

func TestAnswerOfANonvoterDoesNotBlameTheLeader(t *testing.T) {
	v := scenariotest.Lines(t, "cluster leader=n1\nrun until leader; advance 100ms; demote n2 wait; delay append n3 by=300ms; "+
		"write n1 set x 1; advance 100ms; promote n2 wait; advance 1s").View()
	if got := latency.Waits(v, v.Exec(1).Machine)[0]; got.Resource != latency.OnDisk || got.Node != "n3" {
		t.Errorf("the write mostly waited for %s, want the disk of the other voter", got.Name())
	}
}
