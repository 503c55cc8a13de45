//go:build slow

package plainraft

import (
	"sync"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/tier"
)

// rounds is how many elections must fail. Nothing changes between them, so all later ones fail too.
const rounds = 5

// Two of three voters are healthy, but elect nobody, because one has never heard of the other.
func TestUnknownCandidate(t *testing.T) {
	tier.Slow(t)
	c := newCluster(t)
	nodes := c.bootstrap("n1", "n2", "n3")
	n1, n2, n3, n4 := nodes[0], nodes[1], nodes[2], c.add("n4")
	c.write(n1, "old", n2, n3)

	// While n3 is down, n4 replaces n2. Both changes are committed.
	c.stop(n3)
	c.must(n1.AddVoter(n4.id, "n4", 0, 0).Error())
	c.must(n1.RemoveServer(n2.id, 0, 0).Error())
	c.stop(n1, n2, n4)

	votes := c.countPreVotes()
	c.start(n3, soon)
	c.start(n4, soon)
	c.await("n3 to refuse n4", func() bool { return votes.of(n4).refused >= rounds })
	// n3 campaigns too, but it only asks n1 and n2.
	if votes.of(n4).granted > 0 || votes.of(n3) != (tally{}) || n3.leads() || n4.leads() {
		t.Fatalf("n3 got %+v and n4 got %+v, expected only refusals for n4", votes.of(n3), votes.of(n4))
	}
	if n4.LastIndex() <= n3.LastIndex() {
		t.Errorf("n4's log ends at %d and n3's at %d, expected n4's to be longer", n4.LastIndex(), n3.LastIndex())
	}

	// It ends when a voter returns that knows n4.
	c.start(n1, soon)
	c.await("a leader", func() bool { return n1.leads() || n4.leads() })
}

// Both voters are healthy, but elect nobody, because only one has the entry that removes it.
func TestStuckRemoval(t *testing.T) {
	tier.Slow(t)
	c := newCluster(t)
	nodes := c.bootstrap("n1", "n2")
	n1, n2 := nodes[0], nodes[1]
	c.write(n1, "old", n2)

	c.deliver(isolate(n1))
	n1.RemoveServer(n1.id, 0, 0)
	c.await("n1 to store its removal", func() bool { return n1.LastIndex() > n2.LastIndex() })
	c.stop(n1, n2)

	votes := c.countPreVotes()
	c.start(n1, soon)
	c.start(n2, soon)
	c.await("n1 to refuse n2", func() bool { return votes.of(n2).refused >= rounds })
	if votes.of(n2).granted > 0 || votes.of(n1) != (tally{}) || n1.State() != raft.Follower {
		t.Errorf("n1 got %+v and n2 got %+v, expected that only n2 campaigns, in vain", votes.of(n1), votes.of(n2))
	}
}

// Two of three voters are healthy, but elect nobody, because one is a candidate that remembers the dead leader.
// With -defaults, that outlasts its campaigns.
func TestRememberedLeader(t *testing.T) {
	tier.Slow(t)
	c := newCluster(t)
	nodes := c.bootstrap("n1", "n2", "n3")
	n1, n2, n3 := nodes[0], nodes[1], nodes[2]
	c.write(n1, "old", n2, n3)
	c.deliver(isolate(n2))
	c.write(n1, "new", n3)

	// A late TimeoutNow arrives. While n2 stores its new term, it gets a heartbeat.
	resume := n2.store.turn()
	defer resume()
	c.campaign(n2)
	c.await("n2 to write its term", func() bool { return n2.store.waiting.Load() == 1 })
	c.deliver(func(m message) bool { return !m.involves(n2) || m.isHeartbeat() })
	c.await("n2 to know a leader", func() bool {
		n1.VerifyLeader() // sends heartbeats now
		_, leader := n2.LeaderWithID()
		return leader != ""
	})
	c.stop(n1, n3)
	resume()

	votes := c.countPreVotes()
	c.start(n3, soon)
	c.await("n2 to refuse n3", func() bool { return votes.of(n3).refused >= rounds })
	if _, leader := n2.LeaderWithID(); votes.of(n3).granted > 0 || n2.State() != raft.Candidate || leader != n1.id {
		t.Fatalf("n3 got %+v, and n2 is a %v with the leader %q", votes.of(n3), n2.State(), leader)
	}

	c.stop(n2)
	c.start(n2, never)
	c.await("n3 to lead", n3.leads)
}

// preVotes has the answers that each candidate got.
type preVotes struct {
	mu      sync.Mutex
	tallies map[raft.ServerID]tally
}

type tally struct{ granted, refused int }

// countPreVotes heals the network, and counts from now on.
func (c *plainCluster) countPreVotes() *preVotes {
	v := &preVotes{tallies: map[raft.ServerID]tally{}}
	c.deliver(func(m message) bool {
		if answer, ok := m.answer.(*raft.RequestPreVoteResponse); ok {
			v.count(m.caller, answer.Granted)
		}
		return true
	})
	return v
}

func (v *preVotes) count(candidate raft.ServerID, granted bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	t := v.tallies[candidate]
	if granted {
		t.granted++
	} else {
		t.refused++
	}
	v.tallies[candidate] = t
}

func (v *preVotes) of(candidate *node) tally {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.tallies[candidate.id]
}
