package scenario

import (
	"errors"
	"reflect"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/load"
	"raftscope/replay/rules"
	"raftscope/sm"
)

// The beginnings of the scenarios below. n1 leads in all of them.
const (
	n1Leads = "timeouts n1 x0.5; start all; run until leader n1; run until idle\n"
	three   = "cluster seed=7 start=off\n" + n1Leads
	hung    = three + "hold append n1; write n1 set x 1\n"

	// n3 has stale entries, and nothing to compare the leader's with. See findings/trailing-zero.txt.
	refusing = "cluster seed=7 start=off TrailingLogs=0\nforge n1 n2 terms=1x4,3x4\nforge n3 terms=1x4,2x3 snapshot=4 from-index=5\n" + n1Leads
)

// TestLiveness runs each scenario for another 50 s. Most have a fault or an excuse, and must break no rule.
func TestLiveness(t *testing.T) {
	tier.SlowSweep(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	const (
		hangs   = "write-commits: n1 leads, but has committed no write for 17.2 s: its disk has hung in the write of entry "
		refuses = "follower-catches-up: n3 has been stuck at commit index 4 for 17.2 s, while its leader n1 is at 9: it refuses all entries"
	)
	for i, c := range []struct{ name, text, want string }{
		{"hung leader", hung, hangs},
		{"hung leader under load", hung + "client rate=2 node=n1", hangs},
		{"hung leader and a later write that times out", hung + "advance 10ms; write n1 set y 2 timeout=5s", hangs},
		{"hung leader whose only write times out", three + "hold append n1; demote n3; advance 10ms; write n1 set y 2 timeout=1s", hangs},
		{"hung leader, released after a timeout", hung + "advance 10ms; write n1 set y 2 timeout=1s; advance 5s; clear 1", ""},
		{"hung leader, released", hung + "advance 5s; clear 1", ""},
		{"hung leader and a follower down", hung + "crash n2", ""},
		{"hung leader and a follower that would hang", hung + "fail snapshot n2", ""},
		{"hung leader and a hung follower", hung + "hold append n2", ""},
		{"hung leader and a cut", hung + "cut n2 | n3", ""},
		{"hung leader and a healed cut", hung + "cut n2 | n3; advance 1s; heal", hangs},
		{"hung leader and a frozen node", hung + "freeze n2", ""},
		{"hung leader and a frozen outsider", strings.Replace(hung, "seed=7", "seed=7 nodes=4 voters=3", 1) + "freeze n4", ""},
		{"hung leader and an unreadable entry", hung + "disk n2 unreadable 1", ""},
		{"hung leader and a full disk", hung + "disk n2 full", ""},
		{"hung leader and lost votes", hung + "drop vote-rpc all>all", ""},
		{"hung leader and a cleared rule", hung + "crash n2; restart n2; drop vote-rpc all>all; clear 2", hangs},
		{"hung leader and a spent rule", hung + "drop heartbeat n1>n2 count=2", hangs},
		{"hung leader that nobody asks to write", three + "hold append n1", ""},
		{"hung follower", three + "hold append n2; write n1 set x 1", ""},
		{"slow write", three + "delay append n1 by=40s count=1; write n1 set x 1", ""},
		{"held state machine", three + "hold fsm n1 count=1; write n1 set x 1", ""},
		{"write during a transfer that fails", three + "drop timeout-now n1>n2 count=1; transfer n2; advance 50ms; write n1 set x 1", ""},
		{"write with the wrong value", three + "advance 20s; write n1 cas x 1 2", ""},
		{"write to a follower", three + "advance 20s; write n2 set x 1", ""},

		{"stuck follower", refusing, refuses},
		{"stuck follower and a node down", refusing + "crash n2", refuses},
		{"stuck follower that the majority needs", strings.Replace(refusing, "start all", "start n1 n3", 1),
			"follower-catches-up: n3 has been stuck at commit index 4 for 17.2 s, while its leader n1 has entries up to 9: it refuses"},
		{"stuck follower, down", refusing + "crash n3", ""},
		{"stuck follower, removed", refusing + "remove n3 wait", ""},
		{"follower in the longest backoff", three + "crash n3; write n1 set x 1; advance 21s; restart n3", ""},
		{"follower at a new address", three + "stop n3; address n3 10.0.0.9; restart n3; write n1 set x 1", ""},
		{"slow state machines", "cluster seed=7 start=off apply=300ms\n" + n1Leads + "write n1 set x 1 x200", ""},
		{"follower that is slow to catch up", "cluster seed=7 start=off MaxAppendEntries=1 net=20ms\nforge n1 n2 terms=1x900; timeouts n1 x0.5; start all", ""},
		{"follower with a long conflict", "cluster seed=7 start=off net=10ms\nforge n1 n2 terms=1x1,3x1100; forge n3 terms=1x1,2x1100; timeouts n1 x0.5; start all", ""},
		{"node that was never added", "cluster seed=7 nodes=4 voters=3 start=off\n" + n1Leads + "write n1 set x 1", ""},

		{"leader that stored its own removal", "cluster seed=7 nodes=2 start=off\n" + n1Leads + "write n1 set x 1 wait; cut n1 | n2; remove n1; advance 2s; heal",
			"leader-exists: nobody has led for 13.2 s. All voters are healthy, but no node that may campaign can get a majority with its log"},
		{"leader that has removed itself", three + "remove n1 wait", ""},
		{"reloaded long timeouts", three + "reload HeartbeatTimeout=1m ElectionTimeout=1m; crash n1", ""},
		{"no majority", three + "crash n1; crash n2", ""},
		{"two nodes, one down", "cluster seed=7 nodes=2 start=off\n" + n1Leads + "crash n2; write n1 set x 1", ""},
		{"removed node that does not know it", three + "crash n3; remove n3 wait; crash n1; restart n3", ""},
		{"nodes that were all wiped", three + "stop n1; stop n2; stop n3; forge n1 n2 n3 empty; start all", ""},
		{"leaders whose lease is too short", "cluster seed=7 LeaderLeaseTimeout=5ms", ""},
		{"disks slower than elections", "cluster seed=7 disk=3s", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SampleFew(t, i)
			t.Parallel()
			_, v, err := runText(t, c.text+"\nadvance 50s", Options{})
			if err != nil {
				t.Fatal(err)
			}
			got := v.Kept.BrokenRules()
			if c.want == "" && len(got) > 0 || c.want != "" && (len(got) != 1 || !strings.HasPrefix(got[0].String(), c.want)) {
				t.Errorf("violations: %v\nwant: %q", got, c.want)
			}
			if again := replayed(t, v.Kept, v.Status.At); !reflect.DeepEqual(again, got) {
				t.Errorf("the events alone give %v, but the run gave %v", again, got)
			}
		})
	}
}

