package dialog

import (
	"slices"
	"strings"

	"raftscope/internal/explain/narrate"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/grid"
)

// nodeMenu returns the faults of a node, with a row to choose other nodes. entry is as for nodePage.
func (b *builder) nodeMenu(name string, entry uint64) *Menu {
	return b.withNodeBoxes(name, func(g group) Page { return b.nodePage(g, entry) })
}

// withNodeBoxes returns a menu with the page of a node, and a row to choose other nodes.
func (b *builder) withNodeBoxes(name string, pageOf func(group) Page) *Menu {
	roster := b.Roster()
	first := slices.Index(roster, name)
	if first < 0 || len(roster) == 1 {
		return NewMenu(pageOf(b.group(name)))
	}

	var names []string
	for _, node := range roster {
		names = append(names, b.name(node))
	}
	return newNodeMenu(names, first, func(checked []bool) Page {
		var chosen []string
		for i, node := range roster {
			if checked[i] {
				chosen = append(chosen, node)
			}
		}
		return pageOf(b.group(chosen...))
	})
}

// nodePage returns the faults of some nodes. entry is the index of the entry that can be made unreadable, 0 for the
// last one.
func (b *builder) nodePage(g group, entry uint64) Page {
	p := b.withActive(Page{Title: "faults on " + g.name, First: "p", Columns: b.faultColumns(g, entry)})
	if g.isOne() {
		p.About = b.about(g.first())
		p.First = b.likeliestKey(p, g.first())
	}
	return p
}

func (b *builder) faultColumns(g group, entry uint64) []Column {
	return []Column{
		{Name: "node", Items: b.nodeItems(g)},
		{Name: "network", Items: append(b.networkItems(g), b.addNode()...)},
		{Name: "disk", Items: append(b.diskItems(g, entry), b.needSnapshot(g), b.interrupt(g))},
	}
}

// likeliestKey returns the choice to mark on the page of a node.
func (b *builder) likeliestKey(p Page, name string) string {
	isLateMessageDue := p.First != "p" && b.Leader() != "" // it was held for the next term
	if is := b.state(name); !is.Up && !is.Queue && !isLateMessageDue {
		return "r"
	}
	if p.First == "p" && b.isolated(name) { // the next step is to heal it
		for _, it := range p.Columns[len(p.Columns)-1].Items {
			if it.Label == b.cutOffLabel(name) {
				return it.Key
			}
		}
	}
	return p.First
}

// about says what a node is doing.
func (b *builder) about(name string) string {
	text := narrate.Doing(b.View, name).Text
	if is := b.Node(name); is.Up {
		text = strings.TrimSuffix(strings.ToLower(is.Role)+", "+text, ", ")
	}
	return grid.Clean(text)
}

func (b *builder) nodeItems(g group) []Item {
	name := g.first()
	members := Item{Key: "m", Label: "membership…", Effect: "Add or remove " + g.name + ", change its vote, or make it the leader.", Menu: NewMenu(b.members(name))}
	more := Item{Key: "M", Label: "more…", Effect: "Timeouts, variables, the FSM, the files of " + g.name + ", and shortcuts for all nodes.", Menu: NewMenu(b.more(g))}

	all := []Item{b.onEach(g, b.crash)}
	if !g.isOne() || b.skipsSyncs(name) { // people look for a power cut of several nodes before they know that it needs such a disk
		all = append(all, b.onEach(g, b.cutPower))
	}
	return append(all,
		b.restart(g),
		b.onEach(g, b.shutDown),
		b.onEach(g, b.freeze),
		b.onEach(g, b.expireTimers),
		onlyForOne(g, b.elect(name, b.state(name)), "Only one node can take over the leadership."),
		b.onEach(g, takeSnapshot),
		onlyForOne(g, members, "Raft changes one member at a time."),
		onlyForOne(g, b.truncate(name), "A truncation is planned for a single log."),
		more,
	)
}

func (b *builder) crash(g group) Item {
	effect := g.say("NODE loses what is not on its disk yet.", "NODE lose what is not on their disks yet.")
	if g.has(b.skipsSyncs) {
		effect = g.say("The process of NODE ends, but its disk's cache survives.", "The processes of NODE end, but their disks' caches survive.")
	}
	return item("c", "crash", grammar.Crash{Node: g.word()}, effect+" "+b.without(g, down))
}

// restart offers to start the nodes of a group that are not running.
func (b *builder) restart(g group) Item {
	it := b.onEach(g, b.start)

	// start all skips the running nodes by itself, but it fails on an open queue.
	if g.isAll && !g.has(b.hasQueue) {
		return withLine(it, grammar.Start{}.String())
	}
	return it
}

// start uses the command start for several nodes, because that takes a list, and also nodes that have never run.
func (b *builder) start(g group) Item {
	hasRun := func(node string) bool { return b.Node(node).Life > 0 }
	var c grammar.Command = grammar.Start{Nodes: g.nodes}
	if !g.has(hasRun) {
		return item("r", "start", c, g.say("NODE starts", "NODE start")+" for the first time.")
	}

	if g.isOne() {
		c = grammar.Restart{Node: g.first()}
	}
	return item("r", "restart", c, g.say("NODE starts again, with what is on its disk.", "NODE start, with what is on their disks."))
}

func (b *builder) shutDown(g group) Item {
	effect := g.say("NODE stops cleanly. ", "NODE stop cleanly. ")
	return item("s", "shut down", grammar.Stop{Node: g.word()}, effect+b.without(g, down))
}

func (b *builder) freeze(g group) Item {
	effect := g.say("NODE writes, sends and receives nothing. ", "NODE write, send and receive nothing. ")
	return item("z", "freeze", grammar.Freeze{Node: g.word()}, effect+b.without(g, frozen))
}

func takeSnapshot(g group) Item {
	effect := g.say("NODE writes the contents of its FSM to disk.", "NODE write the contents of their FSMs to disk.")
	return item("C", "take a snapshot", grammar.Snapshot{Node: g.word()}, effect)
}
