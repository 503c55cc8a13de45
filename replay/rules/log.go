package rules

import (
	"cmp"
	"slices"

	"raftscope/sm"
)

// log is a node's log on disk, as far as the events show it. The slots are in the order of the
// indexes. A removed entry leaves an empty slot until it is at an end of the log, because
// truncations and compactions remove one entry at a time.
type log struct {
	slots      []slot
	outOfOrder int       // entries that arrived after one with a higher index
	removals   []removal // removals that are in progress or failed
}

type slot struct {
	index uint64
	entry *entry
}

// removal is a range of indexes that an operation removes.
type removal struct {
	id       sm.ID
	from, to uint64
}

// Limits for damaged recordings. Moving slots and searching removals takes time.
const (
	outOfOrderMax = 256
	removalsMax   = 64
)

func (l *log) at(index uint64) (int, bool) {
	if n := len(l.slots); n == 0 || l.slots[n-1].index < index {
		return n, false
	}
	return slices.BinarySearchFunc(l.slots, index, func(s slot, index uint64) int { return cmp.Compare(s.index, index) })
}

// find returns the entry at an index, or nil.
func (l *log) find(index uint64) *entry {
	if i, ok := l.at(index); ok {
		return l.slots[i].entry
	}
	return nil
}

// put adds an entry. It reports false if too many entries came out of order.
func (l *log) put(x *entry) bool {
	i, ok := l.at(x.index)
	switch {
	case ok:
		l.slots[i].entry = x
	case i < len(l.slots) && l.outOfOrder >= outOfOrderMax:
		return false
	default:
		if i < len(l.slots) {
			l.outOfOrder++
		}
		l.slots = slices.Insert(l.slots, i, slot{x.index, x})
	}
	return true
}

// remove removes an entry. It reports false if the entry is not in the log.
func (l *log) remove(x *entry) bool {
	i, ok := l.at(x.index)
	if !ok || l.slots[i].entry != x {
		return false
	}
	l.slots[i].entry = nil
	for n := len(l.slots); n > 0 && l.slots[n-1].entry == nil; n-- {
		l.slots = l.slots[:n-1]
	}
	for len(l.slots) > 0 && l.slots[0].entry == nil {
		l.slots = l.slots[1:]
	}
	return true
}

// first and last return the ends of the log, or nil if it is empty. The slots at both ends are
// never empty.
func (l *log) first() *entry {
	if len(l.slots) == 0 {
		return nil
	}
	return l.slots[0].entry
}

func (l *log) last() *entry {
	if len(l.slots) == 0 {
		return nil
	}
	return l.slots[len(l.slots)-1].entry
}

// startRemoval records that an operation will remove a range.
func (l *log) startRemoval(s removal) {
	if len(l.removals) >= removalsMax { // treat the whole log as uncertain
		l.removals[0] = removal{0, 0, ^uint64(0)}
		return
	}
	l.removals = append(l.removals, s)
}

// endRemoval records that the operation has removed its range.
func (l *log) endRemoval(id sm.ID) {
	l.removals = slices.DeleteFunc(l.removals, func(s removal) bool { return s.id == id })
}

// mayLack reports whether an operation that did not succeed may have removed the index.
func (l *log) mayLack(index uint64) bool {
	return slices.ContainsFunc(l.removals, func(s removal) bool { return s.from <= index && index <= s.to })
}
