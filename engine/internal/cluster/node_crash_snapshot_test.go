//go:build slow

package cluster

import (
	"fmt"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// TestCrashDuringSnapshots crashes a node at many moments while it writes and takes snapshots. Its
// life must end each time, or it could not start again.
func TestCrashDuringSnapshots(t *testing.T) {
	tier.Slow(t)
	const cluster = "cluster nodes=1 disk=3ms HeartbeatTimeout=10ms ElectionTimeout=10ms LeaderLeaseTimeout=10ms " +
		"SnapshotThreshold=1 SnapshotInterval=5ms TrailingLogs=5"
	inWorld(t, cluster, func(w *testWorld) {
		w.do("client rate=300 set=1")
		for i := range 12 {
			w.do("run until leader timeout=3s", fmt.Sprintf("advance %dus", 30_000+3977*i), "crash n1", "advance 1ms", "restart n1", "advance 100ms")
			if !w.Timeline().View().Node("n1").Up || w.Timeline().View().Newest(catalog.Node, "n1").Life() != uint32(i+2) {
				t.Fatalf("n1 did not come back from crash %d at %s", i+1, time.Duration(w.Now()))
			}
		}
	})
}
