package plainraft

import (
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// A request without entries makes a follower apply a write that was never committed. That needs a
// long backoff, so the test runs in virtual time.
func TestEmptyCommit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t)
		c.virtual = true
		nodes := c.bootstrap("n1", "n2", "n3")
		n1, n2, n3 := nodes[0], nodes[1], nodes[2]
		c.write(n1, "old", n2, n3)

		// Only n1 stores the next write.
		c.deliver(isolate(n1))
		lost := n1.Apply([]byte("lost"), 0)
		c.await("n1 to store the write", func() bool { return n1.LastIndex() > n2.LastIndex() })

		// n2 is elected, but its disk stalls before it has stored its first entry. Each request to n1 fails.
		stalled := make(chan struct{})
		resume := sync.OnceFunc(func() { close(stalled) })
		defer resume()
		n2.store.stall.Store(&stalled)
		c.elect(n2)
		time.Sleep(3 * time.Second)

		// n2 has read the end of its log, and waits before it tries again. Meanwhile it commits its entry.
		resume()
		c.await("n2 to commit its entry", func() bool { return n2.CommitIndex() == n1.LastIndex() })
		c.deliver(everything)

		c.write(n2, "new", n1, n3)
		if err := c.result("the write", lost); !errors.Is(err, raft.ErrLeadershipLost) {
			t.Errorf("the write returned %v, expected %v", err, raft.ErrLeadershipLost)
		}
		c.expectValues(n1, "old", "lost", "new")
		c.expectValues(n2, "old", "new")
		c.expectValues(n3, "old", "new")
	})
}
