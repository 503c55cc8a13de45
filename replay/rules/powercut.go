package rules

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/base/nodename"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// DiskCache is the write cache of a node's disk at one moment. It is zero for a disk that syncs.
type DiskCache struct {
	NoSync  bool
	Command int // the position of the command that has stopped the syncs

	// The others are zero while the cache is empty.
	IsDirty bool
	Since   int    // the position of the note before its oldest write. The view there has what is durable
	From    uint64 // the node's entries from this index on are only in the cache
	Durable catalog.StoredState
}

// Holds reports whether a stored entry is only in the cache. snapshot is the last index in the node's snapshot, which raft syncs itself.
func (c DiskCache) Holds(index, snapshot uint64) bool {
	return c.IsDirty && index >= c.From && index > snapshot
}

// PowerCut is a power cut that has taken writes. One that finds an empty cache is only a crash.
type PowerCut struct {
	Node    string
	Event   int // the position of its note
	Command int

	Cache    DiskCache           // just before. The node is left with its Durable
	Had      catalog.StoredState // with the cache
	Snapshot catalog.Position    // the end of the node's snapshot, which stays
}

// Entries returns those that the node has lost.
func (p PowerCut) Entries() (lost catalog.Range, ok bool) {
	lost = catalog.Range{First: max(p.Cache.From, p.Snapshot.Index+1), Last: p.Had.End.Index}
	return lost, lost.First <= lost.Last
}

// Undoes reports whether the cut has undone a write that a node finished at a position.
func (p PowerCut) Undoes(node string, event int) bool {
	return node == p.Node && p.Cache.Since <= event && event < p.Event
}

// Revived returns the entries that are back, because the cut has undone their removal from the end of the log.
func (p PowerCut) Revived() (back catalog.Range, ok bool) {
	first := max(min(p.Cache.From, p.Had.End.Index+1), p.Snapshot.Index+1)
	back = catalog.Range{First: first, Last: p.Cache.Durable.End.Index}
	return back, back.First <= back.Last
}

// ForgetsTerm reports whether the node is back in an earlier term.
func (p PowerCut) ForgetsTerm() bool { return p.Had.Term != p.Cache.Durable.Term }

// ForgetsVote reports whether the node can vote again in a term in which it has voted.
func (p PowerCut) ForgetsVote() bool {
	return p.Had.VoteTerm != p.Cache.Durable.VoteTerm || p.Had.Candidate != p.Cache.Durable.Candidate
}

// Revives reports whether the entry at an index is among those of Revived.
func (p PowerCut) Revives(index uint64) bool {
	back, _ := p.Revived()
	return back.First <= index && index <= back.Last
}

// A disk that does not sync has promised nothing, so what a power cut takes from it does not break durable-log. But raft has made
// promises on its behalf. Say that a client was told ok for entry 3, and n2 forgets it:
//
//	n1 and n3 have it      no violation: the leader sends it again
//	only n1 has it         acknowledged-write at the cut: n2 and n3 can elect a leader without it
//	the ok is yet to come  acknowledged-write at the ok, if the leader has needed n2's copy for its majority
//
// See catalog.NoteCache for the events.

// writeCache is what the rules know about a node's disk that does not sync.
type writeCache struct {
	from    uint64 // the entries from this index on are not synced; 0 if the cache is empty
	durable catalog.StoredState
	relists bool // a power cut is in progress, and the entries that are left are born again
}

// noteCache handles any note.
func (w *Watcher) noteCache(e *sm.Event) {
	note, ok := catalog.ParseCacheNote(e)
	if !ok || w.joined { // a real server's application can write anything
		return
	}
	n := w.nodes[note.Node]
	if n == nil {
		return
	}

	switch note.Change {
	case catalog.CacheFills:
		n.cache = writeCache{from: note.From, durable: note.Stored}
	case catalog.CacheForgets:
		n.losesPower(w, e, note)
	case catalog.CacheGone:
		n.endPowerCut(w)
	default:
		n.cache = writeCache{}
	}
}

