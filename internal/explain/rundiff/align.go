package rundiff

import (
	"slices"
	"sort"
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
