package dialog

import (
	"cmp"
	"slices"

	"raftscope/engine/truncation"
	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// FaultMenu returns the menu for the selected row. A message and a disk operation have their own, also once they have ended, and so
// has an entry while the FSM applies it. Any other row has the menu of its node. What a row waits for does not count, because that
// changes with each step, and letters act at once.
func FaultMenu(s *pane.Scene) *Menu {
	b := &builder{View: s.View, alias: s.Alias}
	m := s.Machine()
	switch {
	case s.Node != "" || !m.Known():
		return b.nodeMenu(b.orLeader(s.Node), 0)
	case sortOfRow(b.View, m) != noOperation:
		return NewMenu(b.operation(m)...)
	}

	_, entry, _ := m.Position()
	return b.nodeMenu(b.orLeader(m.Node()), entry)
}

// orLeader returns a name unless it is empty. Then it returns the leader, or else the first node.
func (b *builder) orLeader(name string) string {
	name = cmp.Or(name, b.Leader())
	if nodes := b.Roster(); name == "" && len(nodes) > 0 {
		return nodes[0]
	}
	return name
}

// builder makes the items of one moment.
type builder struct {
	replay.View
	alias *pane.Aliases

	cluster *truncation.Cluster // nil until a truncation is planned
}

// name returns what a node is called on the screen.
func (b *builder) name(node string) string { return grid.Clean(b.alias.Of(node)) }

func (b *builder) names(nodes []string) string {
	all := make([]string, len(nodes))
	for i, n := range nodes {
		all[i] = b.name(n)
	}
	return human.JoinAnd(all)
}

// item returns a choice that runs a command.
func item(key, label string, c grammar.Command, effect string) Item {
	line := c.String()
	return Item{Key: key, Label: label, Command: line, does: c, Effect: effect, Action: pane.Command{Line: line, Picked: true}}
}

// editItem returns a choice that opens the prompt, because the command has a value that people
// want to choose.
func editItem(key, label string, c grammar.Command, effect string) Item {
	it := item(key, label+"…", c, effect)
	it.Action = pane.Prompt{Text: it.Command}
	return it
}

// refuse returns the item, as impossible if holds is set.
func refuse(it Item, holds bool, why string) Item {
	if holds && it.Refused == "" {
		it.Refused = why
	}
	return it
}

// able returns the item, as impossible if the engine would refuse its command because of the
// node's state.
func able(it Item, n grammar.Node) Item {
	err := n.Refuses(it.does)
	if err == nil {
		return it
	}

	why := err.Error()
	switch it.does.(type) {
	case grammar.Stop, grammar.Crash:
		if !n.Up { // the error names a command, but this menu has a key for it
			why = n.Name + " is not running. To start it, press r"
		}
	}
	it.Refused = human.Sentence(grid.Clean(why))
	return it
}

// forApp returns the items without those whose command a cluster with an app refuses.
func (b *builder) forApp(all []Item) []Item {
	cluster := grammar.Cluster{App: b.Timeline().App()}
	return slices.DeleteFunc(all, func(it Item) bool {
		return cluster.App != "" && cluster.Refuses(it.does) != nil
	})
}

func (b *builder) state(name string) grammar.Node { return resolve.Node(b.View, name) }

func (b *builder) up(name string) bool { return resolve.IsUp(b.View, name) }

func (b *builder) leader() (string, replay.Members) { return resolve.Leader(b.View) }
