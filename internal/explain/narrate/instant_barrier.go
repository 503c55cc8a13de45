package narrate

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// barrier returns the change of the barrier that a truncation or compaction set, or nil.
func (s *stepEvents) barrier(removal replay.MachineView) *machineChange {
	return s.changeOf(facts.EffectAs(s.after, removal, catalog.Sets))
}

// releasedBarrier says what continues when the removal's barrier is released.
func (s *stepEvents) releasedBarrier(removal replay.MachineView) string {
	b := s.barrier(removal)
	if b == nil || !b.entered(catalog.Released) {
		return ""
	}
	b.described = true
	text := "; the barrier is released"
	if w := s.first(catalog.Append, removal.Node(), catalog.Writing); w != nil && !w.born {
		w.described = true
		text += ", and the write of " + spanOn(s.after, w.m) + " begins"
	}
	return text
}

// describeBarriers describes the barriers that no other clause covers.
func (s *stepEvents) describeBarriers() {
	s.describeEach(catalog.DiskBarrier, "", "", func(c *machineChange) {
		removal := s.cause(c, catalog.Sets)
		what := "the removal of " + spanWords(c.m)
		passes := c.num(catalog.AttrBlocks) == 0
		switch {
		case facts.IsKind(removal, catalog.Compact) && s.changeOf(removal) != nil: // describeDisk covers it
		case c.born && c.entered(catalog.Draining) && passes:
			s.say(rankDiskBegun, c.node, " puts ", what, " in its disk's queue; later writes do not wait for it")
		case c.born && c.entered(catalog.Draining):
			s.say(rankDiskBegun, c.node, " puts a barrier into its disk's queue: ", what, " waits for earlier operations, and later ones wait for it")
		case c.entered(catalog.Draining):
			s.say(rankDiskBegun, what, " on ", c.node, " waits for earlier operations")
		case c.entered(catalog.Blocking):
			s.say(rankDiskBegun, "the barrier on ", c.node, " blocks: the operations before ", what, " are done, and later ones wait")
		case c.entered(catalog.Released):
			s.say(rankDiskBegun, "the barrier on ", c.node, " is released")
		}
	})
}
