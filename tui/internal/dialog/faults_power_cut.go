package dialog

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
)

const (
	noSyncKey   = "$" // every letter has a meaning already
	powerCutKey = "!"
)

func (b *menuBuilder) skipsSyncs(node string) bool { return b.state(node).NoSync }

// stopSyncing offers to let disks skip their syncs.
func (b *menuBuilder) stopSyncing(g nodeGroup) MenuItem {
	effect := fmt.Sprintf("Writes on %s get fast, but stay in a cache for up to %.0f s. Then this menu can cut %s power.",
		g.name, grammar.DefaultFlush.Seconds(), g.textFor("its", "their"))
	it := item(noSyncKey, "stop syncing", grammar.Disk{Node: g.word(), State: grammar.DiskNoSync}, effect)
	it = refuseIf(it, b.skipsSyncs(g.first()), "The disk of "+g.name+" has already stopped syncing.")
	return refuseIf(it, b.Timeline().WallClock(), "On the wall clock, the disks are real, and always sync.")
}

// cutPower offers a power cut.
func (b *menuBuilder) cutPower(g nodeGroup) MenuItem {
	return item(powerCutKey, g.textFor("cut its power", "cut their power"), grammar.PowerCut(g.word(), b.Roster()), b.powerCutEffect(g))
}

func (b *menuBuilder) powerCutEffect(g nodeGroup) string {
	if !g.has(b.skipsSyncs) {
		return g.textFor("The disk of NODE syncs", "The disks of NODE sync") + ", so this is only a crash. To lose writes, first press " + noSyncKey + "."
	}
	if !g.isOne() {
		return g.textFor("NODE loses power. ", "NODE lose power. ") + b.lossesOf(g)
	}

	if is := b.state(g.first()); !is.Up && !is.Queue {
		return g.name + " stays down, and loses " + b.powerLoss(g.first())
	}
	return g.name + " crashes, and loses " + b.powerLoss(g.first())
}

// lossesOf says what a power cut takes from several nodes. Those that lose the same share a sentence.
func (b *menuBuilder) lossesOf(g nodeGroup) string {
	var losses []string
	losers := map[string][]string{}
	for _, node := range g.nodes {
		loss := b.powerLoss(node)
		if losers[loss] == nil {
			losses = append(losses, loss)
		}
		losers[loss] = append(losers[loss], node)
	}
	if len(losses) == 1 {
		return "Each one loses " + losses[0]
	}

	var all []string
	for _, loss := range losses {
		all = append(all, b.group(losers[loss]...).textFor("NODE loses ", "Each of NODE loses ")+loss)
	}
	return strings.Join(all, " ")
}

// powerLoss ends a sentence that says what a node loses in a power cut.
func (b *menuBuilder) powerLoss(node string) string {
	if !b.skipsSyncs(node) {
		return "nothing that it has stored: its disk syncs."
	}

	cut, _ := facts.PowerCutNow(b.View, node)
	if back, ok := cut.Revived(); ok && cut.Cache.IsDirty {
		return lossOf(cut) + ". It gets its old " + back.Entries() + " back."
	}
	return lossOf(cut) + "."
}

// lossOf lists what a power cut takes.
func lossOf(cut rules.PowerCut) string {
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
