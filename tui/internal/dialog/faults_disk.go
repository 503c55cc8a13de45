package dialog

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// slower is the default of every delay. It is longer than usual disk writes and messages.
var slower = grammar.DelayRange{Lo: 20 * time.Millisecond, Hi: 20 * time.Millisecond}

// delayRule returns the rule that delays a kind of operation on some nodes.
func delayRule(kind string, g nodeGroup) grammar.Fault {
	return grammar.Fault{Verb: grammar.Delay, Ops: grammar.OpSelector{Kind: kind, Node: g.word()}, By: slower, Chance: 1}
}

// onceRule makes a fault a rule for the next operation of a kind on each node. It never says all: that is one rule, which would hit
// only the fastest node.
func onceRule(kind string, g nodeGroup, f grammar.Fault) grammar.Fault {
	f.Ops = grammar.OpSelector{Kind: kind, Node: g.list()}
	f.Count = 1
	f.Chance = 1
	return f
}

func (b *menuBuilder) diskItems(g nodeGroup, entry uint64) []MenuItem {
	all := []MenuItem{b.holdWrites(g), b.onEach(g, failWrite), b.onEach(g, b.crashAfterWrite), b.onEach(g, slowDisk), b.onEach(g, b.stopSyncing)}
	running := slices.IndexFunc(g.nodes, b.up)
	if running < 0 { // the events do not say what is wrong with such a disk
		return all
	}

	entry = b.entryToBreak(g.nodes[running], entry)
	unreadable := func(g nodeGroup) MenuItem { return b.unreadable(g, entry) }
	return append(all, b.onEach(g, b.fillDisk), b.onEach(g, unreadable))
}

// holdWrites offers to hold the next write of one node, or every write of several, as the shortcut for all nodes does.
func (b *menuBuilder) holdWrites(g nodeGroup) MenuItem {
	write := catalog.Append.Name()
	if g.isOne() {
		effect := "The next entries that " + g.name + " writes to its disk wait until you release them, and so does raft."
		return item("H", "hold next disk write", onceRule(write, g, grammar.Fault{Verb: grammar.Hold}), effect)
	}

	return b.onEach(g, func(g nodeGroup) MenuItem {
		rule := grammar.Fault{Verb: grammar.Hold, Ops: grammar.OpSelector{Kind: write, Node: g.word()}, Chance: 1}
		return item("H", "hold every write", rule, "On "+g.name+", new entries wait for the disk until you release them, and so does raft.")
	})
}

func failWrite(g nodeGroup) MenuItem {
	rule := onceRule(catalog.Append.Name(), g, grammar.Fault{Verb: grammar.Fail, With: "EIO"})
	effect := g.textFor("NODE cannot store its next entries: its disk reports an error.", "NODE cannot store their next entries: their disks report an error.")
	return item("f", "fail next disk write", rule, effect)
}

func (b *menuBuilder) crashAfterWrite(g nodeGroup) MenuItem {
	stored := "on disk"
	if g.has(b.skipsSyncs) {
		stored = "in its disk's cache"
	}

	rule := onceRule(catalog.Append.Name(), g, grammar.Fault{Verb: grammar.CrashAt, After: true})
	effect := g.textFor("NODE crashes when its next entries are "+stored+", before it can tell anybody.",
		"NODE each crash when they have written their next entries, before they can tell anybody.")
	return item("a", "crash after disk write", rule, effect)
}

func slowDisk(g nodeGroup) MenuItem {
	return editItem("w", g.textFor("slow disk", "slow disks"), delayRule(grammar.AnyDisk, g), "Every disk operation of "+g.name+" takes 20 ms longer.")
}

func (b *menuBuilder) fillDisk(g nodeGroup) MenuItem {
	full := grammar.Disk{Node: g.word(), State: grammar.DiskFull, OnlyGrowth: true}
	effect := g.textFor("Appends and snapshots fail on NODE, but it can still vote.", "Appends and snapshots fail on NODE, but they can still vote.")
	return refuseIf(item("n", "disk full", full, effect), !g.has(b.up), g.name+" is not running.")
}

// entryToBreak returns the given entry if a node can read it, or else the last one that it can read. It may have none.
func (b *menuBuilder) entryToBreak(name string, entry uint64) uint64 {
	last := b.LogSpan(name).Last
	lost := uint64(len(b.lostEntries(name)))
	for i := last; !b.canRead(name, entry) && i > 0 && last-i <= lost; i-- {
		entry = i
	}
	return entry
}

func (b *menuBuilder) lostEntries(name string) []string {
	_, text := b.BadDisk(name)
	return strings.Split(text, ", ")
}

func (b *menuBuilder) canRead(name string, index uint64) bool {
	isLost := slices.Contains(b.lostEntries(name), strconv.FormatUint(index, 10))
	return index > 0 && !isLost && len(b.LogBetween(name, index, index)) > 0
}

// unreadable offers to make an entry unreadable.
func (b *menuBuilder) unreadable(g nodeGroup, entry uint64) MenuItem {
	index := strconv.FormatUint(entry, 10)
	effect := g.textFor("NODE gets an error when it reads entry ", "NODE get an error when they read entry ") + index + "."
	it := editItem("u", "make entry unreadable", grammar.Disk{Node: g.word(), State: grammar.DiskUnreadable, Index: max(1, entry)}, effect)

	name := g.first()
	switch {
	case !b.up(name):
		return refuseIf(it, true, g.name+" is not running.")
	case !b.canRead(name, entry):
		return refuseIf(it, true, "The log of "+g.name+" has no entry that it could still read.")
	}
	fromLastLife := b.LogBetween(name, entry, entry)[0].BornEvent() < b.Newest(catalog.Node, name).BornEvent()
	return refuseIf(it, fromLastLife, g.name+" is starting, and has not read its log yet.")
}
