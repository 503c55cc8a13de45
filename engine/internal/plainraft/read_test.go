package plainraft

import (
	"sync"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/raft"
)

// VerifyLeader succeeds on a replaced leader, because of an answer to a request from before the call.
func TestLateAnswer(t *testing.T) {
	c := newCluster(t)
	nodes := c.bootstrap("n1", "n2", "n3")
	n1, n2, n3 := nodes[0], nodes[1], nodes[2]
	c.write(n1, "old", n2, n3)

	// One answer of n3 is slow.
	var held atomic.Bool
	arrive := make(chan struct{})
	release := sync.OnceFunc(func() { close(arrive) })
	defer release()
	c.deliver(func(m message) bool {
		if m.callee == n3.id && m.answer != nil && !m.isHeartbeat() && held.CompareAndSwap(false, true) {
			<-arrive
		}
		return true
	})
	c.await("an answer of n3", held.Load)

	c.handOver(n1, n2, isolate(n1))
	c.write(n2, "new")

	// The read begins only now. Its own heartbeats are lost.
	var asked atomic.Bool
	c.deliver(func(m message) bool {
		if m.caller == n1.id && m.callee == n3.id && m.isHeartbeat() {
			asked.Store(true)
		}
		return !m.involves(n1)
	})
	verified := n1.VerifyLeader()
	c.await("the heartbeat of VerifyLeader", asked.Load)
	release()

	c.must(c.result("VerifyLeader", verified))
	c.expectValues(n1, "old")
}

// VerifyLeader succeeds on a replaced leader that reaches only a non-voter.
func TestNonvoterRead(t *testing.T) {
	c := newCluster(t)
	nodes := c.bootstrap("n1", "n2", "n3")
	n1, n2, n3, n4 := nodes[0], nodes[1], nodes[2], c.add("n4")
	c.must(n1.AddNonvoter(n4.id, "n4", 0, 0).Error())
	c.write(n1, "old", n2, n3, n4)

	// The network splits into n1 and n4, and n2 and n3.
	c.handOver(n1, n2, func(m message) bool { return m.involves(n1) == m.involves(n4) })
	c.write(n2, "new")

	c.must(c.result("VerifyLeader", n1.VerifyLeader()))
	c.expectValues(n1, "old")
}

// handOver transfers the leadership. A partition begins as soon as the old leader has sent TimeoutNow.
func (c *plainCluster) handOver(from, to *node, partition filter) {
	c.deliver(func(m message) bool {
		if _, ok := m.request.(*raft.TimeoutNowRequest); ok {
			c.deliver(partition)
		}
		return true
	})
	from.LeadershipTransferToServer(to.id, raft.ServerAddress(to.id))
	c.await(string(to.id)+" to lead", to.leads)
}
