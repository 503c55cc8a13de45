package replay

import (
	"iter"
	"slices"

	"raftscope/sm/catalog"
)

// inheritance keeps what a real server's truncation needs to name the entries of earlier lives: see inherited.go.
func (s *keyframeSelector) inheritance(l lifeView) {
	if !s.t.Records().LogsAsFound {
		return
	}

	for _, m := range s.ByKindOn(catalog.Truncate, l.node.name) {
		if s.Of(m).unlinked().Last > 0 {
			s.keep(m, toCauses)
			s.proof(lifeView{m.life, s.n})
		}
	}

	holder := l.lastWithLog()
	s.proof(holder)
	s.uncommitted(holder.inherited(holder.untracked()), holder.commit())
	if holder != l { // keyframeSelector.log only knows the newest life
		s.keep(holder.last(), 0)
		s.uncommitted(holder.entriesLeft(holder.lastInLog().Index), holder.commit())
	}
}

// lastWithLog returns the newest life up to this one that has shown a log. A start that fails shows none.
func (l lifeView) lastWithLog() lifeView {
	holder := l
	for _, earlier := range slices.Backward(l.livesBefore()) {
		if holder.last() != nil {
			break
		}
		holder.nodeLife = earlier.value
	}
	return holder
}

// uncommitted keeps the end of a log that a truncation can still remove, with its writes. The last entry comes first.
func (s *keyframeSelector) uncommitted(entries iter.Seq[*Machine], commit uint64) {
	left := awaitedKept
	for m := range entries {
		if left == 0 || m.key.Index <= commit || s.Of(m).history().committed {
			return
		}
		s.keep(m, toCauses)
		s.index(m.key.Index, m.key.Index) // only its rival shows that it is lost
		left--
	}
}

// proof keeps what proves which logs a life has inherited.
func (s *keyframeSelector) proof(l lifeView) {
	s.beginning(l)
	for part := range l.inheritedLogs {
		s.keep(part.witness, toCauses)
		s.beginning(part.from)
	}
}

// beginning keeps the entry that a life has found, and each change of its untracked entries.
func (s *keyframeSelector) beginning(l lifeView) {
	s.keep(l.lastEntryAtStart(), 0)
	for _, change := range items(&l.untrackeds) {
		s.event(change.event)
	}
}
