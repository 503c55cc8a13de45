package facts

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// IsFixtureCopy reports whether a machine is an entry of dqlite that has no node, no link and no move in the whole trace. The fixture
// of dqlite's tests makes these whenever it copies the leader's log for its own checks.
func IsFixtureCopy(t *replay.Timeline, id sm.ID) bool {
	end := t.View()
	m := end.Machine(id)
	if !IsKind(m, catalog.DqliteEntry) || end.Newest(catalog.Node, m.Node()).Known() {
		return false
	}

	hasMoved := LastMove(m) != m.BornEvent()
	hasEffect := Effect(end, m, func(replay.MachineView, string) bool { return true }).Known()
	return !hasMoved && !hasEffect && len(m.Causes()) == 0
}
