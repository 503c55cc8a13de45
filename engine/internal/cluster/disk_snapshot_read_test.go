package cluster

import (
	"testing"
	"time"

	"raftscope/sm/catalog"
)

// withFollowerBehind runs f when n3 is down, and needs the snapshot of its leader n1.
func withFollowerBehind(t *testing.T, options string, f func(w *testWorld)) {
	t.Helper()
	inWorld(t, "cluster leader=n1 TrailingLogs=2 "+options, func(w *testWorld) {
		w.do("run until leader", "advance 200ms", "crash n3", "write n1 set a 1 x10 wait", "snapshot n1 wait")
		f(w)
	})
}

func TestRulesKeepALeaderFromReadingItsSnapshot(t *testing.T) {
	for _, rule := range []string{"fail disk n1", "fail restore n1", "hold restore all", "delay restore n1 by=3s"} {
		withFollowerBehind(t, "", func(w *testWorld) {
			w.do(rule, "restart n3", "advance 2s")
			w.expect("leader n1", "count install n3 DONE = 0", "count restore n1 DONE = 0", "count restore n1 FAILED = 0")
			w.do("clear all", "advance 2s")
			w.expect("count install n3 DONE = 1", "states equal")
		})
	}
}

func TestLeaderCanEndWhileItReadsItsSnapshot(t *testing.T) {
	for _, end := range []string{"crash n1", "stop n1", "transfer n2", "remove n3"} {
		withFollowerBehind(t, "", func(w *testWorld) {
			w.do("hold restore n1", "restart n3", "advance 500ms")
			read := w.Timeline().View().Held()[0].Machine
			w.do(end, "advance 500ms", "clear all", "advance 1s")
			if read = w.Timeline().Machine(read.ID()); read.Now().Open() {
				t.Errorf("after %s, %s is still %s", end, read.Name(), read.Now().StateName())
			}
		})
	}
}

func TestLeaderReadsItsSnapshotAtTheDiskRate(t *testing.T) {
	withFollowerBehind(t, "snapshot-size=200MB disk-rate=100MB/s", func(w *testWorld) {
		w.do("restart n3", "run until count install n3 DONE = 1")
		if read := time.Duration(w.last(catalog.InstallRPC, "n1").Now().Number(catalog.AttrRead)); read.Round(100*time.Millisecond) != 2*time.Second {
			t.Errorf("the read took %s, want 2s", read)
		}
	})
}
