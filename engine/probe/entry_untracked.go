package probe

import (
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/sm/catalog"
)

// Untracked is the beginning of a long log. Its entries are on the disk, and raft uses them like any
// others. But they have no machines, because each one would cost about a kilobyte in every life.
//
// The lives of a node share one value. Their probes make it shorter when raft removes entries.
type Untracked struct {
	catalog.Range             // zero if all entries are tracked
	Configs       []*raft.Log // the last two configurations in it, which raft can still use
}

// Has reports whether an index is in the range. u may be nil.
func (u *Untracked) Has(index uint64) bool { return u != nil && u.Range.Has(index) }

// LoadedUntracked reports the untracked entries. Call it before Loaded.
func (p *Probe) LoadedUntracked() {
	if p == nil || p.opt.Untracked == nil || p.opt.Untracked.Last == 0 {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.showUntracked()
	for _, log := range p.opt.Untracked.Configs {
		if p.opt.Untracked.Has(log.Index) && log.Index > p.config.Index { // otherwise a snapshot has a newer one
			p.adoptFoundConfig(configOf(log))
		}
		if log.Index > p.opt.Untracked.Last { // it is truncated, so raft finds older ones that we do not know
			p.readsMembers = true
		}
	}
}

// forgetUntracked follows a truncation or a compaction. p.mu is held.
func (p *Probe) forgetUntracked(first, last uint64) {
	u := p.opt.Untracked
	switch {
	case u == nil || u.Last == 0 || first > u.Last || last < u.First:
		return
	case first > u.First:
		u.Last = first - 1
	case last < u.Last:
		u.First = last + 1
	default:
		u.Range = catalog.Range{}
	}
	p.showUntracked()
}

func (p *Probe) showUntracked() { p.node.AttrText(catalog.AttrUntracked, p.opt.Untracked.String()) }

// bounds returns the first and the last index in the log, tracked or not. p.mu is held.
func (p *Probe) bounds() catalog.Range {
	if u := p.opt.Untracked; u != nil && u.Last > 0 {
		return catalog.Range{First: u.First, Last: max(u.Last, p.last)}
	}
	return catalog.Range{First: p.first, Last: p.last}
}

// between calls each for the tracked entries from first to last, in order. It takes no time for a
// gap, which an installed snapshot can leave. p.mu is held.
func (p *Probe) between(first, last uint64, each func(*entry)) {
	first, last = max(first, p.first, 1), min(last, p.last)
	if first <= last && last-first > 2*uint64(p.entries.len())+1024 {
		p.scanned += p.entries.len()
		for _, i := range slices.Sorted(p.entries.indexes) {
			if first <= i && i <= last {
				each(p.entries.get(i))
			}
		}
		return
	}
	for i := first; i <= last && i != 0; i++ { // a recording can claim the largest index
		p.scanned++
		if e := p.entries.get(i); e != nil {
			each(e)
		}
	}
}
