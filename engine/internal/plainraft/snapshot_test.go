package plainraft

import (
	"sync"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/raft"
)

// A node's own snapshot ends after it has installed a newer one. When it leads, it sends a follower
// the same snapshot again and again.
func TestSnapshotRace(t *testing.T) {
	c := newCluster(t)
	nodes := c.bootstrap("n1", "n2", "n3")
	n1, n2, n3 := nodes[0], nodes[1], nodes[2]
	c.write(n1, "a", n2, n3)

	// n2 begins a snapshot, which is slow.
	var writing atomic.Bool
	written := make(chan struct{})
	release := sync.OnceFunc(func() { close(written) })
	defer release()
	n2.fsm.beforePersist = func() {
		writing.Store(true)
		<-written
	}
	slow := n2.Snapshot()
	c.await("n2 to write its snapshot", writing.Load)

	// Meanwhile n2 misses writes that n1 compacts, so it installs n1's snapshot.
	c.deliver(isolate(n2))
	for _, value := range []string{"b", "c", "d"} {
		c.write(n1, value, n3)
	}
	config := n1.ReloadableConfig()
	config.TrailingLogs = 1
	c.must(n1.ReloadConfig(config))
	c.must(n1.Snapshot().Error())
	compacted := n1.LastIndex()
	c.deliver(func(m message) bool {
		r, ok := m.request.(*raft.AppendEntriesRequest)
		old := ok && !m.isHeartbeat() && r.PrevLogEntry < compacted // n1 may have prepared it before
		return !old && !m.involves(n3)
	})
	c.write(n1, "e", n2)

	release()
	c.must(c.result("n2's snapshot", slow))

	// n2 takes over. n3 lacks only the last write, but never gets it.
	c.elect(n2)
	var installs atomic.Int32
	c.deliver(func(m message) bool {
		if answer, ok := m.answer.(*raft.InstallSnapshotResponse); ok && answer.Success && m.caller == n2.id {
			installs.Add(1)
		}
		return m.caller != n1.id
	})
	c.await("n3 to install 10 snapshots", func() bool { return installs.Load() >= 10 })
	c.expectValues(n3, "a", "b", "c", "d")
}
