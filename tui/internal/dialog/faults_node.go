package dialog

import (
	"slices"
	"strings"

	"raftscope/internal/explain/narrate"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/grid"
)

// nodeMenu returns the faults of a node, with a row to choose other nodes. entry is as for nodePage.
func (b *menuBuilder) nodeMenu(name string, entry uint64) *Menu {
	return b.withNodeBoxes(name, func(g nodeGroup) MenuPage { return b.nodePage(g, entry) })
}

// withNodeBoxes returns a menu with the page of a node, and a row to choose other nodes.
func (b *menuBuilder) withNodeBoxes(name string, pageOf func(nodeGroup) MenuPage) *Menu {
	roster := b.Roster()
	first := slices.Index(roster, name)
	if first < 0 || len(roster) == 1 {
		return NewMenu(pageOf(b.group(name)))
	}

	var names []string
	for _, node := range roster {
		names = append(names, b.name(node))
	}
	return newNodeMenu(names, first, func(checked []bool) MenuPage {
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
func (b *menuBuilder) nodePage(g nodeGroup, entry uint64) MenuPage {
	p := b.withActive(MenuPage{Title: "faults on " + g.name, First: "p", Columns: b.faultColumns(g, entry)})
	if g.isOne() {
		p.About = b.nodeActivity(g.first())
		p.First = b.likeliestKey(p, g.first())
	}
	return p
}

func (b *menuBuilder) faultColumns(g nodeGroup, entry uint64) []MenuColumn {
	return []MenuColumn{
		{Name: "node", Items: b.nodeItems(g)},
		{Name: "network", Items: append(b.networkItems(g), b.addNode()...)},
		{Name: "disk", Items: append(b.diskItems(g, entry), b.needSnapshot(g), b.interrupt(g))},
	}
}

// likeliestKey returns the choice to mark on the page of a node.
func (b *menuBuilder) likeliestKey(p MenuPage, name string) string {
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

// nodeActivity says what a node is doing.
func (b *menuBuilder) nodeActivity(name string) string {
	text := narrate.ActivityOf(b.View, name).Text
	if is := b.Node(name); is.Up {
		text = strings.TrimSuffix(strings.ToLower(is.Role)+", "+text, ", ")
	}
	return grid.Clean(text)
}

func (b *menuBuilder) nodeItems(g nodeGroup) []MenuItem {
	name := g.first()
	members := MenuItem{Key: "m", Label: "membership…", Effect: "Add or remove " + g.name + ", change its vote, or make it the leader.", Menu: NewMenu(b.members(name))}
	more := MenuItem{Key: "M", Label: "more…", Effect: "Timeouts, variables, the FSM, the files of " + g.name + ", and shortcuts for all nodes.", Menu: NewMenu(b.more(g))}

	all := []MenuItem{b.onEach(g, b.crash)}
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

func (b *menuBuilder) crash(g nodeGroup) MenuItem {
	effect := g.textFor("NODE loses what is not on its disk yet.", "NODE lose what is not on their disks yet.")
	if g.has(b.skipsSyncs) {
		effect = g.textFor("The process of NODE ends, but its disk's cache survives.", "The processes of NODE end, but their disks' caches survive.")
	}
	return item("c", "crash", grammar.Crash{Node: g.word()}, effect+" "+b.majorityWithout(g, down))
}

// restart offers to start the nodes of a group that are not running.
func (b *menuBuilder) restart(g nodeGroup) MenuItem {
	it := b.onEach(g, b.start)

	// start all skips the running nodes by itself, but it fails on an open queue.
	if g.isAll && !g.has(b.hasQueue) {
		return withLine(it, grammar.Start{}.String())
	}
	return it
}

// start uses the command start for several nodes, because that takes a list, and also nodes that have never run.
func (b *menuBuilder) start(g nodeGroup) MenuItem {
	hasRun := func(node string) bool { return b.Node(node).Life > 0 }
	var c grammar.Command = grammar.Start{Nodes: g.nodes}
	if !g.has(hasRun) {
		return item("r", "start", c, g.textFor("NODE starts", "NODE start")+" for the first time.")
	}

	if g.isOne() {
		c = grammar.Restart{Node: g.first()}
	}
	return item("r", "restart", c, g.textFor("NODE starts again, with what is on its disk.", "NODE start, with what is on their disks."))
}

func (b *menuBuilder) shutDown(g nodeGroup) MenuItem {
	effect := g.textFor("NODE stops cleanly. ", "NODE stop cleanly. ")
	return item("s", "shut down", grammar.Stop{Node: g.word()}, effect+b.majorityWithout(g, down))
}

func (b *menuBuilder) freeze(g nodeGroup) MenuItem {
	effect := g.textFor("NODE writes, sends and receives nothing. ", "NODE write, send and receive nothing. ")
	return item("z", "freeze", grammar.Freeze{Node: g.word()}, effect+b.majorityWithout(g, frozen))
}

func takeSnapshot(g nodeGroup) MenuItem {
	effect := g.textFor("NODE writes the contents of its FSM to disk.", "NODE write the contents of their FSMs to disk.")
	return item("C", "take a snapshot", grammar.Snapshot{Node: g.word()}, effect)
}
