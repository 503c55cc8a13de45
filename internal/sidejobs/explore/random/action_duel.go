package random

import (
	"math/rand/v2"
	"time"

	"raftscope/replay/grammar"
)

// Raft's rules for commits and for changes of the members are about leaders that are interrupted before a majority has
// their first entry. Faults at random times hardly do that twice in a row. A duel does: two nodes take the leadership
// from each other, and each is replaced before its work is done.

// replicationReach is how far a leader gets with its entries.
type replicationReach int

const (
	reachNobody replicationReach = iota
	reachPartly                  // followers store one or two batches
	reachOne                     // one follower gets everything
)

// duel has the leader and a rival take turns. Each does some work, which mostly reaches nobody, so their logs diverge. The last
// one gets further.
func (t *trialRunner) duel(turns int, work func(leader, rival string), last replicationReach) {
	t.repairAll()
	t.until(electionTime, "leader and logs equal")
	t.do("advance %s", 2*t.cluster.CommitTimeout+t.roundTrip()) // until the followers know what is committed
	leader, rival := t.leader(), t.successor()
	if leader == "" || rival == "" {
		return
	}
	for left := turns; left > 0; left-- {
		r := last
		if left > 1 && !t.oneIn(6) {
			r = reachNobody
		}
		t.muffle(leader, rival, r)
		if !t.takeOver(leader, rival) {
			return
		}
		work(leader, rival)
		if r == reachPartly {
			t.interrupt(leader, rival)
		}
		t.do("advance %s", 2*t.roundTrip())
		t.do("clear all")
		leader, rival = rival, leader
	}
	if t.takeOver(leader, rival) {
		t.write()
	}
}

// muffle loses the entries that a leader sends, except for those that its reach allows. The rival gets none.
func (t *trialRunner) muffle(leader, rival string, r replicationReach) {
	deaf := []string{"all"}
	switch r {
	case reachPartly:
		deaf = []string{rival}
	case reachOne:
		deaf = without(t.nodes, leader, t.pickWord(without(t.nodes, leader, rival)...))
	}
	for _, node := range deaf {
		t.do("drop append-rpc %s>%s", leader, node)
	}
}

// interrupt loses what a leader sends after some follower has stored a batch or two.
func (t *trialRunner) interrupt(leader, rival string) {
	follower := t.pickWord(without(t.runningNodes(), leader, rival)...)
	for range pick(t.rnd, 1, 1, 2) {
		t.doOnNode(follower, "run until kind:append node:%s state:DONE timeout=1s")
	}
	t.do("drop append-rpc %s>all", leader)
}

// takeOver makes a node lead, if its log allows that, and waits until its rival knows.
func (t *trialRunner) takeOver(node, rival string) bool {
	if t.leader() == node {
		return true
	}
	return t.do("elect %s", node) && t.until(2*t.roundTrip(), "leader %s", node) && t.until(time.Second, "not leader %s", rival)
}

// roundTrip is enough time to store an entry on the leader and then on a follower, and to hear of that.
func (t *trialRunner) roundTrip() time.Duration { return 3 * (t.cluster.Net.Hi + t.cluster.Disk.Hi) }

// duelWithWrites is a duel in which clients write to each leader.
func (t *trialRunner) duelWithWrites() {
	t.duel(pick(t.rnd, 2, 3, 3, 3, 4), func(leader, _ string) { t.writeOn(leader, pick(t.rnd, 1, 2, 2), false) },
		pick(t.rnd, reachPartly, reachPartly, reachPartly, reachOne))
}

// duelWithChanges is a duel in which an operator changes the members on each leader, often to get rid of its rival.
func (t *trialRunner) duelWithChanges() {
	t.duel(pick(t.rnd, 1, 2, 2, 2, 3), func(_, rival string) {
		for range pick(t.rnd, 1, 1, 1, 2) {
			voters, _ := t.members()
			if outside := without(t.nodes, voters...); len(outside) > 0 && t.oneIn(3) {
				t.doOnNode(t.pickWord(outside...), "add voter %s")
			} else {
				t.doOnNode(t.pickWord(rival, rival, t.pickWord(voters...)), t.pickWord("remove %s", "demote %s"))
			}
		}
	}, pick(t.rnd, reachNobody, reachPartly, reachOne, reachOne))
}

// evenVoters often has four voters. Only with an even number can two single changes leave majorities that do not overlap.
func evenVoters(rnd *rand.Rand, c *grammar.Cluster) {
	if rnd.IntN(4) > 0 {
		c.Nodes, c.Voters, c.Nonvoters = pick(rnd, 4, 4, 5), 4, 0
	}
}
