package rules

import "raftscope/sm/catalog"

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
