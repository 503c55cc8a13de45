package replay

import (
	"sort"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// waitChange is a moment at which a node's raft began or stopped waiting for its disk, or for FSM.Snapshot.
type waitChange struct {
	at     sm.Time
	waited sm.Time // in total, until then
	open   int32   // operations from then on
	event  uint32
}

// noteDisk counts a machine that begins (1) or ends (-1), if it is an operation of a real disk that blocks raft's main goroutine.
//
//raftscope:covers storeWriteKind
//raftscope:except Compact: raft has another goroutine for it
func (t *Timeline) noteDisk(m *Machine, event uint32, change int32) {
	if k := m.model(); k != catalog.Append && k != catalog.Truncate && k != catalog.Meta || !t.Joined() {
		return
	}
	addUse(&m.life.node.disk, t.now, event, change)
}

func addUse(uses *appendList[waitChange], at sm.Time, event uint32, change int32) {
	last, _ := lastItem(uses)
	push(uses, waitChange{at, last.waitedUntil(at), max(0, last.open+change), event})
}

func (u waitChange) waitedUntil(at sm.Time) sm.Time {
	if u.open > 0 {
		return u.waited + at - u.at
	}
	return u.waited
}

// DiskTime returns how long the raft of a real server waited for its disk between two times. It is 0 unless the run is joined.
func (v View) DiskTime(node string, from, to sm.Time) sm.Time {
	n := v.t.node(node)
	if n == nil || from >= to {
		return 0
	}
	uses := v.waitChanges(&n.disk)
	until := func(at sm.Time) sm.Time {
		if i := usesUntil(uses, at); i > 0 {
			return uses[i-1].waitedUntil(at)
		}
		return 0
	}
	return until(to) - until(from)
}

func (v View) waitChanges(all *appendList[waitChange]) []waitChange {
	return firstOf(items(all), v.n, func(u waitChange) uint32 { return u.event })
}

// usesUntil returns how many uses are at or before a time.
func usesUntil(uses []waitChange, at sm.Time) int {
	return sort.Search(len(uses), func(i int) bool { return uses[i].at > at })
}

// ByKindOn is ByKind for the machines on one node, or on any if node is empty.
func (v View) ByKindOn(kind AnyKind, node string) []*Machine { return v.on(kind.Name(), node) }

// Pauses returns when the whole process of a node was paused, as far as that overlaps a time.
func (v View) Pauses(node string, from, to sm.Time) (all HoldPeriods) {
	n := v.t.node(node)
	if n == nil {
		return nil
	}
	at := func(event uint32) sm.Time { return v.t.rows.at(event).at }
	lives := stepsBefore(items(&n.lives), v.n)
	first := sort.Search(len(lives), func(i int) bool { return at(lives[i].event) > from })
	for k := max(0, first-1); k < len(lives) && at(lives[k].event) < to; k++ {
		steps := stepsBefore(items(&lives[k].value.pauses), v.n)
		next := sort.Search(len(steps), func(i int) bool { return at(steps[i].event) > from })
		for i := max(0, next-1); i < len(steps) && at(steps[i].event) < to; i++ {
			if !steps[i].value {
				continue
			}
			pause := HoldPeriod{at(steps[i].event), to}
			if i+1 < len(steps) {
				pause.To = at(steps[i+1].event)
			} else if m := (lifeView{lives[k].value, v.n}).machine(); m.Known() && !m.Open() {
				pause.To = m.Since()
			}
			all = append(all, pause)
		}
	}
	return all
}
