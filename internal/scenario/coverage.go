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

// Spot is a state or a move of package catalog.
type Spot struct {
	Kind     *sm.Kind
	Move     bool
	From, To sm.State // a state only has To
}

// Spots yields the state that an event of a simulated run enters, and then its move, if it has them.
func Spots(t *replay.Timeline, e sm.Event) iter.Seq[Spot] {
	return func(yield func(Spot) bool) {
		if !facts.IsMove(e.Type) {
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
		for _, s := range spotsOf(k) {
			if s.unreached == "" {
				all = append(all, s.Spot)
			}
		}
	}
	return all
}

// listedSpot is a spot as the catalog describes it.
type listedSpot struct {
	Spot
	label     string // a move's is indented
	unreached string // why no scenario can reach it, or ""
}

// spotsOf returns the states of a kind, each followed by its moves.
func spotsOf(k *sm.Kind) (all []listedSpot) {
	states := k.States()
	for s, from := range states {
		all = append(all, listedSpot{Spot{Kind: k, To: sm.State(s)}, from.Name, from.Unreached})
		for _, name := range from.Next {
			to, _ := k.State(name)
			why := cmp.Or(from.UnreachedNext[name], states[to].Unreached, from.Unreached)
			all = append(all, listedSpot{Spot{k, true, sm.State(s), to}, "  " + from.Name + " > " + name, why})
		}
	}
	return all
}

// Coverage counts how many times runs reached each state and each move of package catalog.
type Coverage map[Spot]int

// Add counts the states and moves of a run.
func (c Coverage) Add(t *replay.Timeline) {
	for _, e := range window.Loaded(t.View(), 0) {
		for s := range Spots(t, e) {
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
			if n := c[s.Spot]; n > 0 {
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