// replayed returns the violations that a reader of the run's recording finds.
func replayed(t *testing.T, run *replay.Timeline, end sm.Time) []rules.Violation {
	t.Helper()
	again := replay.NewTimeline()
	err := again.AddKinds(engine.KindSpecs())
	for events := range run.View().Batches() {
		err = errors.Join(err, again.AppendPart(events))
	}
	if err != nil {
		t.Fatal(err)
	}
	again.EndInstant()
	load.SetEnd(again, end)
	return again.BrokenRules()
}

// TestLivenessAfterEachDisturbance: a node that stays stuck is reported once, and again after the next fault is healed.
func TestLivenessAfterEachDisturbance(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	_, v, err := runText(t, hung+"advance 40s; crash n2; restart n2; advance 40s", Options{})
	if err != nil || v.Broken != 2 {
		t.Errorf("%d violations (%v), want 2", v.Broken, err)
	}
}

// TestBreakInSilence: a breakpoint stops at a violation although no event comes with it.
func TestBreakInSilence(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	out, v, err := runText(t, hung+"break violation\nrun\nexpect violation write-commits\nadvance 1s\nwrite n2 set y 1 wait", Options{})
	if err != nil || !v.OK() || strings.Count(out, "stopped by breakpoint 1 (violation)") != 1 {
		t.Errorf("%v\n%s", err, out)
	}
}

// TestPatience also checks that package replay knows the defaults, which a recording leaves out.
func TestPatience(t *testing.T) {
	var defaults string
	for _, o := range grammar.Options() {
		if o.Name != "names" {
			defaults += " " + o.Name + "=" + o.Default
		}
	}
	const work = 173100 * time.Microsecond
	for options, want := range map[string]time.Duration{
		"":       13*time.Second + work,
		defaults: 13*time.Second + work,
		" HeartbeatTimeout=500ms ElectionTimeout=500ms": 10740*time.Millisecond + work,
		" rpc-timeout=10s":  20240*time.Millisecond + work,
		" nodes=7":          19*time.Second + work,
		" rpc-timeout=10ms": 0,
		" net=100ms..200ms": 0,
		" clock=wall":       0,
		" disk=soon":        0,
	} {
		run := replay.NewTimeline()
		if err := run.Append([]sm.Event{{Seq: 1, Type: sm.Command, Text: "cluster" + options}}); err != nil {
			t.Fatal(err)
		}
		if got := run.View().LivenessDeadline(); got != want {
			t.Errorf("cluster%s: %s, want %s", options, got, want)
		}
	}
}

// TestNoPatienceAfterLostEvents: a lost event may have been a fault.
func TestNoPatienceAfterLostEvents(t *testing.T) {
	run := replay.NewTimeline()
	err := run.Append([]sm.Event{{Seq: 1, Type: sm.Command, Text: "cluster"}, {Seq: 3, Type: sm.Note, Text: "after a gap"}})
	if got := run.View().LivenessDeadline(); got != 0 || err != nil {
		t.Errorf("%s (%v), want 0", got, err)
	}
}
