package rules

import (
	"raftscope/sm/catalog"
)

// cachedChanged handles a change of the last entry that raft has in memory. The check waits
// until the instant is over. Index and term arrive in two events, and during a truncation raft
// has them wrong on purpose. Both are 0 once they are right again.
func (n *node) cachedChanged(w *Watcher, seq uint64) {
	if n.cachedIndex == 0 {
		n.cachedDiffers, n.cachedReported = false, false
		return
	}
	n.cachedDiffers, n.cachedSeq = true, seq
	addNew(&w.cachedToCheck, n)
}

// checkCached compares the last entry in raft's memory with the last one in the store. It
// reports false if that has to wait.
func (n *node) checkCached(w *Watcher) bool {
	if n.cachedDiffers && n.up && (n.logOps > 0 || n.loading) {
		return false
	}
	if !n.cachedDiffers || !n.up || !n.known {
		return true
	}
	index, term := n.snapshotIndex, n.cachedTerm
	last := n.log.last()
	if last != nil && last.index >= index {
		index, term = last.index, last.term
	}
	if n.cachedIndex == index && n.cachedTerm == term {
		n.cachedReported = false
		return true
	}
	if n.cachedReported {
		return true
	}
	n.cachedReported = true

	cached := catalog.Position{Term: n.cachedTerm, Index: n.cachedIndex}
	f := w.newViolation(CachedLastEntry, "raft on %s takes entry %s for the last of its log, but ", n.name, cached)
	if last == nil {
		f.addText("its store is empty")
	} else {
		f.addText("its store's last is %s", catalog.Position{Term: term, Index: index})
	}
	f.event(n.cachedSeq, n).machine(n.machine).report()
	return true
}
