package replay

import (
	"slices"

	"raftscope/replay/keyframe"
)

// truncation keeps what the newest injected truncation has lost. Its result stays on the screen for any length of time.
func (s *keyframeSelector) truncation() {
	for _, at := range slices.Backward(s.Commands()) {
		plan, ok := s.t.CommandAt(int(at)).Plan()
		if !ok || plan.Loser == "" {
			continue
		}

		goal := plan.Lost
		s.keep(s.Entry("", goal.Term, goal.Index).Machine, toCauses|toCopies)
		s.lostFrom(goal.Term, goal.Index, 1)
		s.lostFrom(goal.Term, goal.Index, -1)
		return
	}
}

// lostFrom keeps the lost entries of a term from an index on, or up to it, with their writes and removals.
func (s *keyframeSelector) lostFrom(term, index uint64, dir int) {
	for i := range keyframe.LostKept {
		entry := s.Entry("", term, index+uint64(dir*i))
		if !entry.Known() || !(Outcome{Fate: s.Fate(entry.Machine)}).IsGone() {
			return
		}

		for c := range s.eachCopy(entry.Machine) {
			s.keep(c.Machine, toCauses)
			if c.role() != roleTruncated { // only its rival, or a snapshot, shows that it is gone
				s.keep(c.Machine, toCopies)
				s.keep(s.t.machine(s.departure(c).Machine), toCauses)
			}
		}
	}
}
