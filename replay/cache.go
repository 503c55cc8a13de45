package replay

import (
	"slices"
	"sort"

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
