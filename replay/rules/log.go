package rules

import (
	"iter"
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// diskLog is a node's log on disk, as far as the events show it.
type diskLog struct {
	entries pagedTable[*entry] // by index

	// order has the numbers of the pages, sorted. That of a removed page stays until it is at an
	// end, because truncations and compactions remove one entry at a time.
	order      []uint64
	outOfOrder int            // pages that were added after one with higher indexes
	removals   []removedRange // removals that are in progress or failed
}

// removedRange is a range of indexes that an operation removes.
type removedRange struct {
	id       sm.ID
	from, to uint64
}

// Limits for damaged recordings. Moving pages and searching removals takes time.
const (
	outOfOrderMax = 256
	removalsMax   = 64
)

// find returns the entry at an index, or nil.
func (l *diskLog) find(index uint64) *entry {
	if x := findRow(&l.entries, index); x != nil {
		return *x
	}
	return nil
}

// put adds an entry. It reports false if too many entries came out of order.
func (l *diskLog) put(x *entry) bool {
	if pageOf(&l.entries, x.index) == nil && !l.addPage(pageNumber(x.index)) {
		return false
	}
	*addRow(&l.entries, x.index) = x
	return true
}

func (l *diskLog) addPage(number uint64) bool {
	i, listed := slices.BinarySearch(l.order, number)
	if listed {
		return true
	}
	if i < len(l.order) {
		if l.outOfOrder >= outOfOrderMax {
			return false
		}
		l.outOfOrder++
	}
	l.order = slices.Insert(l.order, i, number)
	return true
}

// remove removes an entry. It reports false if the entry is not in the log.
func (l *diskLog) remove(x *entry) bool {
	if y := l.find(x.index); y == nil || y.born != x.born { // an equal entry is not enough
		return false
	}
	if removeRow(&l.entries, x.index); pageOf(&l.entries, x.index) != nil {
		return true
	}
	for n := len(l.order); n > 0 && l.entries.pages[l.order[n-1]] == nil; n-- {
		l.order = l.order[:n-1]
	}
	for len(l.order) > 0 && l.entries.pages[l.order[0]] == nil {
		l.order = l.order[1:]
	}
	return true
}

// first and last return the ends of the log, or nil if it is empty.
func (l *diskLog) first() *entry {
	for x := range l.after(0) {
		return x
	}
	return nil
}

func (l *diskLog) last() *entry {
	if len(l.order) == 0 {
		return nil
	}
	newest := pageOf(&l.entries, l.order[len(l.order)-1]<<pageBits)
	return l.find(lastKey(newest))
}

// after returns the entries above an index, in order.
func (l *diskLog) after(index uint64) iter.Seq[*entry] {
	return func(yield func(*entry) bool) {
		from, _ := slices.BinarySearch(l.order, pageNumber(index))
		for _, number := range l.order[from:] {
			for key := range keysOf(l.entries.pages[number]) {
				if key > index && !yield(l.find(key)) {
					return
				}
			}
		}
	}
}

// backward yields all entries, the last one first.
func (l *diskLog) backward(yield func(*entry) bool) {
	for _, number := range slices.Backward(l.order) {
		for _, key := range slices.Backward(slices.Collect(keysOf(l.entries.pages[number]))) {
			if !yield(l.find(key)) {
				return
			}
		}
	}
}

// startRemoval records that an operation will remove a range.
func (l *diskLog) startRemoval(s removedRange) {
	if len(l.removals) >= removalsMax { // treat the whole log as uncertain
		l.removals[0] = removedRange{0, 0, ^uint64(0)}
		return
	}
	l.removals = append(l.removals, s)
}

// endRemoval records that the operation has removed its range.
func (l *diskLog) endRemoval(id sm.ID) {
	l.removals = slices.DeleteFunc(l.removals, func(s removedRange) bool { return s.id == id })
}

// mayLack reports whether an operation that did not succeed may have removed the index.
func (l *diskLog) mayLack(index uint64) bool {
	return slices.ContainsFunc(l.removals, func(s removedRange) bool { return s.from <= index && index <= s.to })
}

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
