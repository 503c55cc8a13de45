package replay

import "raftscope/sm/catalog"

// inheritance keeps what a real server's truncation needs to name the entries of earlier lives: see inherited.go.
func (s *selector) inheritance(l lifeView) {
	if !s.t.Joined() {
		return
	}

	s.proof(l)
	for _, m := range s.ByKindOn(catalog.Truncate, l.node.name) {
		if s.Of(m).unlinked().Last > 0 {
			s.keep(m, toCauses)
			s.proof(lifeView{m.life, s.n})
		}
	}

	// A truncation can still remove these.
	undecided := l.untracked()
	undecided.First = max(undecided.First, l.commit()+1)
	left := awaitedKept
	for m := range l.inherited(undecided) {
		if left == 0 || s.Of(m).history().committed {
			break
		}
		s.keep(m, toCauses)
		left--
	}
}

// proof keeps what proves the legacies of a life.
func (s *selector) proof(l lifeView) {
	s.beginning(l)
	for part := range l.legacies {
		s.keep(part.witness, toCauses)
		s.beginning(part.from)
	}
}

// beginning keeps the entry that a life has found, and each change of its untracked entries.
func (s *selector) beginning(l lifeView) {
	s.keep(l.found(), 0)
	for _, change := range items(&l.untrackeds) {
		s.event(change.event)
	}
}
