package dialog

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/grammar"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
)

// slower is the default of every delay. It is longer than usual disk writes and messages.
var slower = grammar.Range{Lo: 20 * time.Millisecond, Hi: 20 * time.Millisecond}

// slowed returns the rule that delays a kind of operation on a node.
func slowed(kind, node string) grammar.Fault {
	return grammar.Fault{Verb: grammar.Delay, Ops: grammar.Ops{Kind: kind, Node: node}, By: slower, Chance: 1}
}

// node returns the faults of a node. entry is the index of the entry that can be made unreadable, 0 for the
// last one.
func (b *builder) node(name string, entry uint64) Page {
	p := Page{
		Title: "faults on " + b.name(name), About: b.about(name), First: "p",
		Columns: []Column{
			{Name: "node", Items: b.nodeItems(name)},
			{Name: "network", Items: append(b.networkItems(name), b.addNode()...)},
			{Name: "disk", Items: append(b.diskItems(name, entry), b.needSnapshot(name))},
		},
	}
	p = b.withActive(p)
	isLateMessageDue := p.First != "p" && b.Leader() != "" // it was held for the next term
	if is := b.state(name); !is.Up && !is.Queue && !isLateMessageDue {
		p.First = "r"
	}
	if p.First == "p" && b.isolated(name) { // the next step is to heal it
		for _, it := range p.Columns[len(p.Columns)-1].Items {
			if it.Label == b.cutOffLabel(name) {
				p.First = it.Key
			}
		}
	}
	return p
}

// about says what a node is doing.
func (b *builder) about(name string) string {
	text := narrate.Doing(b.View, name).Text
	if is := b.Node(name); is.Up {
		text = strings.TrimSuffix(strings.ToLower(is.Role)+", "+text, ", ")
	}
	return grid.Clean(text)
}

func (b *builder) nodeItems(name string) []Item {
	is, n := b.state(name), b.name(name)
	of := func(key, label string, c grammar.Command, effect string) Item {
		return able(item(key, label, c, effect), is)
	}
	restart := of("r", "restart", grammar.Restart{Node: name}, n+" starts again, with what is on its disk.")
	if b.Node(name).Life == 0 {
		restart = of("r", "start", grammar.Start{Nodes: []string{name}}, n+" starts for the first time.")
	}

	crashes := []Item{of("c", "crash", grammar.Crash{Node: name}, n+" loses what is not on its disk yet. "+b.without(name, down))}
	if is.NoSync {
		crashes[0].Effect = "The process of " + n + " ends, but its disk's cache survives. " + b.without(name, down)
		crashes = append(crashes, b.cutPower(name, is))
	}
	return append(crashes,
		restart,
		of("s", "shut down", grammar.Stop{Node: name}, n+" stops cleanly. "+b.without(name, down)),
		of("z", "freeze", grammar.Freeze{Node: name}, n+" writes, sends and receives nothing. "+b.without(name, frozen)),
		b.timeout(name, is),
		b.elect(name, is),
		of("C", "take a snapshot", grammar.Snapshot{Node: name}, n+" writes the contents of its FSM to disk."),
		Item{Key: "m", Label: "membership…", Effect: "Add or remove " + n + ", change its vote, or make it the leader.", Menu: NewMenu(b.members(name))},
		b.truncate(name),
		Item{Key: "M", Label: "more…", Effect: "Timeouts, variables, the FSM, the files of " + n + ", and faults on all nodes.", Menu: NewMenu(b.more(name))},
	)
}

func (b *builder) networkItems(name string) []Item {
	n, one, others := b.name(name), []string{name}, b.others(name)
	if len(others) == 0 {
		return nil
	}
	to := !slices.ContainsFunc(others, func(o string) bool { return !b.IsCut(name, o) })
	from := !slices.ContainsFunc(others, func(o string) bool { return !b.IsCut(o, name) })
	messages := grammar.Ops{Kind: grammar.AnyMessage, From: name, To: cond.AllNodes}
	return []Item{
		refuse(item("p", "partition it", grammar.Cut{Left: one, Right: others}, n+" is cut off from everyone. "+b.without(name, cutOff)),
			to && from, n+" is already cut off from everyone."),
		refuse(item("o", "block what it sends", grammar.Cut{Left: one, Right: others, OneWay: true}, n+" still hears the others, but nobody hears "+n+"."),
			to, "Nobody hears "+n+" already."),
		refuse(item("i", "block what it hears", grammar.Cut{Left: others, Right: one, OneWay: true}, "The others still hear "+n+", but "+n+" hears nobody."),
			from, n+" hears nobody already."),
		editItem("d", "delay its messages", grammar.Fault{Verb: grammar.Delay, Ops: messages, By: slower, Chance: 1}, "Every request that "+n+" sends takes 20 ms longer."),
		editItem("D", "drop some messages", grammar.Fault{Verb: grammar.Drop, Ops: messages, Chance: 0.5}, "Half of the requests that "+n+" sends never arrive."),
	}
}

func (b *builder) diskItems(name string, entry uint64) []Item {
	is, n := b.state(name), b.name(name)
	write := catalog.Append.Name()
	stored := "on disk"
	if is.NoSync {
		stored = "in its disk's cache"
	}

	all := []Item{
		item("H", "hold next disk write", once(write, name, grammar.Fault{Verb: grammar.Hold}), "The next entries that "+n+" writes to its disk wait until you release them, and so does raft."),
		item("f", "fail next disk write", once(write, name, grammar.Fault{Verb: grammar.Fail, With: "EIO"}), n+" cannot store its next entries: its disk reports an error."),
		item("a", "crash after disk write", once(write, name, grammar.Fault{Verb: grammar.CrashAt, After: true}), n+" crashes when its next entries are "+stored+", before it can tell anybody."),
		editItem("w", "slow disk", slowed(grammar.AnyDisk, name), "Every disk operation of "+n+" takes 20 ms longer."),
		b.stopSyncing(name, is),
	}
	if !is.Up { // the events do not say what is wrong with its disk
		return all
	}
	full := grammar.Disk{Node: name, State: grammar.DiskFull, OnlyGrowth: true}
	return append(all, able(item("n", "disk full", full, "Appends and snapshots fail on "+n+", but it can still vote."), is), b.unreadable(name, entry))
}

// unreadable offers to make an entry unreadable: the given one, or the last one that is not.
func (b *builder) unreadable(name string, entry uint64) Item {
	_, text := b.BadDisk(name)
	lost := strings.Split(text, ", ")
	can := func(index uint64) bool {
		return index > 0 && !slices.Contains(lost, strconv.FormatUint(index, 10)) && len(b.LogBetween(name, index, index)) > 0
	}
	last := b.LogSpan(name).Last
	for i := last; !can(entry) && i > 0 && last-i <= uint64(len(lost)); i-- {
		entry = i
	}
	n := b.name(name)
	it := editItem("u", "make entry unreadable", grammar.Disk{Node: name, State: grammar.DiskUnreadable, Index: max(1, entry)}, n+" gets an error when it reads entry "+strconv.FormatUint(entry, 10)+".")
	if !can(entry) {
		return refuse(it, true, "The log of "+n+" has no entry that it could still read.")
	}
	fromLastLife := b.LogBetween(name, entry, entry)[0].BornEvent() < b.Newest(catalog.Node, name).BornEvent()
	return refuse(it, fromLastLife, n+" is starting, and has not read its log yet.")
}

// once makes a fault a rule for the next operation of a kind on a node.
func once(kind, node string, f grammar.Fault) grammar.Fault {
	f.Ops, f.Count, f.Chance = grammar.Ops{Kind: kind, Node: node}, 1, 1
	return f
}
