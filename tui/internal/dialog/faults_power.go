package dialog

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/base/reasons"
	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar"
)

const (
	noSyncKey   = "$" // every letter has a meaning already
	powerCutKey = "!"
)

// stopSyncing offers to let a node's disk skip its syncs.
func (b *builder) stopSyncing(name string, is grammar.Node) Item {
	n := b.name(name)
	effect := fmt.Sprintf("Writes on %s get fast, but stay in a cache for up to %.0f s. Then this menu can cut its power.", n, grammar.DefaultFlush.Seconds())
	it := item(noSyncKey, "stop syncing", grammar.Disk{Node: name, State: grammar.DiskNoSync}, effect)
	it = refuse(it, is.NoSync, "The disk of "+n+" has already stopped syncing.")
	return refuse(it, b.Timeline().WallClock(), "On the wall clock, the disks are real, and always sync.")
}

// cutPower offers a power cut for a node whose disk does not sync.
func (b *builder) cutPower(name string, is grammar.Node) Item {
	n := b.name(name)
	cut, _ := facts.PowerCutNow(b.View, name)

	effect := n + " crashes, and loses " + lossOf(cut) + "."
	if !is.Up && !is.Queue {
		effect = n + " stays down, and loses " + lossOf(cut) + "."
	}
	if back, ok := cut.Revived(); ok && cut.Cache.IsDirty {
		effect += " It gets its old " + back.Entries() + " back."
	}
	return item(powerCutKey, "cut its power", grammar.PowerCut(name, b.Roster()), effect)
}

// lossOf lists what a power cut takes.
func lossOf(cut reasons.PowerCut) string {
	if !cut.Cache.IsDirty {
		return "nothing that it has stored: its cache is empty"
	}

	var all []string
	if lost, ok := cut.Entries(); ok {
		all = append(all, lost.Entries())
	}
	if cut.ForgetsTerm() {
		all = append(all, fmt.Sprintf("its term %d", cut.Had.Term))
	}
	if cut.ForgetsVote() {
		all = append(all, fmt.Sprintf("its vote in term %d", cut.Had.VoteTerm))
	}

	if len(all) == 0 {
		return "no stored entry, term or vote"
	}
	return human.JoinAnd(all)
}
