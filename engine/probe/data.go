package probe

import "raftscope/sm/catalog"

// FoundData reports a state machine that has kept its data, up to the entry at index. Call it
// before raft.NewRaft. The hash may be empty.
func (p *Probe) FoundData(index uint64, hash string) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped.Load() {
		return
	}
	p.foundData = index
	p.node.Attr(catalog.AttrData, int64(index))
	if hash != "" {
		p.node.AttrText(catalog.AttrHash, hash)
	}
}

// Skips reports entries that such a state machine lacks, and that raft will not give it.
func (p *Probe) Skips(first, last uint64) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.stopped.Load() {
		p.node.AttrText(catalog.AttrSkipped, rangeSubject(first, last))
	}
}