// losesPower sets the node's log aside, until the events have listed what is left of it.
func (n *node) losesPower(w *Watcher, e *sm.Event, note catalog.CacheNote) {
	if n.up { // its crash is missing
		return
	}
	snapshot, _ := catalog.ParsePosition(e.Key)
	unsynced := DiskCache{From: note.From, Durable: n.cache.durable}
	w.addCut(n, e, PowerCut{Node: n.name, Cache: unsynced, Had: note.Stored, Snapshot: snapshot})

	w.dropLogMachines(n)
	n.before = n.log
	n.log = diskLog{}
	n.known = false
	n.snapshotIndex = snapshot.Index
	n.untracked = note.Untracked
	n.cache.relists = true
}

// addSurvivingEntry adds an entry that a power cut has left. It was compared with other nodes when it was stored.
func (n *node) addSurvivingEntry(x *entry) {
	if x.index <= n.snapshotIndex { // the snapshot counts, even if an older entry is back
		x.state = stateReplaced
	}
	x.added = true
	n.cache.relists = n.log.put(x)
}

func (n *node) endPowerCut(w *Watcher) {
	isListed := n.cache.relists
	n.cache = writeCache{}
	if !isListed {
		return
	}

	had := n.before
	n.before = diskLog{}
	n.known = true
	n.checkForgotten(w, &had)
}

// checkForgotten reports the acknowledged writes whose majority a power cut has taken. They can be thousands, so they share a violation.
func (n *node) checkForgotten(w *Watcher, had *diskLog) {
	var first, last *entry
	for x := range had.after(n.snapshotIndex) {
		p := w.findPlace(x.index)
		if p == nil || p.acked == nil || !p.acked.same(x) || n.has(w, x) != no {
			continue
		}

		holders, _ := w.holders(x, n)
		isOldNews := p.lossReported && !w.isMajority(append(holders, n.name))
		if w.isMajority(holders) || isOldNews {
			continue
		}
		p.lossReported = true
		first = cmp.Or(first, x)
		last = x
	}
	if first == nil {
		return
	}

	// The next command may cut another node's power in the same instant. So the sentence only counts on copies that are synced.
	f := w.newViolation(AcknowledgedWrite, "entry %s was acknowledged, but it has lost its majority, and %s synced it", first, w.whoHasSynced(first))
	if last != first {
		f = w.newViolation(AcknowledgedWrite, "entries %s to %s were acknowledged, but they have lost their majority, and %s synced them all",
			first, last, w.whoHasSynced(last))
	}
	p := w.placeOf(first.index)
	f.because(catalog.LostMajority).event(p.ackedSeq, nil).event(w.seq, n).machine(p.ackedBy, first.id).report()
}

// checkCounted checks the copies behind an ok. A leader never lowers a follower's match index (commitment.go, match).
func (x *clientWrite) checkCounted(w *Watcher) {
	if !slices.ContainsFunc(w.cuts, func(c *powerCut) bool { return !c.IsWipe && c.hasLost(x.entry.position()) }) {
		return
	}
	holders, _ := w.holders(x.entry, nil)
	if w.isMajority(holders) {
		return
	}

	w.placeOf(x.entry.index).lossReported = true
	leader := x.entry.node
	w.newViolation(AcknowledgedWrite, "entry %s is acknowledged, but %s it: %s still counts a copy that is gone", x.entry, whoHas(holders), leader.name).
		because(catalog.CountedLostCopy).event(w.seq, leader).machine(x.id, x.entry.id).report()
}

// whoHasSynced is whoHas for the copies that no power cut can take.
func (w *Watcher) whoHasSynced(x *entry) string {
	holders, _ := w.holders(x, nil)
	return whoHas(slices.DeleteFunc(holders, func(name string) bool {
		n := w.nodes[name]
		return n.cache.from > 0 && x.index >= n.cache.from && x.index > n.snapshotIndex
	}))
}

// whoHas returns "no node has", or "only n1 and n3 have".
func whoHas(nodes []string) string {
	if len(nodes) == 0 {
		return "no node has"
	}
	slices.SortFunc(nodes, nodename.Compare)
	return "only " + human.JoinAnd(nodes) + human.Pick(len(nodes), " has", " have")
}
