package dialog

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/resolve"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
)

// able returns the item, as impossible if the engine would refuse its command because of the
// node's state.
func able(it Item, n grammar.Node) Item {
	if err := n.Refuses(it.does); err != nil {
		it.Refused = human.Sentence(grid.Clean(strings.ReplaceAll(err.Error(), "type: restart "+n.Name, "press r")))
	}
	return it
}

// forApp returns the items without those whose command a cluster with an app refuses.
func (b *builder) forApp(all []Item) []Item {
	cluster := grammar.Cluster{App: b.Timeline().App()}
	return slices.DeleteFunc(all, func(it Item) bool {
		return cluster.App != "" && cluster.Refuses(grammar.Recorded(it.Command)) != nil
	})
}

func (b *builder) state(name string) grammar.Node { return resolve.Node(b.View, name) }

func (b *builder) up(name string) bool { return resolve.IsUp(b.View, name) }

func (b *builder) leader() (string, replay.Members) { return resolve.Leader(b.View) }
