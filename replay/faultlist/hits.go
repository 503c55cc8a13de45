package faultlist

import (
	"slices"

	"raftscope/replay/grammar"
	"raftscope/sm"
)

// faultHits is what a Rule or a Single has done to operations.
type faultHits struct {
	earlier uint64   // how many there were before the keyframe
	events  []uint32 // the positions of the others
	spent   int      // the position of the one that has reached the rule's count, or 0

	// Only a Single and a rule with a count have these, because they end with their last effect.
	ops     []sm.ID
	settled sm.Time // the last effect on the operations that the keyframe has left out of ops
}

func (o *Origin) isOnOperations() bool { return o.Kind == Rule || o.Kind == Single }

// Hit notes that a rule has hit an operation at a position. by is that of the event's catalog.Fault, and need not name a rule.
func (h *History) Hit(by string, op sm.ID, event int) {
	rule := h.rules[by]
	if rule == nil {
		return
	}

	h.mu.Lock()
	defer h.mu.Unlock()

	count := rule.Command.(grammar.Fault).Count
	all := &rule.hits
	all.events = append(all.events, uint32(event))
	if count > 0 {
		all.ops = append(all.ops, op)
	}
	if all.earlier+uint64(len(all.events)) == count {
		all.spent = event
	}
}

func (l List) hitsOf(f *Fault) faultHits {
	l.h.mu.RLock()
	defer l.h.mu.RUnlock()

	return f.hits
}

// Hits returns how often the events show that a rule has fired. Before a window's keyframe, it returns the count at that keyframe.
func (l List) Hits(rule *Fault) uint64 {
	all := l.hitsOf(rule)
	n, _ := slices.BinarySearch(all.events, uint32(l.events))
	return all.earlier + uint64(n)
}

// IsSpent reports whether the events show that a Rule or a Single has hit all the operations that it may. A rule can also match
// without an event: see facts.MatchesOf.
func (l List) IsSpent(f *Fault) bool {
	at := l.hitsOf(f).spent
	return f.Kind == Single || 0 < at && at < l.events
}

// Operations returns those that a spent fault has hit. A window lacks some, on which it had its last effect at the time settled.
func (l List) Operations(f *Fault) (ops []sm.ID, settled sm.Time) {
	all := l.hitsOf(f)
	return slices.Clip(all.ops), all.settled
}
