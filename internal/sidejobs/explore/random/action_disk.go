package random

import (
	"math/rand/v2"
	"time"

	"raftscope/replay/cond"
	"raftscope/replay/grammar"
)

var diskFamily = Family{
	Name: "disk", Doc: "disks that fail, are full, are slow, or hang",
	actions: []faultAction{
		{weight: 5, traps: onConflict | onChange, do: (*trialRunner).failAppend},             // fail an append
		{weight: 4, traps: onConflict, do: (*trialRunner).failTruncate, shape: smallBatches}, // fail a truncation
		{weight: 3, traps: onElection, do: (*trialRunner).failVote, shape: plainElections},   // fail a term or vote
		{weight: 3, traps: onInstall | onTakeover, do: (*trialRunner).failAny},               // fail any disk operation
		{weight: 1, do: onVictim("disk %s full")},                                            // fill a disk
		{weight: 2, traps: onElection | onConflict, do: (*trialRunner).slowDisk},             // slow a disk down
		{weight: 2, traps: onTakeover | onChange, do: (*trialRunner).stallAppend},            // stall an append
		{weight: 4, do: (*trialRunner).hangDisk},                                             // hang a disk
	},
}

func (t *trialRunner) failAppend()   { t.fail("append") }
func (t *trialRunner) failTruncate() { t.fail("truncate") }
func (t *trialRunner) failVote()     { t.fail(t.pickWord(grammar.MetaKeys()...)) }
func (t *trialRunner) failAny()      { t.fail("disk") }

// fail makes disk operations of a kind fail. Some report the error although they are done.
func (t *trialRunner) fail(kind string) {
	t.do("fail %s %s%s %s", kind, t.disks(), t.pickWord("", "", "", "", "", " after"), t.pickWord("count=1", "count=1", "count=1", "count=3", "p=0.5"))
}

func (t *trialRunner) slowDisk() {
	t.do("delay %s %s by=%s", t.pickWord("disk", "append", "append", "fsm"), t.disks(), t.pickWord("50ms", "10ms..300ms", "3s count=1"))
}

func (t *trialRunner) stallAppend() {
	t.doOnNode(t.victim(), "delay append %s by=%s count=1", t.pickWord("300ms", "1s", "2s"))
}

func (t *trialRunner) hangDisk() {
	t.doOnNode(t.victim(), "hold %[2]s %[1]s", t.pickWord("append", "append", "disk", "meta", "fsm"))
}

// disks draws a victim or all nodes, for a rule.
func (t *trialRunner) disks() string {
	if node := t.victim(); node != "" && (t.aimed || !t.oneIn(3)) {
		return node
	}
	return cond.AllNodes
}

// smallBatches often lets a request carry only a part of the entries in which two logs differ.
func smallBatches(rnd *rand.Rand, c *grammar.Cluster) {
	c.MaxAppendEntries = pick(rnd, 1, 1, 2, c.MaxAppendEntries)
}

var tornFamily = Family{
	Name: "torn", Doc: "appends that store only the first entries of a batch",
	actions: []faultAction{
		{weight: 2, do: (*trialRunner).tearBatch}, // tear a batch
	},
}

// tearBatch makes one of the next appends store only some entries. It sends enough writes at once to fill a batch.
func (t *trialRunner) tearBatch() {
	// The first write of a burst usually gets an append of its own.
	t.do("fail append %s wrote=%d %scount=1", t.disks(), pick(t.rnd, 1, 1, 2, 3), t.pickWord("", "skip=1 ", "skip=1 "))
	t.writeOn(t.leader(), batch, false)
}

var unreadableFamily = Family{
	Name: "unreadable", Doc: "log entries that a disk cannot read",
	actions: []faultAction{
		{weight: 1, do: (*trialRunner).spoilEntry},  // spoil an entry
		{weight: 1, do: (*trialRunner).spoilNeeded}, // spoil an entry that a follower needs
	},
}

// spoilEntry makes one of a node's last entries unreadable. Raft rarely reads older ones.
func (t *trialRunner) spoilEntry() {
	node := t.victim()
	last := t.view().Node(node).Last
	t.spoil(node, last-min(last, pick[uint64](t.rnd, 0, 0, 0, 1, 2, 5)))
}

// spoilNeeded lets a follower miss entries, and the leader cannot read one of them when it returns.
func (t *trialRunner) spoilNeeded() {
	node := t.follower()
	if !t.doOnNode(node, "crash %s") {
		return
	}
	t.write()
	t.spoil(t.leader(), t.view().Node(node).Last+t.rnd.Uint64N(2))
	t.do("restart %s", node)
	t.until(time.Second, "logs equal")
}

func (t *trialRunner) spoil(node string, index uint64) {
	t.doOnNode(node, "disk %s unreadable %d", max(index, 1))
}
