package faultlist

import (
	"math"
	"slices"

	"raftscope/replay/grammar"
	"raftscope/sm"
)

// Tally is what a keyframe keeps of a Rule or a Single, besides its command.
type Tally struct {
	Hits  uint64 `json:"hits,omitempty"`
	Spent int    `json:"spent,omitempty"` // the position of the hit that has reached the rule's count

	// These are of a Single. In a window, a name like append@n2 could find another operation.
	Op  sm.ID              `json:"op,omitempty"`
	Ops grammar.OpSelector `json:"ops,omitzero"`

	Pending []sm.ID `json:"pending,omitempty"` // the operations on which it may still act
	Settled sm.Time `json:"settled,omitempty"` // its last effect on the others
}

// Tallies returns what a keyframe keeps after the newest event. endOf returns the time of a fault's last effect on an operation,
// or Forever if that can still change.
func (l List) Tallies(endOf func(*Fault, sm.ID) sm.Time) (all []Tally) {
	for _, f := range l.tallied() {
		own := l.hitsOf(f)
		t := Tally{Hits: l.Hits(f), Spent: own.spent, Settled: own.settled}
		if f.Kind == Single {
			t.Op = f.Op
			t.Ops = f.Ops
		}

		for _, op := range own.ops {
			if end := endOf(f, op); end == Forever {
				t.Pending = append(t.Pending, op)
			} else {
				t.Settled = max(t.Settled, end)
			}
		}
		all = append(all, t)
	}
	return all
}

// Restore completes a history that has taken the commands of a keyframe, and that nobody reads yet. The tallies replace all hits so
// far. It reports false if they are of other commands.
func (h *History) Restore(tallies []Tally) bool {
	faults := h.At(math.MaxInt).tallied()
	if len(faults) != len(tallies) {
		return false
	}

	for i, f := range faults {
		t := tallies[i]
		f.hits = faultHits{earlier: t.Hits, spent: t.Spent, ops: slices.Clip(t.Pending), settled: t.Settled}
		if f.Kind == Single {
			f.aimsAt(Single, t.Ops, t.Op)
		}
	}
	return true
}

// tallied returns the faults that have a Tally, in a keyframe's order.
func (l List) tallied() []*Fault { return slices.Concat(l.Rules(), l.Singles()) }
