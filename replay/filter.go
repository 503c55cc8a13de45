package replay

import (
	"fmt"

	"raftscope/replay/cond"
)

// Filter selects machines and events by a condition. The zero value selects everything.
type Filter struct {
	Cond cond.Cond // nil: everything
}

// ParseFilter reads a condition like
//
//	node:n2 kind:append (state:DONE or type:fail) slow>5ms some text
//
// All words without a colon are text to search for, in the order typed. See cond.ParseFilter.
// Nodes and kinds must be known to the timeline, unless it knows none. The error is a *words.Error
// with the column of the wrong word.
func (t *Timeline) ParseFilter(text string) (Filter, error) {
	c, err := cond.ParseFilter(1, text, t.Scope())
	if err != nil {
		return Filter{}, err
	}
	return Filter{c}, nil
}

// Scope returns the names that conditions about this timeline may use.
func (t *Timeline) Scope() cond.Scope {
	s := cond.Scope{Nodes: t.nodeNames()}
	for _, k := range items(&t.kindList) {
		kind := cond.Kind{Name: k.spec.Name}
		for _, state := range k.spec.States {
			kind.States = append(kind.States, state.Name)
		}
		s.Kinds = append(s.Kinds, kind)
	}
	return s
}

// nodeNames returns the nodes of all events in order, and then those that have not started. It is
// nil if there are none.
func (t *Timeline) nodeNames() (names []string) {
	for _, p := range items(&t.places) {
		names = withNodes(names, p.node)
	}
	if c := t.cluster.Load(); c != nil {
		names = withNodes(names, c.nodes...)
	}
	return names
}

// String returns text that ParseFilter reads as the same filter.
func (f Filter) String() string {
	if f.Cond == nil {
		return ""
	}
	return fmt.Sprint(f.Cond)
}

// Empty reports whether the filter selects everything.
func (f Filter) Empty() bool { return f.Cond == nil }

// Machine reports whether the filter selects a machine as it was then. Conditions about an event
// ask about the machine instead:
//   - node, kind and state: those of the machine
//   - move and type: whether one of its events fits
//   - slow: how long it took to come to rest, or has been moving so far
//   - text: its name, subject, label, state, reason and attributes
func (f Filter) Machine(m MachineView) bool {
	if !m.Known() {
		return false
	}
	return f.Cond == nil || m.view().holds(f.Cond, m)
}

// Event reports whether the filter selects the event at position i of t. Conditions about the run
// mean the moment right after the event.
func (f Filter) Event(t *Timeline, i int) bool {
	return f.Cond == nil || t.At(i+1).Holds(f.Cond)
}
