package faults

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
)

// able returns the item, as impossible if the engine would refuse its command because of the
// node's state.
func able(it dialog.Item, n grammar.Node, c grammar.Command) dialog.Item {
	if err := n.Refuses(c); err != nil {
		it.Refused = human.Sentence(grid.Clean(strings.ReplaceAll(err.Error(), "type: restart "+n.Name, "press r")))
	}
	return it
}

// forApp returns the items without those whose command a cluster with an app refuses.
func (b *builder) forApp(all []dialog.Item) []dialog.Item {
	cluster := grammar.Cluster{App: b.Timeline().App()}
	return slices.DeleteFunc(all, func(it dialog.Item) bool {
		return cluster.App != "" && cluster.Refuses(grammar.Recorded(it.Command)) != nil
	})
}

// state returns what decides which commands about a node are possible.
func (b *builder) state(name string) grammar.Node {
	full, unreadable := b.BadDisk(name)
	n := grammar.Node{
		Name: name, Up: b.up(name), Queue: b.Node(name).Up && !b.up(name), Frozen: b.Node(name).Frozen,
		Held: b.heldOnDisk(name), Snapshot: b.isAskedForSnapshot(name),
		Stopping: b.Node(name).Stopping, Full: full, Lost: unreadable != "",
	}
	leader, members := b.leader()
	if is := members.Of(name); is != replay.Outside {
		n.Suffrage = is
	}
	d, moved := b.Detour(leader, name)
	if n.Moved = moved; !n.Up {
		if address := b.nextAddress(name); address != "" {
			n.Moved = address != cmp.Or(d.Address, name)
		}
	}
	n.Members = members.String()
	n.Leads, n.OnlyVoter = name == leader, n.Suffrage == replay.Voter && len(members.Voters) == 1
	return n
}

// nextAddress returns the address that a node has got since it went down, or "". Until it starts, only the command says so.
func (b *builder) nextAddress(name string) string {
	life := b.Newest(catalog.Node, name)
	for _, at := range slices.Backward(b.Commands()) {
		if life.Known() && at < slices.Max(life.Events()) {
			break
		}
		if c, ok := recorded.At(b.Timeline(), int(at)).Done().(grammar.Address); ok && c.Node == name {
			return c.Address
		}
	}
	return ""
}

// up reports whether raft is running on a node. If not, its disk may still be in use.
func (b *builder) up(name string) bool {
	is := b.Node(name)
	return is.Up && is.Role != catalog.Alone
}

// leader returns the node that the engine would ask, and the members as that node knows them.
func (b *builder) leader() (leader string, members replay.Members) {
	leader = b.NewestLeader()
	newest, _ := b.Members(leader)
	if newest == nil { // old recordings do not tell it of each node
		newest = b.Cluster()
	}
	if newest != nil {
		members = *newest
	}
	return leader, members
}

// heldOnDisk returns a held operation of a node's disk. A node with one cannot shut down. Freezes do
// not count.
func (b *builder) heldOnDisk(name string) string {
	for _, h := range b.Held() {
		if h.Machine.Node() == name && catalog.IsDisk(h.Machine.Kind().Model()) && !frozenOnly(h.By) {
			return h.Machine.Name()
		}
	}
	return ""
}

// isAskedForSnapshot reports whether a node may be busy with a snapshot that a user has asked
// for. It would refuse another one. Newer ones that nobody asked for do not matter.
func (b *builder) isAskedForSnapshot(name string) bool {
	if m := b.Newest(catalog.Compact, name); m.Known() && m.Open() {
		return true
	}
	const back = 64
	for m := range b.Recent(catalog.Snapshot, name, back) {
		if m.Text(catalog.AttrWhy) == catalog.WhyAsked {
			return m.Open()
		}
	}
	return false
}

// frozenOnly reports whether nothing but freezes holds an operation.
func frozenOnly(by string) bool {
	return by != "" && !slices.ContainsFunc(catalog.ParseHolds(by), func(h catalog.Hold) bool { return h.Cause != catalog.HoldFreeze })
}
