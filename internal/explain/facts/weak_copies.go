package facts

import (
	"slices"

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
}

// Exist reports whether there are any.
func (w WeakCopies) Exist() bool { return len(w.Cached)+len(w.Forgotten) > 0 }

// MayHaveWeakCopies reports whether any write is only cached, or was lost in a power cut.
func MayHaveWeakCopies(v replay.View) bool { return IsAnyCacheDirty(v) || len(v.PowerCuts()) > 0 }

// WeakCopiesOf returns those of an entry, which may be nil.
func WeakCopiesOf(v replay.View, entry *replay.Machine) (w WeakCopies) {
	if entry == nil || !MayHaveWeakCopies(v) {
		return w
	}

	var losers []string
	for c := range copiesOf(v, v.Of(entry)) {
		if IsForgotten(v, c.Machine) {
			losers = append(losers, c.Node())
		}
	}
	for _, n := range v.Electorate(entry).Nodes {
		switch {
		case n.Disk.Has && IsCached(v, n.Name, IndexOf(entry)):
			w.Cached = append(w.Cached, n.Name)
		case !n.Disk.Has && slices.Contains(losers, n.Name):
			w.Forgotten = append(w.Forgotten, n.Name)
		}
	}
	return w
}

// findWeakCopies sets Weak and HasLostMajority.
func (p *Progress) findWeakCopies(v replay.View) {
	p.Weak = WeakCopiesOf(v, p.Entry)
	if len(p.Weak.Forgotten) > 0 {
		s := SafetyOf(v, p.Entry)
		p.HasLostMajority = len(s.Holders) < election.Majority(s.Voters)
	}
}

// findSyncs sets Synced and Flusher, given the point of no return.
func (p *Progress) findSyncs(point replay.View) {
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
