package narrate

import (
	"strings"

	"raftscope/sm/catalog"
)

// batch describes the entries that a node's state machine begins to apply in one call. It returns ""
// unless there are several.
func (s *scene) batch(node string) string {
	var all []*change
	var indexes []uint64
	for _, c := range s.changes {
		if c.kind == catalog.Entry && c.node == node && c.entered(catalog.Applying) && !c.entered(catalog.Applied) {
			_, index, _ := c.m.Position()
			all, indexes = append(all, c), append(indexes, index)
		}
	}
	if len(all) < 2 {
		return ""
	}
	var faults string // all entries of a batch have the same
	for _, c := range all {
		c.described, faults = true, s.withFault(c, false)
	}
	if faults != "" {
		s.say(rankApplied, node, "'s apply of ", entryList(indexes), ": ", strings.TrimPrefix(faults, "; "))
	}
	return entryList(indexes) + " as one batch"
}
