package replay

import (
	"sort"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// diskUse is a moment at which a node's raft began or stopped waiting for its disk.
type diskUse struct {
	at     sm.Time
	waited sm.Time // in total, until then
	open   int32   // operations from then on
	event  uint32
}

// noteDisk counts a machine that begins (1) or ends (-1), if it is an operation of a real disk that blocks raft's main goroutine.
func (t *Timeline) noteDisk(m *Machine, event uint32, change int32) {
	if k := m.model(); k != catalog.Append && k != catalog.Truncate && k != catalog.Meta || !t.Joined() {
		return
	}
	uses := &m.life.node.disk
	last, _ := uses.last()
	uses.append(diskUse{t.now, last.waitedUntil(t.now), max(0, last.open+change), event})
}

func (u diskUse) waitedUntil(at sm.Time) sm.Time {
	if u.open > 0 {
		return u.waited + at - u.at
	}
	return u.waited
}

// DiskTime returns how long the raft of a real server waited for its disk between two times. It is 0 unless the run is joined.
func (v View) DiskTime(node string, from, to sm.Time) sm.Time {
	n := v.t.roster.Load().find(node)
	if n == nil || from >= to {
		return 0
	}
	uses := firstOf(n.disk.all(), v.n, func(u diskUse) uint32 { return u.event })
	until := func(at sm.Time) sm.Time {
		i := sort.Search(len(uses), func(i int) bool { return uses[i].at > at })
		if i == 0 {
			return 0
		}
		return uses[i-1].waitedUntil(at)
	}
	return until(to) - until(from)
}
