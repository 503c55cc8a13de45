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
func borrowTerm(c *plainCluster) bool {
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

// A heartbeat and a vote request store their terms at the same time, and the lower term stays.
func TestFallingTerm(t *testing.T) {
	c := newCluster(t)
	nodes := c.bootstrap("n1", "n2", "n3")
	n1, n2, n3 := nodes[0], nodes[1], nodes[2]
	c.write(n1, "a", n2, n3)
	c.deliver(isolate(n3))
	c.elect(n2)
	c.write(n2, "b", n1)
	lower := n2.CurrentTerm()

	// n3's disk stalls. It gets a vote request of the next term, and then a heartbeat of n2.
	resume := n3.store.turn()
	defer resume()
	c.deliver(func(m message) bool {
		_, asks := m.request.(*raft.RequestVoteRequest)
		return asks && m.caller == n1.id && m.callee == n3.id
	})
	c.campaign(n1)
	c.await("n3 to write the higher term", func() bool { return n3.store.waiting.Load() == 1 })
	c.deliver(func(m message) bool { return m.caller == n2.id && m.callee == n3.id && m.isHeartbeat() })
	c.await("n3 to write the lower term", func() bool {
		n2.VerifyLeader() // sends heartbeats now
		return n3.store.waiting.Load() == 2
	})

	c.deliver(func(message) bool { return false })
	resume()
	c.await("n3's term to go down", func() bool {
		voted, _ := n3.store.GetUint64([]byte("LastVoteTerm"))
		stored, _ := n3.store.GetUint64([]byte("CurrentTerm"))
		return voted == lower+1 && stored == lower
	})
}
