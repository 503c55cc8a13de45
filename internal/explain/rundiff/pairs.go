package rundiff

import (
	"cmp"
	"slices"
	"time"

	"raftscope/sm/catalog"
)

// itemPair is an item in both runs. One of the two is nil if that run does not have it.
type itemPair [2]*ComparedItem

// pairLikeness says how much the two items of a pair have in common.
type pairLikeness int

const (
	equal     pairLikeness = iota
	alike                  // the same outcome, but at another time, node or index
	different              // or only in one run
)

// pairs aligns the items of two runs by what they are about. Those without a partner are in order
// of time.
func pairs(a, b []ComparedItem, kept int) (all []itemPair) {
	numbers := map[itemKey]int{}
	x, y := topicKeys(a, kept, numbers), topicKeys(b, kept, numbers)
	matches := align(x, y)
	inB, taken := partners(x, y, matches)
	i, j := 0, 0
	for _, m := range append(matches, matchedPositions{len(a), len(b)}) {
		for i < m.a || j < m.b {
			switch {
			case j < m.b && taken[j]:
				j++
			case i == m.a || j < m.b && b[j].At < a[i].At:
				all, j = append(all, itemPair{nil, &b[j]}), j+1
			case inB[i] < 0:
				all, i = append(all, itemPair{&a[i], nil}), i+1
			default:
				b[inB[i]].Moved = true
				all, i = append(all, itemPair{&a[i], &b[inB[i]]}), i+1
			}
		}
		if i < len(a) {
			all, i, j = append(all, itemPair{&a[i], &b[j]}), i+1, j+1
		}
	}
	return all
}

// partners returns the partner in b of each key of a, or -1, and which keys of b have one. Equal
// keys that are left over become partners too. Otherwise a write that only moved would seem to be
// missing in both runs.
func partners(a, b []int, matches []matchedPositions) (inB []int, taken []bool) {
	inB, taken = slices.Repeat([]int{-1}, len(a)), make([]bool, len(b))
	for _, m := range matches {
		inB[m.a], taken[m.b] = m.b, true
	}
	free := map[int][]int{}
	for j, key := range b {
		if !taken[j] {
			free[key] = append(free[key], j)
		}
	}
	for i, key := range a {
		if inB[i] < 0 && len(free[key]) > 0 {
			inB[i], free[key] = free[key][0], free[key][1:]
			taken[inB[i]] = true
		}
	}
	return inB, taken
}

// itemKey is what an item is about. Only items with the same topic can be partners.
type itemKey struct {
	typ, begin string
	length     int
	term       uint64
}

// topicKeys numbers the topics of some items. It only looks at the first kept bytes of a label, and at its length.
func topicKeys(all []ComparedItem, kept int, numbers map[itemKey]int) []int {
	keys := make([]int, len(all))
	for i, it := range all {
		begin, length := uncut(it.Label)
		t := itemKey{typ: it.Type, begin: begin[:min(kept, len(begin))], length: length}
		if it.Type == typeLeader || it.Label == catalog.TypeNoOp {
			t.term = it.Term
		}
		if keys[i] = numbers[t]; keys[i] == 0 {
			keys[i] = len(numbers) + 1
			numbers[t] = keys[i]
		}
	}
	return keys
}

// item returns an item that the pair has.
func (p itemPair) item() *ComparedItem {
	return cmp.Or(p[0], p[1])
}

func (p itemPair) likeness() pairLikeness {
	a, b := p[0], p[1]
	switch {
	case a == nil || b == nil || a.Ended != b.Ended || a.Fate != b.Fate || !sameText(a.Told, b.Told) || !sameText(a.Result, b.Result):
		return different
	case a.Attempts != b.Attempts || a.Applied != b.Applied:
		return different
	case a.Node == b.Node && a.At == b.At && a.Took == b.Took && a.Term == b.Term && a.Index == b.Index && !b.Moved:
		return equal
	case a.Type == typeLeader || muchSlower(a, b) || muchSlower(b, a):
		return different
	}
	return alike
}

// muchSlower reports whether a took more than twice as long as b, and at least 10 ms longer. Once
// two runs have parted, all durations differ a little.
func muchSlower(a, b *ComparedItem) bool {
	return a.Took/2 > b.Took && time.Duration(a.Took-b.Took) >= 10*time.Millisecond
}
