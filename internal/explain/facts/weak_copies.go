package facts

import (
	"raftscope/replay"
	"raftscope/replay/election"
)

// IsForgotten reports whether a power cut has taken a node's copy of an entry.
func IsForgotten(v replay.View, entry *replay.Machine) bool {
	return len(v.PowerCuts()) > 0 && v.Departure(entry).Way == replay.LeftByPowerCut
}

// WeakCopies names the nodes that a leader may count for an entry, although their disks do not have it.
type WeakCopies struct {
	Cached    []string // they have it in their caches
	Forgotten []string // they have lost it in a power cut, and not got it again
	Erased    []string // the same, but a user has wiped or replaced their files
}

// Exist reports whether there are any.
func (w WeakCopies) Exist() bool { return len(w.Cached)+len(w.Forgotten)+len(w.Erased) > 0 }

// MayHaveWeakCopies reports whether any write is only cached, or was lost from a disk.
func MayHaveWeakCopies(v replay.View) bool { return IsAnyCacheDirty(v) || v.HasLostStorage() }

// WeakCopiesOf returns those of an entry, which may be nil.
func WeakCopiesOf(v replay.View, entry *replay.Machine) (w WeakCopies) {
	if entry == nil || !MayHaveWeakCopies(v) {
		return w
	}

	lostBy := map[string]replay.DepartureWay{} // the newest loss of each node
	for c := range copiesOf(v, v.Of(entry)) {
		if _, isKnown := lostBy[c.Node()]; isKnown || !v.HasLostStorage() {
			continue
		}
		if way := v.Departure(c.Machine).Way; way == replay.LeftByPowerCut || way == replay.LeftByForge {
			lostBy[c.Node()] = way
		}
	}
	for _, n := range v.Electorate(entry).Nodes {
		switch {
		case n.Disk.Has && IsCached(v, n.Name, IndexOf(entry)):
			w.Cached = append(w.Cached, n.Name)
		case !n.Disk.Has && lostBy[n.Name] == replay.LeftByPowerCut:
			w.Forgotten = append(w.Forgotten, n.Name)
		case !n.Disk.Has && lostBy[n.Name] == replay.LeftByForge:
			w.Erased = append(w.Erased, n.Name)
		}
	}
	return w
}

// findWeakCopies sets Weak and HasLostMajority.
func (p *WriteProgress) findWeakCopies(v replay.View) {
	p.Weak = WeakCopiesOf(v, p.Entry)
	if len(p.Weak.Forgotten)+len(p.Weak.Erased) > 0 {
		s := SafetyOf(v, p.Entry)
		p.HasLostMajority = len(s.Holders) < election.Majority(s.Voters)
	}
}

// findSyncs sets Synced and Flusher, given the point of no return.
func (p *WriteProgress) findSyncs(point replay.View) {
	before := point.Timeline().At(point.Events() - 1)
	if !WeakCopiesOf(before, p.Entry).Exist() {
		return
	}

	for _, node := range SafetyOf(point, p.Entry).Holders {
		if !IsCached(point, node, IndexOf(p.Entry)) {
			p.Synced = append(p.Synced, node)
		}
		if before.Cache(node).IsDirty && !point.Cache(node).IsDirty {
			p.Flusher = node
		}
	}
}
