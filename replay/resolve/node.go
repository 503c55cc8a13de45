package resolve

import (
	"cmp"
	"slices"

	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// Node returns what decides which commands about a node are possible.
func Node(v replay.View, name string) grammar.NodeStatus {
	full, unreadable := v.BadDisk(name)
	n := grammar.NodeStatus{
		Name: name, Up: IsUp(v, name), Queue: v.Node(name).Up && !IsUp(v, name), Frozen: v.Node(name).Frozen,
		Held: heldOnDisk(v, name), Snapshot: isAskedForSnapshot(v, name), Paused: v.Node(name).Paused, Role: v.Node(name).Role,
		Stopping: v.Node(name).Stopping || IsUp(v, name) && (isToldToStop(v, name) || isLeaving(v, name)), Full: full, Lost: unreadable != "",
	}
	n.NoSync = v.Cache(name).NoSync
	leader, members := Leader(v)
	if is := members.Of(name); is != replay.Outside {
		n.Suffrage = is
	}
	d, moved := v.Detour(leader, name)
	if n.Moved = moved; !n.Up {
		if address := nextAddress(v, name); address != "" {
			n.Moved = address != cmp.Or(d.Address, name)
		}
	}
	n.Members = members.String()
	n.Leads, n.OnlyVoter = name == leader, n.Suffrage == replay.Voter && len(members.Voters) == 1
	return n
}

// isToldToStop reports whether a node has got the command stop since its start. No other event shows an abrupt stop before it ends.
func isToldToStop(v replay.View, name string) bool {
	life := v.Newest(catalog.Node, name)
	return life.Known() && v.Injected().StopSince(name, life.BornEvent()) != nil
}

// isLeaving reports whether a leader shuts down because it has removed itself. With compat=on, no event shows that either.
func isLeaving(v replay.View, name string) bool {
	options, _ := v.Timeline().Options()
	newest, committed := v.Members(name)
	return options.ShutdownOnRemove && v.Node(name).Role == catalog.Leader &&
		replay.Configuration{Newest: newest, Committed: committed}.IsCommitted() && newest.Of(name) != replay.Voter
}

// nextAddress returns the newest address that a command has given to a node, or "". While it is down, only the command says so.
func nextAddress(v replay.View, name string) string {
	all := v.Injected().All()
	_, given := faultlist.Newest(all, func(c grammar.Address) bool { return c.Node == name })
	return given.Address
}

// IsUp reports whether raft is running on a node. If not, its disk may still be in use.
func IsUp(v replay.View, name string) bool {
	is := v.Node(name)
	return is.Up && is.Role != catalog.Alone
}

// Leader returns the node that the engine would ask, and the members as that node knows them.
func Leader(v replay.View) (leader string, members replay.Members) {
	leader = v.NewestLeader()
	newest, _ := v.Members(leader)
	if newest == nil { // old recordings do not tell it of each node
		newest = v.Cluster()
	}
	if newest != nil {
		members = *newest
	}
	return leader, members
}

// heldOnDisk returns a held operation of a node's disk. A node with one cannot shut down. Freezes do
// not count.
func heldOnDisk(v replay.View, name string) string {
	for _, h := range v.Held() {
		if h.Machine.Node() == name && catalog.IsDisk(h.Machine.Kind().Model()) && !FrozenOnly(h.By) {
			return h.Machine.Name()
		}
	}
	return ""
}

// isAskedForSnapshot reports whether a node may be busy with a snapshot that a user has asked
// for. It would refuse another one. Newer ones that nobody asked for do not matter.
func isAskedForSnapshot(v replay.View, name string) bool {
	if m := v.Newest(catalog.Compact, name); m.Known() && m.Open() {
		return true
	}
	const back = 64
	for m := range v.Recent(catalog.Snapshot, name, back) {
		if m.Text(catalog.AttrWhy) == catalog.WhyAsked {
			return m.Open()
		}
	}
	return false
}

// FrozenOnly reports whether nothing but freezes holds an operation.
func FrozenOnly(by string) bool {
	return by != "" && !slices.ContainsFunc(catalog.ParseHolds(by), func(h catalog.Hold) bool { return h.Cause != catalog.HoldFreeze })
}
