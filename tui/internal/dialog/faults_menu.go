package dialog

import (
	"cmp"
	"slices"

	"raftscope/engine/truncation"
	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/grammar/resolve"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// FaultMenu returns the menu for what the cursor is on: a node, an operation in flight, an entry,
// or a client's call. For a call, it is about what the call is waiting for.
func FaultMenu(s *pane.Scene) *Menu {
	b := &builder{View: s.View, alias: s.Alias}
	name, entry := s.Node, uint64(0)
	if m := s.Machine(); name == "" && m.Known() {
		if o := FaultTarget(s, m); o.Known() {
			return NewMenu(b.operation(o, m)...)
		}
		name = m.Node()
		_, entry, _ = m.Position()
	}
	return b.nodeMenu(b.orLeader(name), entry)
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
