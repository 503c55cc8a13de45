package facts

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ReplaysUntil returns when a life of a node had applied the entries that it found on its disk. A restart empties the FSM, so raft
// passes it the whole log after the snapshot again. The result is Forever while that lasts, and 0 for a first life.
func ReplaysUntil(v replay.View, life replay.MachineView) sm.Time {
	node := life.Node()
	previous := ViewBefore(v, life).Newest(catalog.Node, node)
	if !previous.Known() || previous.Machine == life.Machine {
		return 0
	}

	found := LastStored(v.Timeline().At(LastMove(previous)), node)
	isOver := func(then replay.View) bool {
		n := then.Node(node)
		applied := max(n.Applied, n.Snapshot)
		next := EntryAt(then, node, applied+1)
		isReplaced := next.Known() && !isLoaded(next)
		return applied >= found || isReplaced || !IsOpen(then.Of(life.Machine))
	}
	if !isOver(v) {
		return Forever
	}
	return FirstView(v, life.BornEvent()+1, isOver).Now()
}
