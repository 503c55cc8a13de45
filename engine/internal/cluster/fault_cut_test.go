//go:build slow

package cluster

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// receivesSnapshot runs f while n3 receives a snapshot from n1, whose deadline is 3.5 s.
func receivesSnapshot(t *testing.T, seed int, f func(w *testWorld)) {
	inWorld(t, fmt.Sprint("cluster leader=n1 bandwidth=8Mbit snapshot-size=2MB TrailingLogs=1 seed=", seed), func(w *testWorld) {
		w.do("run until leader", "crash n3", "write n1 set a 1 x5 wait", "snapshot n1 wait", "restart n3", "run until kind:install")
		f(w)
	})
}

func TestSnapshotLearnsNothingThroughACut(t *testing.T) {
	tier.Slow(t)
	events := []string{"crash %s", "stop %s", "stop %s abruptly", "crash %s for=100ms", "freeze %s fully for=1s", "timeouts %s x2"}
	for seed := range tier.Size(48) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			receivesSnapshot(t, seed, func(w *testWorld) {
				random := rand.New(rand.NewPCG(uint64(seed), 0))
				pause := func() string { return fmt.Sprintf("advance %dms", 1+random.IntN(700)) }
				event := events[seed/2%len(events)]
				if seed%2 == 0 {
					w.do(pause(), "cut n1 | n2 n3", pause(), fmt.Sprintf(event, "n1"), "advance 5s")
					w.expect("install@1 processing")
					w.do("heal", "run until install@1 FAILED timeout=10ms")
				} else {
					w.do(pause(), "cut n3 | n1 n2", pause(), fmt.Sprintf(event, "n3"), "advance 2s")
					w.expect("install-rpc@last delivered or install-rpc@last answered")
				}
			})
		})
	}
}

func TestKeepaliveEndsASnapshotBehindACut(t *testing.T) {
	tier.Slow(t)
	needsSnapshot(t, func(w *testWorld) {
		w.do("cut n1 | n3 for=500ms", "advance 2s", "cut n1 | n2 n3", "advance 149s")
		w.expect("install@1 processing", "not leader")
		w.do(`run until kind:install text:"connection timed out" timeout=1001ms`, "run until leader n2")
		request := w.last(catalog.InstallRPC, "n1")
		if w.do("heal", "finish "+request.Name()); request.Now().Reason() != "connection reset by peer" {
			t.Errorf("the request is %s, with %q", request.Now().StateName(), request.Now().Reason())
		}
	})
}
