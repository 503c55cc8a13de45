package dialog

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

const noLeaderForMembers = "Nobody leads, and only a leader can change the members."

// members returns the membership changes for a node.
func (b *menuBuilder) members(name string) MenuPage {
	is, n := b.state(name), b.name(name)
	leader, _ := b.leader()
	of := func(key, label string, c grammar.Command, effect string) MenuItem {
		it := checkState(item(key, label, c, effect), is)
		if leader == "" {
			it.Refused = noLeaderForMembers
		}
		return it
	}
	change := func(verb grammar.ChangeVerb) grammar.Change { return grammar.Change{Verb: verb, Node: name} }
	handsOver := b.name(leader) + " hands its leadership over to " + n + "."
	if b.IsCut(leader, name) || b.IsCut(name, leader) {
		handsOver = b.name(leader) + " tries to hand its leadership over to " + n + ". That fails, because the link between them is cut."
	}
	transfer := of("L", "make it the leader", grammar.Transfer{Node: name}, handsOver)
	about := b.Suffrage(name)
	if about == replay.Outside {
		about = "not a member"
	}
	return MenuPage{
		Title: "membership of " + n, About: about, Columns: []MenuColumn{{Items: []MenuItem{
			of("A", "add it as a voter", change(grammar.AddVoter), n+" gets the log, and votes."),
			of("O", "add it as a non-voter", change(grammar.AddNonvoter), n+" gets the log, but does not vote."),
			of("P", "give it a vote", change(grammar.Promote), n+" votes from then on."),
			of("U", "take its vote away", change(grammar.Demote), n+" still gets the log, but does not vote."),
			of("R", "remove it", change(grammar.Remove), n+" gets no more entries, and does not vote."),
			refuseIf(transfer, is.Suffrage != replay.Voter, n+" has no vote, so it cannot lead."),
		}}},
	}
}

// more returns the rarer faults of some nodes, and shortcuts for all nodes.
func (b *menuBuilder) more(g nodeGroup) MenuPage {
	name := g.first()
	is := b.state(name)
	moved := grammar.Address{Node: name, Address: "10.0.0.9"}
	address := checkState(editItem("@", "give it a new address", moved, g.name+" listens there from its next start. The others still use the old one."), is)
	variable := MenuItem{Key: "v", Label: "set a variable of raft…", Effect: "Break one of raft's rules on " + g.name + ", and see what it is for.", Menu: NewMenu(b.variables(name))}

	var all []MenuItem
	for _, build := range []func(nodeGroup) MenuItem{scaleTimeouts, slowFSM, failApply, corruptApply, reportError, forgeLog, deleteFiles} {
		all = append(all, b.onEach(g, build))
	}
	all = append(all,
		onlyForOne(g, address, "Each node needs its own address."),
		b.onEach(g, b.recover),
		onlyForOne(g, variable, "Each node has its own values."),
	)
	if len(b.others(name)) > 0 {
		all = append(all, b.limitBandwidth(g))
	}
	if g.has(b.hasQueue) {
		all = append(all, b.onEach(g, b.closeQueue))
	}

	return MenuPage{Title: "more faults on " + g.name, Columns: []MenuColumn{
		{Name: "node", Items: b.forApp(all)},
		{Name: "all nodes", Items: b.shortcuts()},
	}}
}

// shortcuts returns choices of the first page, as they are if all nodes are chosen.
func (b *menuBuilder) shortcuts() []MenuItem {
	all := b.allNodes()

	start := b.restart(all)
	start.Key = "S"
	start.Label = "start all nodes"

	slow := b.onEach(all, slowDisk)
	slow.Key = "W"

	return []MenuItem{start, b.holdWrites(all), slow}
}

func scaleTimeouts(g nodeGroup) MenuItem {
	effect := g.textFor("NODE waits twice as long before it starts an election.", "NODE wait twice as long before they start an election.")
	return editItem("K", g.textFor("scale its timeouts", "scale their timeouts"), grammar.Timeouts{Node: g.word(), Factor: 2}, effect)
}

