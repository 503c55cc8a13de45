package replay

import (
	"sort"

	"raftscope/replay/keyframe"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A copy's own events are the same with and without a sync. The notes of its disk say the rest:
//
//	disk n2 nosync
//	write n1 set x 1   n2's entry 3 is APPLIED, and InCache
//	advance 30s        the disk flushes, so entry 3 is Synced
//	write n1 set y 2   entry 4 is APPLIED, and InCache
//	crash n2 power     entry 4 stays APPLIED, but is Forgotten. Entry 3 gets a second machine, which only lists what is left

// CachedCopy returns what has become of a copy that was stored without a sync. It follows the copy as Departure does, and is zero for
// other machines.
func (v View) CachedCopy(entry *Machine) CachedCopy {
	if len(v.allCaches()) == 0 {
		return CachedCopy{}
	}
	return v.own(entry).cachedCopy()
}

func (m MachineView) cachedCopy() CachedCopy {
	if !m.Known() || !m.isRaftEntry() || len(m.view().allCaches()) == 0 {
		return CachedCopy{}
	}
	stored, _, isStored := m.Entered(catalog.EntryStored)
	if _, isListed := m.listedBy(); !isStored || isListed {
		return CachedCopy{}
	}

	v := m.view()
	cache := v.t.At(stored).Cache(m.Node())
	isFlushedBy := func(event int) bool { return v.t.At(event+1).Cache(m.Node()).Since != cache.Since }
	isDurableBy := func(event int) bool {
		return isFlushedBy(event) || !cache.Holds(m.key.Index, v.t.At(event+1).Node(m.Node()).Snapshot)
	}
	if isDurableBy(stored) {
		return CachedCopy{}
	}

	end := v.Events()
	switch left := v.departure(m); left.Way {
	case NotLeft:
	case LeftByPowerCut:
		return CachedCopy{State: Forgotten, Event: left.Event}
	default:
		end = max(stored, left.Event)
	}

	synced := stored + sort.Search(end-stored, func(i int) bool { return isDurableBy(stored + i) })
	switch {
	case synced == v.Events():
		return CachedCopy{State: InCache}
	case synced == end:
		return CachedCopy{State: Discarded}
	case !v.t.IsLoaded(synced) && !v.hasSnapshotsSince(m.Node(), stored) && !isFlushedBy(synced):
		return CachedCopy{State: Synced}
	}
	return CachedCopy{State: Synced, Event: synced}
}

// hasSnapshotsSince reports whether a timeline has all snapshots of a node from a position on. A keyframe only carries the newest.
func (v View) hasSnapshotsSince(node string, position int) bool {
	carried := v.t.At(v.t.FirstEvent()).ByKindOn(catalog.Snapshot, node)
	return len(carried) < keyframe.RareKept || carried[len(carried)-keyframe.RareKept].BornEvent() < position
}

// forgottenAt returns when a power cut took a copy.
func (m MachineView) forgottenAt() (_ sm.Time, ok bool) {
	c := m.cachedCopy()
	if c.State != Forgotten {
		return 0, false
	}
	return m.t().Event(c.Event).At, true
}

// listedBy returns the power cut that has made a machine for an entry that is left on its node.
func (m MachineView) listedBy() (_ rules.PowerCut, ok bool) {
	then := m.t().At(m.BornEvent())
	cuts := then.PowerCuts()
	if len(cuts) == 0 || !m.isRaftEntry() {
		return rules.PowerCut{}, false
	}

	cut := cuts[len(cuts)-1]
	isIncomplete := then.Cache(cut.Node) == cut.Cache
	return cut, isIncomplete && cut.Node == m.Node()
}

// isRevived reports whether a copy is back because a power cut has undone its removal.
func (m MachineView) isRevived() bool {
	cut, isListed := m.listedBy()
	return isListed && cut.Revives(m.key.Index)
}

// isOnlyListed reports whether a machine repeats a copy that a power cut has not touched.
func (m MachineView) isOnlyListed() bool {
	cut, isListed := m.listedBy()
	return isListed && !cut.Revives(m.key.Index)
}
