package sim

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// callCounts says how many calls of a handler were checked. A search that passes proves nothing about the others.
type callCounts struct {
	checked, failed int
	unchecked       map[string]int // by reason
}

// add counts the calls of a run.
func (c *callCounts) add(v replay.View) {
	for _, m := range v.ByKind(catalog.Exec) {
		switch call := v.Of(m); {
		case call.StateName() != catalog.Done:
			c.failed++
		case call.Number(catalog.AttrChecked) > 0, call.Text(catalog.AttrBroken) != "":
			c.checked++
		default:
			if c.unchecked == nil {
				c.unchecked = map[string]int{}
			}
			c.unchecked[cmp.Or(call.Text(catalog.AttrUnchecked), "the cluster has ended first")]++
		}
	}
}

// String returns sentences, the most frequent reason first.
func (c *callCounts) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "Checked: %s. Not checked: %s without an answer", human.Plural(c.checked, "call"), human.Thousands(c.failed))
	reasons := slices.SortedFunc(maps.Keys(c.unchecked), func(a, b string) int { return cmp.Or(c.unchecked[b]-c.unchecked[a], strings.Compare(a, b)) })
	for _, why := range reasons {
		fmt.Fprintf(&b, "; %s because %s", human.Thousands(c.unchecked[why]), why)
	}
	return b.String()
}
