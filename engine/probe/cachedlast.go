package probe

import (
	"strconv"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// logReader is the part of *raft.Raft that knows the end of the log. Neither method blocks. Stats
// is slow.
type logReader interface {
	LastIndex() uint64 // of the log or of the snapshot, whichever is higher
	Stats() map[string]string
}

// checkCachedLast compares the last index that raft has cached with the last stored entry. They
// differ after a failed append, for example. While raft's main goroutine stores entries, they also
// differ for a moment. So the check runs only when that goroutine has just finished a request, or
// when the node becomes a follower. If they differed on a leader, check again when it next sends
// entries. cause is what came before, or nil. p.mu is held.
func (p *Probe) checkCachedLast(cause *sm.Machine) {
	b, ok := p.raft.(logReader)
	if !ok || p.isCorrupted() { // followCorruption also compares the terms
		return
	}
	last := b.LastIndex()
	show := func(index, term int64) {
		p.node.After(cause) // and after everything that cause did to the store
		p.node.Attr(catalog.AttrRaftLastIndex, index)
		p.node.Attr(catalog.AttrRaftLastTerm, term)
	}
	stored := p.end()
	if last == stored {
		if p.cachedLast != 0 {
			p.cachedLast = 0
			show(0, 0)
		}
		return
	}
	if last == p.cachedLast {
		return
	}
	p.cachedLast = last
	term, err := strconv.ParseInt(b.Stats()["last_log_term"], 10, 64)
	if err != nil {
		term = 0
	}
	show(int64(last), term)
}
