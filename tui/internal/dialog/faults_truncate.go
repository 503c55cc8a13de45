package dialog

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/base/majority"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// TruncationMenu returns the menu that asks what to truncate: the write or the entry at the cursor, or new entries on a node.
func TruncationMenu(s *pane.Scene) *Menu {
	b := &builder{View: s.View, alias: s.Alias}

	var items []Item
	if stake, ok := stakeAt(s); ok {
		it := b.loss(stake)
		it.times = b.newEntries(s.Node).times
		items = append(items, it)
	} else if s.Node == "" {
		items = append(items, b.newEntries(""))
	}

	marked := 0
	for _, name := range b.Roster() {
		if name == s.Node {
			marked = len(items)
		}
		items = append(items, b.newEntries(name))
	}

	alignRemarks(items)
	menu := NewMenu(Page{Title: "truncate what?", Columns: []Column{{Items: items}}})
	menu.at = marked
	return menu
}

// alignRemarks moves the remarks of some items into a column after their labels.
func alignRemarks(items []Item) {
	width := 0
	for _, it := range items {
		width = max(width, grid.Width(it.Label))
	}

	for i, it := range items {
		items[i].Label += strings.Repeat(" ", width-grid.Width(it.Label)+footGap) + it.remark
	}
}

// newEntries offers to make a node lose one new entry, or as many as a digit says. Without a name, the cluster chooses the node.
func (b *builder) newEntries(name string) Item {
	it := b.truncation(name, 1)
	it.Key = ""
	it.Label = "new entries on " + b.name(name)
	it.times = func(n int) Item { return b.truncation(name, n) }

	// A follower is cut off together with the leader, so the other voters must be a majority.
	leader, members := b.leader()
	mustLead := members.Of(name) == replay.Voter && len(members.Voters)-2 < majority.Of(len(members.Voters))
	switch {
	case name == "":
		it.Label = "new entries"
		it.remark = "on the node with the shortest plan"
	case name == leader:
		it.Label += " " + string(theme.Leader)
	case mustLead && it.Refused == "":
		it.remark = fmt.Sprintf("must lead first, with %d voters", len(members.Voters))
	}
	return it
}

// truncate offers to make a node truncate its log.
func (b *builder) truncate(name string) Item {
	it := b.truncation(name, 1)
	it.Key, it.Label, it.Command = "X", "truncate its log…", grammar.Truncate{Node: name}.String()
	it.Effect = "Shows step by step how " + b.name(name) + " gets entries that are never committed, and then removes them."
	it.Action, it.Menu = nil, NewMenu(b.truncations(name))
	return it
}

func (b *builder) truncations(name string) Page {
	p := Page{Title: "truncate the log of " + b.name(name), About: "how many entries?"}
	p.Columns = make([]Column, 3)
	for i := range 9 {
		c := &p.Columns[i/3]
		c.Items = append(c.Items, b.truncation(name, i+1))
	}
	return p
}

// truncation offers to make a node lose n entries.
func (b *builder) truncation(name string, n int) Item {
	c, entries := grammar.Truncate{Node: name, Entries: n}, human.Plural(n, "entry")
	effect := "Step by step, " + cmp.Or(b.name(name), "a node") + " gets " + entries + " that a majority never stores, and then removes " + human.Pick(n, "it.", "them.")
	if b.RunningClients() > 0 {
		effect += " Background clients add more."
	}
	it := item(strconv.Itoa(n), entries, c, effect)
	it.Action = pane.Truncate{Goal: c}
	if name != "" {
		it = able(it, b.state(name))
	}
	if b.Timeline().WallClock() {
		return refuse(it, true, "Its plan must stop the clock, and the wall clock cannot stop.")
	}
	_, members := b.leader()
	voters := len(members.Voters) // 0: not known yet
	return refuse(it, voters == 1 || voters == 2, "With fewer than three voters, only the node with the newest log can win an election.")
}
