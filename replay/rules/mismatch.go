package rules

import (
	"fmt"
	"maps"
	"slices"

	"raftscope/sm/catalog"
)

// Mismatch is an entry that two forged logs share, although they differ before it. Log matching rules that out. The zero value is none.
type Mismatch struct {
	Node  string `json:"node"`
	Other string `json:"other"`
	Term  uint64 `json:"term"`
	Index uint64 `json:"index"`
}

// MismatchOf returns the first mismatch among the logs of some nodes.
func MismatchOf(logs map[string]catalog.ForgedLog) Mismatch {
	nodes := slices.Sorted(maps.Keys(logs))
	for i, node := range nodes {
		for _, other := range nodes[i+1:] {
			a := logs[node]
			b := logs[other]
			for index := max(a.First, b.First) + 1; a.At(index) > 0 && b.At(index) > 0; index++ {
				if a.At(index) == b.At(index) && a.At(index-1) != b.At(index-1) {
					return Mismatch{node, other, a.At(index), index}
				}
			}
		}
	}
	return Mismatch{}
}

// Exists reports whether m is not the zero value.
func (m Mismatch) Exists() bool { return m.Index > 0 }

// String returns a clause that names the logs.
func (m Mismatch) String() string {
	return fmt.Sprintf("the forged logs of %s and %s break log matching at entry %d", m.Node, m.Other, m.Index)
}
