package plainraft

import (
	"errors"
	"testing"

	"github.com/hashicorp/raft"
)

// A replaced leader stores a write with its successor's term, and is the only node that applies it.
func TestBorrowedTerm(t *testing.T) {
	// The old leader's main goroutine must be idle when the heartbeat arrives. It nearly always is,
	// but a test cannot wait for that.
	for range 5 {
		if borrowTerm(newCluster(t)) {
			return
		}
	}
	t.Error("the old leader refused the write 5 times")
}

// borrowTerm reports whether the old leader took the write.
func borrowTerm(c *cluster) bool {
	nodes := c.bootstrap("n1", "n2", "n3")
	n1, n2, n3 := nodes[0], nodes[1], nodes[2]
	c.write(n1, "old", n2, n3)

	// The first thing that n1 hears of the new term is a heartbeat.
	c.deliver(func(m message) bool { return !m.involves(n1) || m.callee == n1.id && m.isHeartbeat() })
	c.elect(n2)
	c.must(n2.VerifyLeader().Error()) // sends heartbeats now
	c.await("n1 to follow in the new term", func() bool { return n1.CurrentTerm() == n2.CurrentTerm() })

	err := c.result("the write", n1.Apply([]byte("lost"), 0))
	if errors.Is(err, raft.ErrNotLeader) {
		return false
	}
	if !errors.Is(err, raft.ErrLeadershipLost) {
		c.t.Fatalf("the write returned %v, expected %v", err, raft.ErrLeadershipLost)
	}

	c.deliver(everything)
	c.write(n2, "new", n1, n3)
	c.expectValues(n1, "old", "lost", "new")
	c.expectValues(n2, "old", "new")
	c.expectValues(n3, "old", "new")
	return true
}
