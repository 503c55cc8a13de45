package faultlist

import (
	"slices"
	"sort"
	"sync"

	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// History has the faults of a run at all of its moments. One goroutine adds to it in the order of the events, while others read.
// The zero value is empty.
type History struct {
	mu    sync.RWMutex // readers can keep a slice after they unlock, because its elements never change
	all   []*Fault
	lanes [Once + 1]map[Target]*targetFaults // by kind
	rules map[string]*Fault                  // by the name that their hits have in the events
}

// targetFaults has the faults of one kind on one target. A command only visits the lanes that it can end, so its cost does not grow with the run.
type targetFaults struct {
	begun []*Fault
	steps []standingFaults
}

// standingFaults has the faults of a lane that stand after a command.
type standingFaults struct {
	event    int
	standing []*Fault
}

// everywhere is the lane of all faults on operations. No command ends these by their target.
var everywhere Target

// RulesMax is how many rules a cluster accepts at once. A refused rule gets no number.
const RulesMax = 100

// Limits for damaged recordings. The largest cluster has 72 links.
const (
	scopeMax = 1 << 10
	lanesMax = 1 << 12 // of a kind
)

// Command is a command that the cluster has run, with what its words meant at that moment.
type Command struct {
	grammar.RecordedCommand
	Event int
	At    sm.Time

	Options *grammar.Cluster
	Nodes   []string
	Op      sm.ID              // the operation that it names, if that is known
	Ops     grammar.OpSelector // what a rule would have to select to hit Op
}

// Take adds a command. That can end faults, and begin one.
func (h *History) Take(c Command) {
	h.mu.Lock()
	defer h.mu.Unlock()

	h.endBy(c)
	if origin, ok := begin(c); ok {
		h.add(&Fault{Origin: origin})
	}
}

func (h *History) add(f *Fault) {
	targets := f.Scope
	if f.isOnOperations() {
		targets = []Target{everywhere}
	}

	if f.Kind == Rule {
		if len(h.lanes[Rule][everywhere].standing(f.Event)) == RulesMax {
			return
		}
		h.number(f)
	}
	if f.Kind == Single {
		f.hits.ops = []sm.ID{f.Op}
	}

	h.all = append(h.all, f)
	for _, target := range targets {
		h.enter(f, target)
	}
}

// number gives a rule the next number.
func (h *History) number(rule *Fault) {
	rule.Rule = len(h.rules) + 1
	rule.End = grammar.Clear{Rule: rule.Rule}

	if h.rules == nil {
		h.rules = map[string]*Fault{}
	}
	h.rules[catalog.Hold{Cause: catalog.HoldByRule, Rule: rule.Rule}.String()] = rule
}

// enter adds a fault to the lane of a target.
func (h *History) enter(f *Fault, target Target) {
	if h.lanes[f.Kind] == nil {
		h.lanes[f.Kind] = map[Target]*targetFaults{}
	}
	lanes := h.lanes[f.Kind]
	if lanes[target] == nil && len(lanes) < lanesMax {
		lanes[target] = new(targetFaults)
	}

	if l := lanes[target]; l != nil {
		l.begun = append(l.begun, f)
		l.steps = append(l.steps, standingFaults{f.Event, append(l.standing(f.Event+1), f)}) // steps share their memory until a fault ends
	}
}

// end ends the faults of a kind on some targets. If isMeant is not nil, it selects among them.
func (h *History) end(by Command, kind Kind, state State, isMeant func(*Fault) bool, targets ...Target) {
	for _, target := range targets {
		l := h.lanes[kind][target]
		before := l.standing(by.Event + 1)

		var left []*Fault
		for _, f := range before {
			if isMeant == nil || isMeant(f) {
				f.ends = append(f.ends, faultEnd{by.Event, by.At, target, state})
			} else {
				left = append(left, f)
			}
		}
		if len(left) < len(before) {
			l.steps = append(l.steps, standingFaults{by.Event, left})
		}
	}
}

// targets returns those on which a fault of a kind stands after a number of events, in no order.
func (h *History) targets(kind Kind, events int) (all []Target) {
	for target, l := range h.lanes[kind] {
		if len(l.standing(events)) > 0 {
			all = append(all, target)
		}
	}
	return all
}

// standing returns the faults that stand after a number of events. The lane may be nil.
func (l *targetFaults) standing(events int) []*Fault {
	if l == nil {
		return nil
	}

	n := sort.Search(len(l.steps), func(i int) bool { return l.steps[i].event >= events })
	if n == 0 {
		return nil
	}
	return l.steps[n-1].standing
}

// begunWithin returns those of some faults that have begun within a number of events.
func begunWithin(all []*Fault, events int) []*Fault {
	n := sort.Search(len(all), func(i int) bool { return all[i].Event >= events })
	return slices.Clip(all[:n])
}
