package dialog

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
)

const noLeaderForMembers = "Nobody leads, and only a leader can change the members."

// members returns the membership changes for a node.
func (b *builder) members(name string) Page {
	is, n := b.state(name), b.name(name)
	leader, _ := b.leader()
	of := func(key, label string, c grammar.Command, effect string) Item {
		it := able(item(key, label, c, effect), is)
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
	return Page{
		Title: "membership of " + n, About: about, Columns: []Column{{Items: []Item{
			of("A", "add it as a voter", change(grammar.AddVoter), n+" gets the log, and votes."),
			of("O", "add it as a non-voter", change(grammar.AddNonvoter), n+" gets the log, but does not vote."),
			of("P", "give it a vote", change(grammar.Promote), n+" votes from then on."),
			of("U", "take its vote away", change(grammar.Demote), n+" still gets the log, but does not vote."),
			of("R", "remove it", change(grammar.Remove), n+" gets no more entries, and does not vote."),
			refuse(transfer, is.Suffrage != replay.Voter, n+" has no vote, so it cannot lead."),
		}}},
	}
}

// more returns the rarer faults of a node, and faults on all nodes.
func (b *builder) more(name string) Page {
	is, n := b.state(name), b.name(name)
	terms := grammar.Forge{Nodes: []string{name}, Terms: []uint64{1, 1, 2}}
	empty := grammar.Forge{Nodes: []string{name}, Empty: true}
	moved := grammar.Address{Node: name, Address: "10.0.0.9"}
	rule := slowed(grammar.FSM, name)
	report := once(catalog.Append.Name(), name, grammar.Fault{Verb: grammar.Fail, With: "EIO", After: true})
	failed := once(grammar.FSM, name, grammar.Fault{Verb: grammar.Fail, With: "EIO"})
	wrong := once(grammar.FSM, name, grammar.Fault{Verb: grammar.Corrupt})
	node := []Item{
		editItem("K", "scale its timeouts", grammar.Timeouts{Node: name, Factor: 2}, n+" waits twice as long before it starts an election."),
		editItem("y", "slow FSM", rule, n+" needs 20 ms longer to apply an entry."),
		item("f", "fail next apply", failed, "The data of "+n+" lacks the next command. Raft ignores the error, and continues."),
		item("x", "corrupt next apply", wrong, n+" stores a wrong value for the next command. Raft does not notice."),
		item("J", "store next entries, but report an error", report, "The next entries are on the disk of "+n+", but its raft is told that they are not."),
		able(editItem("F", "write a new log", terms, n+" gets a log with entries of terms 1, 1 and 2, instead of its own."), is),
		able(item("E", "delete its files", empty, n+" starts with an empty disk, like a new node."), is),
		able(editItem("@", "give it a new address", moved, n+" listens there from its next start. The others still use the old one."), is),
		b.recover(name),
		{Key: "v", Label: "set a variable of raft…", Effect: "Break one of raft's rules on " + n + ", and see what it is for.", Menu: NewMenu(b.variables(name))},
	}
	if others := b.others(name); len(others) > 0 {
		thin := grammar.Bandwidth{Left: []string{name}, Right: others, Rate: 1e6}
		node = append(node, editItem("B", "limit its bandwidth", thin, "Each link of "+n+" carries 1 Mbit per second."))
	}
	if is.Queue {
		node = append(node, item("Q", "close its disk queue", grammar.DiskQueue{Node: name, Op: grammar.QueueClose}, "What has not begun fails. Then "+n+" can start again."))
	}
	allUp := !slices.ContainsFunc(b.Roster(), func(o string) bool { return !b.up(o) || b.Node(o).Stopping })
	hold := grammar.Fault{Verb: grammar.Hold, Ops: grammar.Ops{Kind: catalog.Append.Name(), Node: cond.AllNodes}, Chance: 1}
	slow := slowed(grammar.AnyDisk, cond.AllNodes)
	return Page{Title: "more faults on " + n, Columns: []Column{
		{Name: "node", Items: b.forApp(node)},
		{Name: "all nodes", Items: []Item{
			refuse(item("S", "start all nodes", grammar.Start{}, "All nodes that are not running start."), allUp, "All nodes are already running."),
			item("H", "hold every write", hold, "No node can store entries until you release them."),
			editItem("W", "slow disks", slow, "Every disk operation takes 20 ms longer."),
		}},
	}}
}

// recover returns the recovery of a node as the only voter.
func (b *builder) recover(name string) Item {
	c, is, n := grammar.Recover{Nodes: []string{name}, Peers: []string{name}}, b.Node(name), b.name(name)
	it := able(editItem("V", "recover it (peers.json)", c, n+" becomes the only voter, and its whole log counts as committed."), b.state(name))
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
func (b *builder) lastLoaded(name string) replay.NodeState {
	for v := b.View; ; {
		is, life := v.Node(name), v.Newest(catalog.Node, name)
		if is.Last > 0 || !life.Known() {
			return is
		}
		v = v.Timeline().At(life.BornEvent())
	}
}
