package latency

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/sm"
)

// stallsDuring returns the stalls of the write's leader that overlap a time.
func (t *pathTracer) stallsDuring(from, to sm.Time) []commitStall {
	leader := t.proposer()
	found := t.finder.during(t.v, leader, from, to)
	if to < t.v.Now()-stallMin || Last(found).To == forever {
		return found
	}

	young, isKnown := t.young[leader]
	if !isKnown {
		young = t.youngStall(leader)
		t.young = map[string][]commitStall{leader: young}
	}
	return slices.Concat(found, stallsIn(young, from, to))
}

// youngStall returns the stall at the end of the view, if it is certain before stallMin has passed: no follower that lacks the
// entry is merely slow. Otherwise, it returns nil.
func (t *pathTracer) youngStall(leader string) []commitStall {
	now := t.v.Now()
	then := facts.ViewAt(t.v, now-lately)
	d := unconfirmedEntryOf(t.v, leader)
	if d == (unconfirmedEntry{}) || d != unconfirmedEntryOf(then, leader) {
		return nil
	}

	span := t.finder.spanOf(d, then, t.v)
	late := t.finder.lateVoters(d, span, t.v)
	for _, voter := range late {
		if !slices.ContainsFunc(t.followerDelays(voter.node, now-lately, now), PathStretch.isBlockade) {
			return nil
		}
	}
	return []commitStall{{span, late}}
}

// isBlockade reports whether a wait goes back to an obstacle other than a delay, which passes by itself.
func (s PathStretch) isBlockade() bool {
	isDelayed := s.Faulted() && !s.Held
	return s.isObstacle() && !isDelayed
}
