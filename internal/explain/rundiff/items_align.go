package rundiff

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"raftscope/sm/catalog"
)

// matchedPositions is a position in each of two lists. Both have the same key there.
type matchedPositions struct{ a, b int }

// align matches equal keys of two lists in order, as a text diff matches lines. Keys that are
// unique come first, as in a patience diff. So a long insertion does not disturb what follows.
func align(a, b []int) (all []matchedPositions) {
	var from matchedPositions
	for len(all) < min(len(a), len(b)) && a[len(all)] == b[len(all)] { // the shared past
		all = append(all, from)
		from = matchedPositions{len(all), len(all)}
	}
	for _, to := range append(anchors(a, b, from), matchedPositions{len(a), len(b)}) {
		for from.a < to.a && from.b < to.b {
			all, from = myers(all, a[:to.a], b[:to.b], from)
		}
		if to.a < len(a) {
			all = append(all, to)
		}
		from = matchedPositions{to.a + 1, to.b + 1}
	}
	return all
}

// anchors returns the longest ascending list of matches whose keys occur once in each list, after
// from.
func anchors(a, b []int, from matchedPositions) []matchedPositions {
	type uses struct{ inA, inB, at int }
	keys := map[int]uses{}
	for _, key := range a[from.a:] {
		keys[key] = uses{inA: keys[key].inA + 1}
	}
	for j := from.b; j < len(b); j++ {
		if u, ok := keys[b[j]]; ok {
			keys[b[j]] = uses{u.inA, u.inB + 1, j}
		}
	}
	var ends []*matchChain // ends[n] is the list of n+1 matches that ends first in b
	for i := from.a; i < len(a); i++ {
		u := keys[a[i]]
		if u.inA != 1 || u.inB != 1 {
			continue
		}
		n := sort.Search(len(ends), func(n int) bool { return ends[n].b > u.at })
		if n == len(ends) {
			ends = append(ends, nil)
		}
		ends[n] = &matchChain{matchedPositions: matchedPositions{i, u.at}, length: 1}
		if n > 0 {
			ends[n].before = ends[n-1]
		}
	}
	if len(ends) == 0 {
		return nil
	}
	return ends[len(ends)-1].appendTo(nil)
}

// matchChain is a list of matches: those before, and then length more that follow each other.
type matchChain struct {
	before *matchChain
	matchedPositions
	length int
}

func (p *matchChain) appendTo(all []matchedPositions) []matchedPositions {
	start := len(all)
	for ; p != nil; p = p.before {
		for i := p.length - 1; i >= 0; i-- {
			all = append(all, matchedPositions{p.a + i, p.b + i})
		}
	}
	slices.Reverse(all[start:])
	return all
}

// editsMax is how many keys one call of myers can skip. Its time grows with the square of that.
const editsMax = 128

// myers appends the matches after from, by the algorithm of Myers (An O(ND) Difference Algorithm,
// 1986). After editsMax edits it settles for the way that got furthest, and returns its end.
func myers(all []matchedPositions, a, b []int, from matchedPositions) ([]matchedPositions, matchedPositions) {
	type way struct {
		matchedPositions
		matches *matchChain
	}
	ways := []way{{matchedPositions: from}} // ways[k] has skipped k keys of a, and all others in b
	for edits := 0; ; edits++ {
		best := edits / 2 // if nothing matches, advance in both lists
		for k := range ways {
			w := &ways[k]
			n := 0
			for w.a+n < len(a) && w.b+n < len(b) && a[w.a+n] == b[w.b+n] {
				n++
			}
			if n > 0 {
				*w = way{matchedPositions{w.a + n, w.b + n}, &matchChain{w.matches, w.matchedPositions, n}}
			}
			if w.a >= len(a) && w.b >= len(b) {
				return w.matches.appendTo(all), w.matchedPositions
			}
		}
		if edits == editsMax {
			for k, w := range ways {
				if w.a+w.b > ways[best].a+ways[best].b {
					best = k
				}
			}
			return ways[best].matches.appendTo(all), ways[best].matchedPositions
		}
		ways = append(ways, way{})
		for k := edits + 1; k >= 0; k-- {
			if k > edits || k > 0 && ways[k-1].a >= ways[k].a {
				ways[k] = ways[k-1]
				ways[k].a++
			} else {
				ways[k].b++
			}
		}
	}
}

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
