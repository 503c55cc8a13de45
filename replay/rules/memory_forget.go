package rules

import (
	"maps"
	"slices"
)

// A run can have any length, so the rules must forget. They forget what raft itself has long left
// behind. If that is needed after all, the case counts as undecided.

// Tests make these limits tiny.
var (
	placesMax      = 1 << 19 // indexes, unless the logs have more
	leadersMax     = 1 << 14 // terms
	wrongStatesMax = 1 << 17 // hashes
)

// indexTable has what the nodes had at each index.
type indexTable struct {
	pagedTable[indexRecord]
	forgotten uint64 // places up to this index may be missing
	needed    int    // pages that were left after the last sweep
}

// findPlace returns the place of an index, or nil if nothing is known about it.
func (w *Watcher) findPlace(index uint64) *indexRecord {
	p := findRow(&w.places.pagedTable, index)
	if p == nil && w.places.forgotten > 0 && index <= w.places.forgotten {
		w.cannotDecide(AnyRule, "a node is back at entries that all nodes had compacted long before, so they are not compared")
	}
	return p
}

// placeOf returns the place of an index. It adds new ones.
func (w *Watcher) placeOf(index uint64) *indexRecord {
	if p := w.findPlace(index); p != nil {
		return p
	}
	return addRow(&w.places.pagedTable, index)
}

// forgetPlaces makes room if there are too many places. It keeps the newest ones, and all that a
// node can come back to.
func (w *Watcher) forgetPlaces() {
	all, pagesMax := &w.places, placesMax>>pageBits
	if len(all.pages) <= max(pagesMax, all.needed+all.needed/8) {
		return
	}
	needed, numbers := w.neededPages(), slices.Sorted(maps.Keys(all.pages))
	for _, number := range numbers[:len(numbers)-pagesMax/2] {
		if p := all.pages[number]; !needed[number] {
			all.forgotten = max(all.forgotten, lastKey(p))
			removePage(&all.pagedTable, p)
		}
	}
	all.needed = len(all.pages)
}

// neededPages returns the numbers of the pages with the indexes that a rule may still ask for. A
// node that is down keeps its part of the log, however far the others are ahead.
func (w *Watcher) neededPages() map[uint64]bool {
	needed := make(map[uint64]bool)
	for _, index := range w.mismatches {
		needed[pageNumber(index)] = true
	}
	for _, n := range w.order {
		for _, number := range slices.Concat(n.log.order, n.before.order) {
			needed[number] = true
		}
		needed[pageNumber(n.snapshotIndex)] = true
		if n.kept != nil {
			needed[pageNumber(n.kept.index)] = true
		}
	}
	return needed
}

// forgetLeaders makes room for the leader of another term. It drops the older half.
func (w *Watcher) forgetLeaders() {
	if len(w.leaders) < leadersMax {
		return
	}
	for _, term := range slices.Sorted(maps.Keys(w.leaders))[:leadersMax/2] {
		delete(w.leaders, term)
		w.forgottenTerm = max(w.forgottenTerm, term)
	}
}

// wrongStates has the data that diverged nodes have held most recently. When the newer generation
// is full, the older one goes.
type wrongStates struct {
	newer, older wrongStateGeneration
	forgotten    wrongState // the highest of the generations that are gone
}

type wrongStateGeneration struct {
	byHash  map[uint64]wrongState
	highest wrongState // the data that was held at the highest index, which is its from
}

func (s *wrongStates) find(hash uint64) (state wrongState, ok bool) {
	if state, ok = s.newer.byHash[hash]; !ok {
		state, ok = s.older.byHash[hash]
	}
	return state, ok
}

// add remembers wrong data. Data that is known already keeps its first origin, unless the new one only adds to that.
// A failed apply leaves the same data.
func (s *wrongStates) add(hash uint64, held wrongState) {
	first, known := s.find(hash)
	if !known {
		first = held
	} else if held.origin.continues(first.origin) {
		first.origin = held.origin
	}
	if s.newer.byHash == nil || len(s.newer.byHash) >= wrongStatesMax/2 {
		s.forgotten = s.forgotten.orHigher(s.older.highest)
		s.newer, s.older = wrongStateGeneration{byHash: make(map[uint64]wrongState)}, s.newer
	}
	s.newer.byHash[hash], s.newer.highest = first, s.newer.highest.orHigher(held)
}

func (s wrongState) orHigher(other wrongState) wrongState {
	if other.from > s.from {
		return other
	}
	return s
}
