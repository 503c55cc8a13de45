package scenario

import (
	"fmt"
	"io"
	"iter"
	"strings"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Spot is a state or a move of package catalog.
type Spot struct {
	Kind     *sm.Kind
	Move     bool
	From, To sm.State // a state only has To
}

// Final reports whether a machine has finished when it gets here.
func (s Spot) Final() bool { return s.Kind.States()[s.To].Flags&sm.Final != 0 }

// Spots yields the state that an event of a simulated run enters, and then its move, if it has them.
func Spots(t *replay.Timeline, e sm.Event) iter.Seq[Spot] {
	return func(yield func(Spot) bool) {
		if e.Type != sm.Born && e.Type != sm.Moved && e.Type != sm.Failed {
			return
		}
		m := t.Machine(e.Machine)
		if m == nil {
			return
		}
		kind := catalog.ByName(m.Kind().Name())
		if yield(Spot{Kind: kind, To: e.State}) && e.Type != sm.Born {
			yield(Spot{Kind: kind, Move: true, From: e.From, To: e.State})
		}
	}
}

// Reachable returns all states and moves that scenarios can reach, in the order of the catalog.
func Reachable() (all []Spot) {
	for _, k := range catalog.All() {
		for s, spec := range k.States() {
			if spec.Unreached == "" {
				all = append(all, Spot{Kind: k, To: sm.State(s)})
			}
			for _, name := range spec.Next {
				if to, _ := k.State(name); reasonFor(k, spec, name) == "" {
					all = append(all, Spot{Kind: k, Move: true, From: sm.State(s), To: to})
				}
			}
		}
	}
	return all
}

// Coverage counts how many times runs reached each state and each move of package catalog.
type Coverage struct{ reached map[Spot]int }

// NewCoverage returns a coverage without any runs.
func NewCoverage() *Coverage { return &Coverage{reached: map[Spot]int{}} }

// Add counts the states and moves of a run.
func (c *Coverage) Add(t *replay.Timeline) {
	for i := range t.Events() {
		for s := range Spots(t, t.Event(i)) {
			c.reached[s]++
		}
	}
}

// Write prints all states and moves with their counts. It returns how many were never reached
// without a reason in the catalog.
func (c *Coverage) Write(w io.Writer) (missing int, err error) {
	var b strings.Builder
	for _, k := range catalog.All() {
		fmt.Fprintf(&b, "%s\n", k.Name())
		for s, spec := range k.States() {
			from := sm.State(s)
			n := c.reached[Spot{Kind: k, To: from}]
			if n == 0 && spec.Unreached == "" {
				missing++
			}
			fmt.Fprintf(&b, "  %-44s %7s\n", spec.Name, count(n, spec.Unreached))
			for _, name := range spec.Next {
				to, _ := k.State(name)
				n, why := c.reached[Spot{Kind: k, Move: true, From: from, To: to}], reasonFor(k, spec, name)
				if n == 0 && why == "" {
					missing++
				}
				fmt.Fprintf(&b, "    %-42s %7s\n", spec.Name+" > "+name, count(n, why))
			}
		}
	}
	_, err = io.WriteString(w, b.String())
	return missing, err
}

// reasonFor returns why a move cannot be reached: its own reason, or that of one of its states.
func reasonFor(k *sm.Kind, from sm.StateSpec, to string) string {
	if why := from.UnreachedNext[to]; why != "" {
		return why
	}
	s, _ := k.State(to)
	if why := k.States()[s].Unreached; why != "" {
		return why
	}
	return from.Unreached
}

func count(n int, why string) string {
	switch {
	case n > 0:
		return fmt.Sprint(n)
	case why != "":
		return "unreached: " + why
	}
	return "MISSING"
}