func slowFSM(g nodeGroup) MenuItem {
	effect := g.textFor("NODE needs 20 ms longer to apply an entry.", "NODE need 20 ms longer to apply an entry.")
	return editItem("y", "slow FSM", delayRule(grammar.FSM, g), effect)
}

func failApply(g nodeGroup) MenuItem {
	rule := onceRule(grammar.FSM, g, grammar.Fault{Verb: grammar.Fail, With: "EIO"})
	return item("f", "fail next apply", rule, "The data of "+g.name+" lacks the next command. Raft ignores the error, and continues.")
}

func corruptApply(g nodeGroup) MenuItem {
	rule := onceRule(grammar.FSM, g, grammar.Fault{Verb: grammar.Corrupt})
	return item("x", "corrupt next apply", rule, g.textFor("NODE stores", "NODE store")+" a wrong value for the next command. Raft does not notice.")
}

func reportError(g nodeGroup) MenuItem {
	rule := onceRule(catalog.Append.Name(), g, grammar.Fault{Verb: grammar.Fail, With: "EIO", After: true})
	effect := g.textFor("The next entries are on the disk of NODE, but its raft is told that they are not.",
		"The next entries are on the disks of NODE, but raft is told that they are not.")
	return item("J", "store next entries, but report an error", rule, effect)
}

func forgeLog(g nodeGroup) MenuItem {
	effect := g.textFor("NODE gets a log with entries of terms 1, 1 and 2, instead of its own.", "NODE get a log with entries of terms 1, 1 and 2, instead of their own.")
	return editItem("F", "write a new log", grammar.Forge{Nodes: g.nodes, Terms: []uint64{1, 1, 2}}, effect)
}

func deleteFiles(g nodeGroup) MenuItem {
	effect := g.textFor("NODE starts with an empty disk, like a new node.", "NODE start with empty disks, like new nodes.")
	return item("E", g.textFor("delete its files", "delete their files"), grammar.Forge{Nodes: g.nodes, Empty: true}, effect)
}

func (b *menuBuilder) hasQueue(node string) bool { return b.state(node).Queue }

func (b *menuBuilder) closeQueue(g nodeGroup) MenuItem {
	c := grammar.DiskQueue{Node: g.word(), Op: grammar.QueueClose}
	it := item("Q", g.textFor("close its disk queue", "close their disk queues"), c, "What has not begun fails. Then "+g.name+" can start again.")
	return refuseIf(it, !g.has(b.hasQueue), g.name+" has no open queue.")
}

// recover returns the recovery of some nodes as the only voters.
func (b *menuBuilder) recover(g nodeGroup) MenuItem {
	effect := g.textFor("NODE becomes the only voter, and its whole log counts as committed.", "NODE become the only voters, and their whole logs count as committed.")
	it := editItem("V", g.textFor("recover it", "recover them")+" (peers.json)", grammar.Recover{Nodes: g.nodes, Peers: g.nodes}, effect)
	if !g.isOne() {
		return it
	}

	name, n := g.first(), g.name
	is := b.Node(name)
	it = checkState(it, b.state(name))
	_, unreadable := facts.BadDisk(b.View, name)
	log := b.lastLoaded(name)
	lacks := slices.ContainsFunc(strings.Split(unreadable, ", "), func(text string) bool {
		index, _ := strconv.ParseUint(text, 10, 64)
		return log.Snapshot < index && index <= log.Last
	})
	switch {
	case it.Refused != "":
	case is.Term == 0 && is.Last == 0 && b.ForgedLog(name).Term == 0:
		it.Refused = n + " is empty, and raft does not recover an empty node."
	case lacks:
		it.Refused = n + " cannot read an entry, and a recovery reads them all."
	}
	return it
}

// lastLoaded returns a node as it was when it last showed a log. A life that ends before raft has read
// the log shows none, although the files still have it.
func (b *menuBuilder) lastLoaded(name string) replay.NodeState {
	for v := b.View; ; {
		is, life := v.Node(name), v.Newest(catalog.Node, name)
		if is.Last > 0 || !life.Known() {
			return is
		}
		v = v.Timeline().At(life.BornEvent())
	}
}
