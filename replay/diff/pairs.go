package diff

import "time"

// pair is an item in both runs. One of the two is nil if that run does not have it.
type pair [2]*Item

// likeness says how much the two items of a pair have in common.
type likeness int

const (
	equal     likeness = iota
	alike              // the same outcome, but at another time, node or index
	different          // or only in one run
)

// pairs aligns the items of two runs by what they are about. It only looks at the first kept bytes
// of a label, and at its length.
func pairs(a, b []Item, kept int) []pair {
	type about struct {
		typ, begin string
		length     int
		term       uint64
	}
	numbers := map[about]int{}
	keys := func(all []Item) []int {
		keys := make([]int, len(all))
		for i, it := range all {
			begin, length := uncut(it.Label)
			key := about{typ: it.Type, begin: begin[:min(kept, len(begin))], length: length}
			if it.Type == typeLeader || it.Label == "no-op" {
				key.term = it.Term
			}
			if numbers[key] == 0 {
				numbers[key] = len(numbers) + 1
			}
			keys[i] = numbers[key]
		}
		return keys
	}
	var all []pair
	i, j := 0, 0
	for _, m := range append(align(keys(a), keys(b)), match{len(a), len(b)}) {
		for i < m.a || j < m.b { // those without a partner, in order of time
			if j == m.b || i < m.a && a[i].At <= b[j].At {
				all, i = append(all, pair{&a[i], nil}), i+1
			} else {
				all, j = append(all, pair{nil, &b[j]}), j+1
			}
		}
		if i < len(a) {
			all, i, j = append(all, pair{&a[i], &b[j]}), i+1, j+1
		}
	}
	return all
}

// item returns an item that the pair has.
func (p pair) item() *Item {
	if p[0] != nil {
		return p[0]
	}
	return p[1]
}

func (p pair) likeness() likeness {
	a, b := p[0], p[1]
	switch {
	case a == nil || b == nil || a.Ended != b.Ended || a.Fate != b.Fate || !sameText(a.Told, b.Told) || !sameText(a.Result, b.Result):
		return different
	case a.Node == b.Node && a.At == b.At && a.Took == b.Took && a.Term == b.Term && a.Index == b.Index:
		return equal
	case a.Type == typeLeader || muchSlower(a, b) || muchSlower(b, a):
		return different
	}
	return alike
}

// muchSlower reports whether a took more than twice as long as b, and at least 10 ms longer. Once
// two runs have parted, all durations differ a little.
func muchSlower(a, b *Item) bool {
	return a.Took/2 > b.Took && time.Duration(a.Took-b.Took) >= 10*time.Millisecond
}
