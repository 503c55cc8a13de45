package cluster

import (
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// mostOpen returns the most writes that were in flight at one time.
func (w *testWorld) mostOpen() (most int) {
	t := w.Timeline()
	all := t.View().ByKind(catalog.Exec)
	for _, m := range all {
		open := 0
		for _, other := range all {
			if other.Born() <= m.Born() && t.AtTime(m.Born()).Of(other).Open() {
				open++
			}
		}
		most = max(most, open)
	}
	return most
}

func TestCallersWaitForTheirAnswers(t *testing.T) {
	tier.Slow(t)
	inWorld(t, "cluster leader=n1 nodes=1 disk=10ms", func(w *testWorld) {
		w.do("run until leader", "advance 100ms", "client concurrency=4 set=1 calls=40", "advance 1s")
		w.expect("count exec DONE = 40")
		if most := w.mostOpen(); most != 4 {
			t.Errorf("at most %d writes were in flight, want 4", most)
		}
	})
}

func TestRateLimitsCallers(t *testing.T) {
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.do("run until leader", "client concurrency=4 rate=10 set=1 for=950ms", "advance 2s")
		w.expect("count exec DONE = 10")
	})
}

func TestCallersPauseAfterAnError(t *testing.T) {
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.do("run until leader", "crash n3", "client concurrency=2 node=n3 set=1", "advance 1s")
		w.expect("count exec FAILED >= 20", "count exec FAILED <= 40")
	})
}

func TestCallersGiveUpOnlyWithATimeout(t *testing.T) {
	for client, done := range map[string]string{"client concurrency=2 set=1 calls=60": "= 0", "client concurrency=2 set=1 calls=60 timeout=500ms": ">= 40"} {
		inWorld(t, "cluster leader=n1", func(w *testWorld) {
			w.do("run until leader", "advance 100ms", client, "advance 1ms", "freeze n1 fully", "advance 5s")
			w.expect("count exec DONE " + done)
		})
	}
}

func TestClientPassesItsOptionsToItsCalls(t *testing.T) {
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.do("run until leader", "client concurrency=1 node=n2 get=1 stale=on calls=3", "client set=1 timeout=2s calls=1", "advance 2s")
		w.expect("count read DONE = 3")
		if timeout, _ := w.last(catalog.Exec, "").Now().Attr(catalog.AttrTimeout); timeout.Num != int64(2*time.Second) {
			t.Errorf("the write has the timeout %d", timeout.Num)
		}
	})
}

func TestCallersThatFailTogetherRepeat(t *testing.T) {
	tier.Slow(t)
	if !withoutPreemption(t) {
		return
	}
	digests := map[sm.Digest]bool{}
	for range 2 {
		inWorld(t, "cluster leader=n1", func(w *testWorld) {
			w.do("run until leader", "client concurrency=100 retry=on calls=200 size=1MB", "advance 20ms", "crash n1", "advance 10s")
			w.expect("answered")
			digests[w.Digest()] = true
		})
	}
	if len(digests) != 1 {
		t.Errorf("the runs differ: %v", digests)
	}
}
