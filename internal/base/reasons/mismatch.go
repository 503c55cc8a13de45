package reasons

import (
	"fmt"
	"maps"
	"slices"
)

// Mismatch is an entry that two forged logs share, although they differ before it. Log matching rules that out. The zero value is none.
type Mismatch struct {
	Node  string `json:"node"`
	Other string `json:"other"`
	Term  uint64 `json:"term"`
	Index uint64 `json:"index"`
}

// MismatchOf returns the first mismatch among the logs of some nodes.
func MismatchOf(logs map[string]ForgedLog) Mismatch {
	nodes := slices.Sorted(maps.Keys(logs))
	for i, node := range nodes {
		for _, other := range nodes[i+1:] {
			a := logs[node]
			b := logs[other]
			for index := max(a.First, b.First) + 1; a.at(index) > 0 && b.at(index) > 0; index++ {
				if a.at(index) == b.at(index) && a.at(index-1) != b.at(index-1) {
					return Mismatch{node, other, a.at(index), index}
				}
			}
		}
	}
	return Mismatch{}
}

// at returns the term of an entry, or 0.
func (l *ForgedLog) at(index uint64) uint64 {
	if index < l.First || index-l.First >= uint64(len(l.Terms)) {
		return 0
	}
	return l.Terms[index-l.First]
}

// Exists reports whether m is not the zero value.
func (m Mismatch) Exists() bool { return m.Index > 0 }

// String returns a clause that names the logs.
func (m Mismatch) String() string {
	return fmt.Sprintf("the forged logs of %s and %s break log matching at entry %d", m.Node, m.Other, m.Index)
}
