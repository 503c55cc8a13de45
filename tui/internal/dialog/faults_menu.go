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
	b := &menuBuilder{View: s.View, alias: s.Alias}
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
func (b *menuBuilder) orLeader(name string) string {
	name = cmp.Or(name, b.Leader())
	if nodes := b.Roster(); name == "" && len(nodes) > 0 {
		return nodes[0]
	}
	return name
}

// menuBuilder makes the items of one moment.
type menuBuilder struct {
	replay.View
	alias *pane.Aliases

	cluster *truncation.ClusterState // nil until a truncation is planned
}

// name returns what a node is called on the screen.
func (b *menuBuilder) name(node string) string { return grid.Clean(b.alias.Of(node)) }

func (b *menuBuilder) names(nodes []string) string {
	all := make([]string, len(nodes))
	for i, n := range nodes {
		all[i] = b.name(n)
	}
	return human.JoinAnd(all)
}

// item returns a choice that runs a command.
func item(key, label string, c grammar.Command, effect string) MenuItem {
	line := c.String()
	return MenuItem{Key: key, Label: label, Command: line, does: c, Effect: effect, Action: pane.RunCommand{Line: line, Picked: true}}
}

// editItem returns a choice that opens the prompt, because the command has a value that people
// want to choose.
func editItem(key, label string, c grammar.Command, effect string) MenuItem {
	it := item(key, label+"…", c, effect)
	it.Action = pane.OpenPrompt{Text: it.Command}
	return it
}

// refuseIf returns the item, as impossible if holds is set.
func refuseIf(it MenuItem, holds bool, why string) MenuItem {
	if holds && it.Refused == "" {
		it.Refused = why
	}
	return it
}

// checkState returns the item, as impossible if the engine would refuse its command because of the
// node's state.
func checkState(it MenuItem, n grammar.NodeStatus) MenuItem {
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
func (b *menuBuilder) forApp(all []MenuItem) []MenuItem {
	cluster := grammar.Cluster{App: b.Timeline().App()}
	return slices.DeleteFunc(all, func(it MenuItem) bool {
		return cluster.App != "" && cluster.Refuses(it.does) != nil
	})
}

func (b *menuBuilder) state(name string) grammar.NodeStatus { return resolve.Node(b.View, name) }

func (b *menuBuilder) up(name string) bool { return resolve.IsUp(b.View, name) }

func (b *menuBuilder) leader() (string, replay.Members) { return resolve.Leader(b.View) }
