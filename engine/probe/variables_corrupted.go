package probe

import "raftscope/sm/catalog"

// corruptionState is what a probe knows once a user has set a variable of its raft. From then on, raft's memory does not follow from
// its calls, so the probe reads it after each instant. p.mu is held throughout this file.
type corruptionState struct {
	corruptions int              // that the probe has followed
	termOnDisk  uint64           // as last written to the stable store
	lastTold    catalog.Position // raft's last entry, while it differs from the store's
}

func (c *corruptionState) isCorrupted() bool { return c.corruptions > 0 }

// followCorruption records raft's term and last entry. compareCommit and compareProgress record the other variables.
func (p *Probe) followCorruption() {
	if p.inside.Corruptions == 0 {
		return
	}
	isNew := p.inside.Corruptions > p.corruptions
	p.corruptions = p.inside.Corruptions
	p.readsCommit = true

	memory, ok := p.inside.Memory()
	if !ok {
		return
	}
	p.showTerm(memory.Term)

	// In the middle of a request, an intact raft differs from its store too.
	if isNew || p.handling == nil || p.cachedLast != 0 {
		p.showLast(catalog.Position{Term: memory.LastTerm, Index: memory.LastIndex})
	}
}

// showLast records raft's last entry if the store has another one, and zeros once they agree again.
func (p *Probe) showLast(last catalog.Position) {
	if last == p.lastStored() {
		last = catalog.Position{}
	}
	if last == p.lastTold && last.Index == p.cachedLast {
		return
	}

	p.lastTold = last
	p.cachedLast = last.Index
	p.node.Attr(catalog.AttrRaftLastIndex, int64(last.Index))
	p.node.Attr(catalog.AttrRaftLastTerm, int64(last.Term))
}

// lastStored returns the last entry in the log, or in the snapshot if that ends later.
func (p *Probe) lastStored() catalog.Position {
	if e := p.entries.peek(p.end()); e != nil {
		return catalog.Position{Term: e.term, Index: e.index}
	}
	return p.covered
}
