package replay

import (
	"iter"
	"slices"
	"sort"

	"raftscope/replay/election"
	"raftscope/replay/keyframe"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// cacheHistory is what the notes say about disks that do not sync. See catalog.NoteCache.
type cacheHistory struct {
	steps       appendList[valueStep[[]nodeCache]] // of all nodes that have ever stopped syncing
	cuts        appendList[rules.PowerCut]
	reelections appendList[repeatedElection]
}

type nodeCache struct {
	node string
	rules.DiskCache
}

// noteCache must precede forged, which replaces the node's log.
func (t *Timeline) noteCache(e *sm.Event, event uint32) {
	note, ok := catalog.ParseCacheNote(e)
	if !ok {
		return
	}

	before := View{t: t, n: event}
	c := before.Cache(note.Node)
	command, _ := lastItem(&t.commands)
	switch note.Change {
	case catalog.CacheOn:
		c = rules.DiskCache{NoSync: true, Command: int(command)}
	case catalog.CacheOff:
		c = rules.DiskCache{}
	case catalog.CacheFlushes, catalog.CacheGone:
		c = rules.DiskCache{NoSync: c.NoSync, Command: c.Command}
	case catalog.CacheFills:
		if !c.IsDirty {
			c.Since = int(event)
		}
		c.IsDirty = true
		c.From = note.From
		c.Durable = note.Stored
	case catalog.CacheForgets:
		snapshot, _ := catalog.ParsePosition(e.Key)
		push(&t.caches.cuts, rules.PowerCut{Node: note.Node, Event: int(event), Command: int(command), Cache: c, Had: note.Stored, Snapshot: snapshot})
		return
	}

	others := slices.DeleteFunc(slices.Clone(before.allCaches()), func(other nodeCache) bool { return other.node == note.Node })
	if len(others) < NodesMax {
		set(&t.caches.steps, event, append(others, nodeCache{note.Node, c}))
	}
}

// afterPowerCut gives the life that replaces a node's last one what the entries do not say, if the note e is that of a power cut.
func (t *Timeline) afterPowerCut(l *nodeLife, e *sm.Event, event uint32) {
	cut, ok := t.powerCutAt(event)
	if !ok {
		return
	}

	note, _ := catalog.ParseCacheNote(e)
	set(&l.untrackeds, event, note.Untracked)

	newest, fallback := View{t: t, n: event}.durableMembers(cut.Node, cut.Cache, cut.Snapshot.Index)
	set(&l.members.newest, event, newest)
	set(&l.members.committed, event, fallback)
}

func (v View) allCaches() []nodeCache { return stepAt(&v.t.caches.steps, v.n) }

// Cache returns the write cache of a node's disk. The node may be down.
func (v View) Cache(node string) rules.DiskCache {
	for _, c := range v.allCaches() {
		if c.node == node {
			return c.DiskCache
		}
	}
	return rules.DiskCache{}
}

// PowerCuts returns those that have taken writes, the oldest first.
func (v View) PowerCuts() []rules.PowerCut {
	all := items(&v.t.caches.cuts)
	n := sort.Search(len(all), func(i int) bool { return all[i].Event >= int(v.n) })
	return all[:n:n]
}

// powerCutAt returns the power cut whose note is at a position.
func (t *Timeline) powerCutAt(event uint32) (_ rules.PowerCut, ok bool) {
	all := View{t: t, n: event + 1}.PowerCuts()
	if len(all) == 0 || all[len(all)-1].Event != int(event) {
		return rules.PowerCut{}, false
	}
	return all[len(all)-1], true
}

// durableMoments returns the moments to which a power cut would return each node, and those to which the last ones have.
func (v View) durableMoments() (all []View) {
	for _, c := range v.allCaches() {
		if c.IsDirty {
			all = append(all, v.t.At(c.Since))
		}
	}
	for _, cut := range tail(v.PowerCuts(), keyframe.RareKept) {
		all = append(all, v.t.At(cut.Cache.Since), v.t.At(cut.Event))
	}
	return all
}

// voteAfterPowerCuts is vote, unless the node has forgotten that one.
func (v View) voteAfterPowerCuts(node string) (value string, event int) {
	value, event = v.vote(node)
	for _, cut := range v.PowerCuts() {
		if cut.Node == node && cut.Cache.Since < event && event < cut.Event {
			value, _ = v.t.At(cut.Cache.Since).voteAfterPowerCuts(node)
			return value, cut.Event
		}
	}
	return value, event
}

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

// CachedCopy says what has become of a copy of an entry that was stored without a sync. It is zero for any other copy.
type CachedCopy struct {
	State CachedCopyState
	Event int // the position of what has made it Synced or Forgotten; 0 if a long run no longer has that
}

// CachedCopyState is the state of a [CachedCopy].
type CachedCopyState uint8

// The states.
const (
	NeverCached CachedCopyState = iota
	InCache                     // a power cut would take it
	Synced                      // by a flush, or in a snapshot
	Forgotten                   // in a power cut
	Discarded                   // raft has removed it before either
)

// After a power cut, two entries can be committed at one index. A node's log then no longer says what is in its data:
//
//	all apply entry 2/4, and n1 takes a snapshot
//	all lose power, so only that snapshot has 2/4
//	n3 wins, and commits 3/4       n1 stores 3/4, but never applies it: it is past index 4
//	n1 wins, and sends snapshots   now 2/4 is back on all nodes, and 3/4 is gone
//
// This file follows the data through snapshots and restores, to the entry that was applied.

// rivalsOf yields the copies of other entries that nodes have had at an entry's index. Without a power cut, it yields none,
// because raft keeps them out of the data.
func (v View) rivalsOf(entry *Machine) iter.Seq[MachineView] {
	return func(yield func(MachineView) bool) {
		if entry == nil || len(v.PowerCuts()) == 0 {
			return
		}
		for _, n := range v.t.roster.Load().nodes {
			for _, life := range items(&n.lives) {
				for other := range (lifeView{life.value, v.n}).everAt(entry.key.Index) {
					if !other.same(entry) && !yield(MachineView{other, v.n}) {
						return
					}
				}
			}
		}
	}
}

// isContested reports whether another entry was committed at an entry's index.
func (v View) isContested(entry *Machine) bool {
	for rival := range v.rivalsOf(entry) {
		if rival.history().committed {
			return true
		}
	}
	return false
}

// mayBeSkipped reports whether some data may have another entry in place of this one. A snapshot of it would replace all copies.
func (v View) mayBeSkipped(entry *Machine) bool {
	for rival := range v.rivalsOf(entry) {
		l, index := lifeView{rival.life, v.n}, entry.key.Index
		isRunning := v.life(l.node.name).nodeLife == l.nodeLife && v.Node(l.node.name).Up
		outlivesProcess := l.snapshot().Index >= index || v.clusterLine() != nil && v.clusterLine().DataOnDisk

		// A deposed leader can still commit its entry, by counting a forgotten copy.
		mayCommit := isRunning && l.entryAt(index) == rival.Machine
		if mayCommit || rival.history().committed && (isRunning || outlivesProcess) {
			return true
		}
	}
	return false
}

// fateInSnapshots returns the fate of a contested or truncated entry, or "" unless some node's snapshot has it.
func (v View) fateInSnapshots(entry *Machine) string {
	isKept := false
	others := 0 // voters that would start with another entry
	voters := v.Cluster().config()
	for l := range v.eachLife {
		own := v.inSnapshot(l.node, entry.key.Index)
		isKept = isKept || own.same(entry)
		if own == nil {
			own = l.entryAt(entry.key.Index)
		}
		if own != nil && !own.same(entry) && voters.HasVote(l.node.name) {
			others++
		}
	}

	switch {
	case !isKept:
		return ""
	case others >= election.Majority(len(voters.Voters)):
		return FateLost
	}
	return FateApplied
}

// snapshotHasRival reports whether a node's snapshot is known to have another entry at the index of a contested one.
func (v View) snapshotHasRival(n *node, entry *Machine) bool {
	if !v.isContested(entry) {
		return false
	}
	own := v.inSnapshot(n, entry.key.Index)
	return own != nil && !own.same(entry)
}

// inSnapshot returns the entry whose effect a node's snapshot has at an index. It is nil if the snapshot ends before, or if the
// events do not say.
func (v View) inSnapshot(n *node, index uint64) *Machine {
	if n == nil || v.life(n.name).nodeLife == nil {
		return nil
	}
	end := v.life(n.name).snapshot()
	if end.Index < index {
		return nil
	}

	for snapshot := range v.Recent(catalog.Snapshot, n.name, installsBack) {
		switch label := catalog.ParseLabel(snapshot.label); {
		case !snapshot.tookEffect():
		case label.Form == catalog.LabelSentBy && snapshot.key != nil && snapshot.key.Position == end:
			return View{t: v.t, n: snapshot.born}.inSnapshot(v.t.node(label.Text), index)
		case label.Form != catalog.LabelSentBy && snapshot.Number(catalog.AttrIndex) == end.Index:
			// The FSM first applies what it has queued. But a restore during the write comes too late.
			begun, ended := View{t: v.t, n: snapshot.born}, View{t: v.t, n: snapshot.lastMove()}
			if entry := begun.inData(snapshot.life, index); entry != nil {
				return entry
			}
			return ended.inData(snapshot.life, index)
		}
	}
	return nil
}

// inData is inSnapshot for the FSM of a life that has applied an index.
func (v View) inData(l *nodeLife, index uint64) *Machine {
	for restore := range v.Recent(catalog.Restore, l.node.name, installsBack) {
		if restore.life != l {
			break
		}
		if restore.StateName() != catalog.Done || restore.key == nil {
			continue
		}
		if restore.key.Index < index { // it has applied the index since, from its log
			return lifeView{l, v.n}.firstCommitted(index, restore.born)
		}

		from := l.node
		if label := catalog.ParseLabel(restore.label); label.Form == catalog.LabelSentBy {
			from = v.t.node(label.Text)
		}
		return View{t: v.t, n: restore.born}.inSnapshot(from, index)
	}
	return lifeView{l, v.n}.firstCommitted(index, 0)
}

// firstCommitted returns the oldest committed entry at an index, among those that were in the log at a position or came later.
func (l lifeView) firstCommitted(index uint64, from uint32) (first *Machine) {
	then := lifeView{l.nodeLife, from}.entryAt(index)
	for entry := range l.everAt(index) {
		counts := (entry == then || entry.born > from) && MachineView{entry, l.n}.history().committed
		if counts && (first == nil || entry.born < first.born) {
			first = entry
		}
	}
	return first
}
