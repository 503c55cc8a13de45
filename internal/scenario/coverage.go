package scenario

import (
	"cmp"
	"fmt"
	"io"
	"iter"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// CoveragePoint is a state or a move of package catalog.
type CoveragePoint struct {
	Kind     *sm.Kind
	Move     bool
	From, To sm.State // a state only has To
}

// CoveragePoints yields the state that an event of a simulated run enters, and then its move, if it has them.
func CoveragePoints(t *replay.Timeline, e sm.Event) iter.Seq[CoveragePoint] {
	return func(yield func(CoveragePoint) bool) {
		if !facts.IsMove(e.Type) {
			return
		}
		m := t.Machine(e.Machine)
		if m == nil {
			return
		}
		kind := catalog.ByName(m.Kind().Name())
		if yield(CoveragePoint{Kind: kind, To: e.State}) && e.Type != sm.Born {
			yield(CoveragePoint{Kind: kind, Move: true, From: e.From, To: e.State})
		}
	}
}

// Reachable returns all states and moves that scenarios can reach, in the order of the catalog.
func Reachable() (all []CoveragePoint) {
	for _, k := range catalog.All() {
		for _, s := range spotsOf(k) {
			if s.unreached == "" {
				all = append(all, s.CoveragePoint)
			}
		}
	}
	return all
}

// listedPoint is a spot as the catalog describes it.
type listedPoint struct {
	CoveragePoint
	label     string // a move's is indented
	unreached string // why no scenario can reach it, or ""
}

// spotsOf returns the states of a kind, each followed by its moves.
func spotsOf(k *sm.Kind) (all []listedPoint) {
	states := k.States()
	for s, from := range states {
		all = append(all, listedPoint{CoveragePoint{Kind: k, To: sm.State(s)}, from.Name, from.Unreached})
		for _, name := range from.Next {
			to, _ := k.State(name)
			why := cmp.Or(from.UnreachedNext[name], states[to].Unreached, from.Unreached)
			all = append(all, listedPoint{CoveragePoint{k, true, sm.State(s), to}, "  " + from.Name + " > " + name, why})
		}
	}
	return all
}

// Coverage counts how many times runs reached each state and each move of package catalog.
type Coverage map[CoveragePoint]int

// Add counts the states and moves of a run.
func (c Coverage) Add(t *replay.Timeline) {
	for _, e := range window.Loaded(t.View(), 0) {
		for s := range CoveragePoints(t, e) {
			c[s]++
		}
	}
}

// Write prints all states and moves with their counts. It returns how many were never reached
// without a reason in the catalog.
func (c Coverage) Write(w io.Writer) (missing int, err error) {
	out := transcript{w: w}
	for _, k := range catalog.All() {
		out.printf("%s\n", k.Name())
		for _, s := range spotsOf(k) {
			count := "unreached: " + s.unreached
			if n := c[s.CoveragePoint]; n > 0 {
				count = fmt.Sprint(n)
			} else if s.unreached == "" {
				count = "MISSING"
				missing++
			}
			out.printf("  %-44s %7s\n", s.label, count)
		}
	}
	return missing, out.err
}
