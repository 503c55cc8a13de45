package faultlist

import (
	"slices"
	"sort"

	"raftscope/replay/grammar"
	"raftscope/sm"
)

// List is the faults of a run after a number of events. Its slices have the oldest fault first, and the caller must not change them.
type List struct {
	h      *History
	events int
}

// At returns the list after a number of events.
func (h *History) At(events int) List { return List{h, events} }

// All returns the faults that have begun.
func (l List) All() []*Fault {
	l.h.mu.RLock()
	defer l.h.mu.RUnlock()

	return begunWithin(l.h.all, l.events)
}

// BegunAt returns the fault of the command at a position, or nil.
func (l List) BegunAt(event int) *Fault {
	all := begunWithin(l.All(), event+1)
	if len(all) == 0 || all[len(all)-1].Event != event {
		return nil
	}
	return all[len(all)-1]
}

// BegunOn returns the faults of a kind that have begun on a node or a link. It has none of the kinds Rule, Single and Once.
func (l List) BegunOn(kind Kind, target Target) []*Fault {
	l.h.mu.RLock()
	defer l.h.mu.RUnlock()

	if on := l.h.lanes[kind][target]; on != nil {
		return begunWithin(on.begun, l.events)
	}
	return nil
}

// On returns those of BegunOn that still stand there.
func (l List) On(kind Kind, target Target) []*Fault {
	l.h.mu.RLock()
	defer l.h.mu.RUnlock()

	return slices.Clip(l.h.lanes[kind][target].standing(l.events))
}

// Standing returns the faults that stand on any of their targets.
func (l List) Standing() (all []*Fault) {
	l.h.mu.RLock()
	defer l.h.mu.RUnlock()

	for _, lanes := range l.h.lanes {
		for _, on := range lanes {
			all = append(all, on.standing(l.events)...)
		}
	}
	slices.SortFunc(all, func(a, b *Fault) int { return a.Event - b.Event })
	return slices.Compact(all)
}

// CutLinks returns the links that are cut, in no order.
func (l List) CutLinks() []Target {
	l.h.mu.RLock()
	defer l.h.mu.RUnlock()

	return l.h.targets(Cut, l.events)
}

// Singles returns the faults of single operations.
func (l List) Singles() []*Fault { return l.BegunOn(Single, everywhere) }

// Rules returns all rules, also cleared ones. The first is rule 1.
func (l List) Rules() []*Fault { return l.BegunOn(Rule, everywhere) }

// StandingRules returns the rules that are not cleared, also spent ones.
func (l List) StandingRules() []*Fault { return l.On(Rule, everywhere) }

// Rule returns the rule with a number, or nil.
func (l List) Rule(number int) *Fault {
	all := l.Rules()
	if number < 1 || number > len(all) {
		return nil
	}
	return all[number-1]
}

// Status is what later commands have left of a fault.
type Status struct {
	State State
	Scope []Target // where it stands. Once it has ended, all that it has acted on
	To    sm.Time  // Forever while it stands
}

// Status returns that of one of the list's faults.
func (l List) Status(f *Fault) Status {
	l.h.mu.RLock()
	ends := f.ends
	l.h.mu.RUnlock()

	n := sort.Search(len(ends), func(i int) bool { return ends[i].event >= l.events })
	switch {
	case len(f.Scope) == 0:
		return Status{Ended, nil, f.From}
	case n == 0:
		return Status{Active, f.Scope, Forever}
	case n == len(f.Scope):
		return Status{ends[n-1].state, f.Scope, ends[n-1].at}
	}

	hasEnded := func(target Target) bool {
		return slices.ContainsFunc(ends[:n], func(e faultEnd) bool { return e.target == target })
	}
	return Status{PartlyEnded, slices.DeleteFunc(slices.Clone(f.Scope), hasEnded), Forever}
}

// Newest returns the last of some faults whose command has a type and passes a test, or nil. A nil test accepts all.
func Newest[C grammar.Command](among []*Fault, test func(C) bool) (*Fault, C) {
	for _, f := range slices.Backward(among) {
		if c, ok := f.Command.(C); ok && (test == nil || test(c)) {
			return f, c
		}
	}

	var none C
	return nil, none
}
