package random

import (
	"math/rand/v2"
	"time"

	"raftscope/replay/grammar"
)

var crashFamily = Family{
	Name: "crash", Doc: "nodes that crash, stop or freeze, alone or together",
	chores: []func(*trialRunner){(*trialRunner).bounce},
	actions: []faultAction{
		{weight: 3, do: onVictim("crash %s")},  // crash a node
		{weight: 2, do: (*trialRunner).bounce}, // restart a node
		{weight: 2, do: (*trialRunner).failOver},
		{weight: 2, stages: onTakeover, do: (*trialRunner).crashStranded},                     // crash the leader with unsent entries
		{weight: 4, stages: onElection, do: (*trialRunner).rollOutage},                        // elect with a stale candidate
		{weight: 7, do: (*trialRunner).duelWithWrites, shape: smallBatches},                   // interrupt new leaders
		{weight: 3, traps: onConflict | onChange | onInstall, do: (*trialRunner).crashAtDisk}, // crash at a disk write
		{weight: 6, traps: onElection, do: (*trialRunner).crashAtVote, shape: plainElections}, // crash at a term or vote
		{weight: 1, do: onVictim("stop %s")},                                                  // stop a node
		{weight: 2, do: onVictim("freeze %s")},                                                // freeze a node
	},
}

// bounce crashes a node and restarts it at once.
func (t *trialRunner) bounce() {
	if node := t.victim(); t.doOnNode(node, "crash %s") {
		t.do("restart %s", node)
	}
}

// failOver crashes the leader, and lets the others continue. Nodes that were down come back for that.
func (t *trialRunner) failOver() {
	down, old := without(t.nodes, t.runningNodes()...), t.leader()
	t.doOnNode(old, "crash %s")
	for _, node := range down {
		t.do("restart %s", node)
	}
	if t.until(electionTime, "leader") {
		t.write()
	}
}

// crashStranded crashes a leader that has entries which nobody else has. It restarts as soon as its
// successor has answered a write.
func (t *trialRunner) crashStranded() {
	t.until(time.Second, "logs equal") // a successor that lags would lose
	old, rest := t.strandLeader()
	if len(rest) < 2 {
		return
	}
	t.do("advance 50ms")
	t.do("crash %s", old)
	t.heal()
	next := t.pickWord(rest...)
	t.trap(onTakeover, next)
	if t.do("elect %s", next) && t.until(time.Second, "leader %s", next) {
		t.writeOn(next, 1, true)
	}
	t.do("restart %s", old)
}

// rollOutage stages elections in which one candidate lacks a committed write. A follower misses the
// write, and comes back when the leader crashes. Often it is a former leader.
func (t *trialRunner) rollOutage() {
	for range pick(t.rnd, 1, 2, 3) {
		t.restartAll()
		t.until(electionTime, "leader")
		stale := t.leader()
		if t.oneIn(4) || !t.doOnNode(stale, "crash %s") || !t.do("restart %s", stale) || !t.until(electionTime, "leader") || stale == t.leader() {
			stale = t.follower()
		}
		if !t.doOnNode(stale, "crash %s") {
			return
		}
		t.writeOn(t.leader(), 1, true)
		voter := t.follower()
		t.trap(onElection, voter)
		t.doOnNode(t.leader(), "crash %s")
		t.do("restart %s", stale)
		if voter != "" && t.until(electionTime, "leader or state %s CRASHED", voter) && !t.isUp(voter) {
			t.do("restart %s", voter)
			t.until(electionTime, "leader")
		}
	}
}

// plainElections often turns pre-votes off, so that more candidates ask for real votes.
func plainElections(rnd *rand.Rand, c *grammar.Cluster) { c.PreVoteDisabled = rnd.IntN(4) > 0 }

// crashAtDisk crashes a node right before or after its next disk operation of some kind.
func (t *trialRunner) crashAtDisk() {
	t.do("crash %s %s %s count=1", t.pickWord("append", "append", "truncate", "meta", "disk"), t.disks(), t.pickWord("before", "after"))
}

// crashAtVote crashes a node between the single writes of its term and vote.
func (t *trialRunner) crashAtVote() {
	t.do("crash %s %s after count=1", t.pickWord("current-term", "last-vote-term", "last-vote-term"), t.disks())
}
