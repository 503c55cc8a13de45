package random

import (
	"math/rand/v2"

	"raftscope/replay/cond"
	"raftscope/replay/grammar"
)

var diskFamily = Family{
	Name: "disk", Doc: "disks that fail, are full, are slow, or hang",
	actions: []action{
		{weight: 5, traps: onConflict | onChange, do: (*trial).failAppend},             // fail an append
		{weight: 4, traps: onConflict, do: (*trial).failTruncate, shape: smallBatches}, // fail a truncation
		{weight: 3, traps: onElection, do: (*trial).failVote, shape: plainElections},   // fail a term or vote
		{weight: 3, traps: onInstall | onTakeover, do: (*trial).failAny},               // fail any disk operation
		{weight: 1, do: onVictim("disk %s full")},                                      // fill a disk
		{weight: 2, traps: onElection | onConflict, do: (*trial).slowDisk},             // slow a disk down
		{weight: 2, traps: onTakeover | onChange, do: (*trial).stallAppend},            // stall an append
		{weight: 4, do: (*trial).hangDisk},                                             // hang a disk
	},
}

func (t *trial) failAppend()   { t.fail("append") }
func (t *trial) failTruncate() { t.fail("truncate") }
func (t *trial) failVote()     { t.fail(t.one(grammar.MetaKeys()...)) }
func (t *trial) failAny()      { t.fail("disk") }

// fail makes disk operations of a kind fail. Some report the error although they are done.
func (t *trial) fail(kind string) {
	t.do("fail %s %s%s %s", kind, t.disks(), t.one("", "", "", "", "", " after"), t.one("count=1", "count=1", "count=1", "count=3", "p=0.5"))
}

func (t *trial) slowDisk() {
	t.do("delay %s %s by=%s", t.one("disk", "append", "append", "fsm"), t.disks(), t.one("50ms", "10ms..300ms", "3s count=1"))
}

func (t *trial) stallAppend() {
	t.on(t.victim(), "delay append %s by=%s count=1", t.one("300ms", "1s", "2s"))
}

func (t *trial) hangDisk() {
	t.on(t.victim(), "hold %[2]s %[1]s", t.one("append", "append", "disk", "meta", "fsm"))
}

// disks draws a victim or all nodes, for a rule.
func (t *trial) disks() string {
	if node := t.victim(); node != "" && (t.aimed || !t.chance(3)) {
		return node
	}
	return cond.AllNodes
}

// smallBatches often lets a request carry only a part of the entries in which two logs differ.
func smallBatches(rnd *rand.Rand, c *grammar.Cluster) {
	c.MaxAppendEntries = pick(rnd, 1, 1, 2, c.MaxAppendEntries)
}
