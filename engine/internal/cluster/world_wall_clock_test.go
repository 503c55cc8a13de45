package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"raftscope/internal/explain/history"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// onWallClock returns a cluster on the wall clock. On a busy computer, it can lose its leader at any
// time, so a test may only wait for conditions.
func onWallClock(t *testing.T, options string) *testWorld {
	t.Helper()
	line := "cluster clock=wall HeartbeatTimeout=150ms ElectionTimeout=150ms LeaderLeaseTimeout=150ms CommitTimeout=10ms " + options
	w := &testWorld{World: New(enginetest.Cluster(t, line), Options{Dir: t.TempDir()}), t: t}
	t.Cleanup(w.Close)
	return w
}

// progress waits until clients have been told ok a few more times.
func (w *testWorld) progress() {
	w.t.Helper()
	w.do(fmt.Sprintf("run until count exec DONE >= %d timeout=2m", w.Timeline().View().Count(catalog.Exec, catalog.Done)+10))
}

// isTrue checks that the events contradict neither raft's rules nor each other.
func (w *testWorld) isTrue() {
	w.t.Helper()
	v := w.Timeline().View()
	for _, broken := range v.BrokenRules() {
		w.t.Errorf("%s: %s", broken.Rule, broken.Sentence)
	}
	if n, d := w.Counts().Violations, w.Timeline().Damage(); n > 0 || d.Events > 0 {
		w.t.Errorf("%d violations, and the timeline left out: %v", n, d.Reasons)
	}
	if verdict := history.CheckRun(context.Background(), v); !verdict.OK() {
		w.t.Error(verdict.Lines())
	}
}

func TestWallClockWithFaults(t *testing.T) {
	tier.FullOnly(t)
	w := onWallClock(t, "")
	w.do("run until leader timeout=2m", "client rate=100 keys=2 set=3 del=1 incr=1 cas=2 append=1 get=2")
	for _, fault := range [][2]string{
		{"crash n1", "restart n1"},
		{"stop n2", "restart n2"},
		{"cut n3 | n1 n2", "heal"},
		{"delay append n1 by=5ms ; snapshot n2", "clear all"},
		{"crash n1 ; crash n2 ; crash n3 ; start all", "crash n2 ; restart n2"},
	} {
		w.do(fault[0])
		w.progress()
		w.do(fault[1])
	}
	w.progress()
	w.do("client stop", "run until answered timeout=2m")
	w.isTrue()

	run := w.Timeline()
	if !run.WallClock() {
		t.Error("the timeline does not know that it is on the wall clock")
	}
	for i := range run.Events() {
		e := run.Event(i)
		m := run.Machine(e.Machine)
		if e.Type != sm.Attributed {
			continue
		}
		switch {
		case e.Key == catalog.AttrSentBefore && m.Kind().Model() == catalog.AppendRPC && strings.HasPrefix(m.Label(), "entries"):
			t.Fatalf("%s got its machine when it was sent, but it has %s", m.Name(), e.Key)
		case (e.Key == catalog.AttrClient || e.Key == catalog.AttrPrevIndex) && e.At != m.Born():
			t.Fatalf("%s got %s %d ns after its birth", m.Name(), e.Key, e.At-m.Born())
		}
	}
}

// Goroutines run in parallel, so a blind write could get between the read and the write of a cas.
func TestKeyLock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var k keyLock
		var began []string
		k.lock("x")
		for _, key := range []string{"x", "y"} {
			go k.whenFree(key, func() { began = append(began, key) })
			synctest.Wait()
		}
		k.unlock()
		synctest.Wait()
		if !slices.Equal(began, []string{"y", "x"}) {
			t.Errorf("the writes began in the order %q, want x last", began)
		}
	})
}

// A real write can complete after its node has crashed, so nobody may say that it never will.
func TestWallClockCrashDuringWrite(t *testing.T) {
	tier.FullOnly(t)
	w := onWallClock(t, "nodes=1")
	w.do("run until commit n1 >= 2 timeout=2m", "delay append n1 by=10s", "write n1 set x 1")
	w.do("run until count append writing >= 1 timeout=2m", "crash n1", "run until answered timeout=2m")
	w.expect("fate exec@1 undecided")
}

func TestWallClockRefusesToStop(t *testing.T) {
	w := onWallClock(t, "start=off")
	for _, line := range []string{"step", "run", "break leader", "truncate", "disk-queue n1 append 1"} {
		w.fails(ErrRefused, line, "wall clock")
	}
}
