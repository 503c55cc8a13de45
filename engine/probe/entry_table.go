package probe

import (
	"cmp"
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// appliedLive is how many of the newest applied entries are not parked. Calls in progress may still have their machines.
const appliedLive = 1 << 10

// entryTable has the entries of a log by index. A busy node has half a million between two snapshots, and nearly all of them
// only wait for their compaction. The table parks those, which takes a third of the memory.
type entryTable struct {
	buffer  *sm.Buffer
	live    map[uint64]*entry // what this map draws from the runtime's generators is part of released runs
	applied []*entry          // to be parked, oldest first
	parked  []parkedEntry     // ascending; neither end is vacant
	vacant  int               // places in parked
}

type parkedEntry struct {
	term, index uint64
	exec        int64
	machine     sm.Parked
}

func (e *parkedEntry) isVacant() bool { return e.machine == sm.Parked{} }

func newEntryTable(b *sm.Buffer) entryTable {
	return entryTable{buffer: b, live: map[uint64]*entry{}}
}

func (t *entryTable) len() int { return len(t.live) + len(t.parked) - t.vacant }

// indexes yields those of all entries, in no order.
func (t *entryTable) indexes(yield func(uint64) bool) {
	for index := range t.live {
		if !yield(index) {
			return
		}
	}
	for _, e := range t.parked {
		if !e.isVacant() && !yield(e.index) {
			return
		}
	}
}

// peek returns the entry at an index, or nil. It may be a copy, so only read it or link from it.
func (t *entryTable) peek(index uint64) *entry {
	if e := t.live[index]; e != nil {
		return e
	}

	e := t.findParked(index)
	if e == nil {
		return nil
	}
	m := t.buffer.Unpark(e.machine, catalog.Entry)
	return &entry{term: e.term, index: e.index, exec: e.exec, machine: m}
}

// get is peek for a caller that changes the entry.
func (t *entryTable) get(index uint64) *entry {
	if t.findParked(index) != nil {
		t.put(t.peek(index))
	}
	return t.live[index]
}

// put adds an entry, or replaces the one at its index.
func (t *entryTable) put(e *entry) {
	t.vacate(e.index)
	t.live[e.index] = e
}

func (t *entryTable) remove(index uint64) {
	t.vacate(index)
	delete(t.live, index)
}

// noteApplied says that an entry is applied, and parks older ones.
func (t *entryTable) noteApplied(e *entry) {
	t.applied = append(t.applied, e)

	for ; len(t.applied) > appliedLive; t.applied = t.applied[1:] {
		old := t.applied[0]
		if !t.mayPark(old) {
			continue
		}
		m, ok := old.machine.Park()
		if !ok {
			return // until after the next flush
		}
		t.parked = append(t.parked, parkedEntry{old.term, old.index, old.exec, m})
		delete(t.live, old.index)
	}
}

func (t *entryTable) mayPark(e *entry) bool {
	isUnchanged := t.live[e.index] == e && e.machine.State() == catalog.EntryApplied
	isPlain := e.apply == nil && e.change == nil && e.config == nil
	return isUnchanged && isPlain && t.isAfterParked(e.index)
}

func (t *entryTable) isAfterParked(index uint64) bool {
	return len(t.parked) == 0 || index > t.parked[len(t.parked)-1].index
}

// findParked returns the parked entry at an index, or nil.
func (t *entryTable) findParked(index uint64) *parkedEntry {
	if t.isAfterParked(index) {
		return nil
	}

	i, found := slices.BinarySearchFunc(t.parked, index, func(e parkedEntry, index uint64) int { return cmp.Compare(e.index, index) })
	if !found || t.parked[i].isVacant() {
		return nil
	}
	return &t.parked[i]
}

// vacate removes the parked entry at an index, if there is one.
func (t *entryTable) vacate(index uint64) {
	e := t.findParked(index)
	if e == nil {
		return
	}
	e.machine = sm.Parked{}
	t.vacant++

	for len(t.parked) > 0 && t.parked[0].isVacant() {
		t.parked = t.parked[1:]
		t.vacant--
	}
	for n := len(t.parked); n > 0 && t.parked[n-1].isVacant(); n-- {
		t.parked = t.parked[:n-1]
		t.vacant--
	}
}
