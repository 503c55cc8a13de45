package dialog

import (
	"cmp"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/tui/internal/pane"
)

// TruncationMenu returns the menu that asks how many entries the selected node is to lose. Without one, the cluster
// chooses the node.
func TruncationMenu(s *pane.Scene) *Menu {
	b := &builder{View: s.View, alias: s.Alias}
	return NewMenu(b.truncations(s.Node))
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
	p := Page{Title: "truncate a log", About: "how many entries?"}
	if name != "" {
		p.Title = "truncate the log of " + b.name(name)
	}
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
