package tree

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
)

// peerOf returns the receiver of a message.
func peerOf(message replay.MachineView) string {
	_, to, _ := message.Ends()
	return to
}

// byPeer orders messages like the rows of their receivers above the tree.
func byPeer(roster []string) func(a, b replay.MachineView) int {
	return func(a, b replay.MachineView) int {
		return cmp.Compare(slices.Index(roster, peerOf(a)), slices.Index(roster, peerOf(b)))
	}
}

// sortFollowers puts the messages below each row into the order of the nodes. A leader sends them in any order. The other rows
// keep their places.
func (g *rowBuilder) sortFollowers() {
	all := slices.Clone(g.rows)
	compare := byPeer(g.v.Roster())
	isMessage := func(i int) bool { return facts.IsMessage(all[i].MachineView) }

	var add func(i, parent int)
	add = func(i, parent int) {
		at := len(g.rows)
		g.rows = append(g.rows, all[i])
		g.rows[at].Parent = parent

		var effects, messages []int
		for k := i + 1; k < len(all) && all[k].Depth > all[i].Depth; k++ {
			if all[k].Parent != i {
				continue
			}
			effects = append(effects, k)
			if isMessage(k) {
				messages = append(messages, k)
			}
		}
		slices.SortStableFunc(messages, func(a, b int) int { return compare(all[a].MachineView, all[b].MachineView) })

		for _, k := range effects {
			if isMessage(k) {
				k = messages[0]
				messages = messages[1:]
			}
			add(k, at)
		}
	}

	if len(all) > 0 {
		g.rows = g.rows[:0]
		add(0, -1)
	}
}
