package kept

import (
	"cmp"

	"raftscope/replay/grammar"
	"raftscope/replay/save"
	"raftscope/sm"
)

// Inspected is a kept run, with the work that only its file may have.
type Inspected struct {
	Run
	Has      save.Inventory
	Commands int // those that acted on the cluster

	isUncounted bool // the file does not say how many commands it has
}

// Inspect finds the work in a run. It reads no events.
func (r Run) Inspect() Inspected {
	if r.isSaved() {
		return Inspected{Run: r}
	}
	file, err := save.Open(r.Path)
	if err != nil {
		return Inspected{Run: r}
	}
	defer file.Close()

	found := Inspected{Run: r, Has: file.Inventory(), isUncounted: file.Investigation.Commands == nil}
	found.Has.Conditions = file.Investigation.Conditions()
	if !found.isUncounted {
		found.Commands = *file.Investigation.Commands
	}
	return found
}

// hasWork reports whether the user may have done more than let time pass.
func (r Inspected) hasWork() bool { return !r.Has.Empty() || r.Commands > 0 || r.isUncounted }

// MostWorkFirst orders runs by how hard they are to make again: by their notes, then by their branches, and then by their commands.
func MostWorkFirst(a, b Inspected) int {
	return cmp.Or(
		cmp.Compare(len(b.Has.Notes), len(a.Has.Notes)),
		cmp.Compare(len(b.Has.Branches), len(a.Has.Branches)),
		cmp.Compare(b.Commands+len(b.Has.Conditions), a.Commands+len(a.Has.Conditions)),
	)
}

// countCommands returns how many of some events are commands that act on the cluster.
func countCommands(events []sm.Event) (n int) {
	for i := range events {
		e := &events[i]
		if e.Type != sm.Command || grammar.IsExpiry(e.Text) {
			continue
		}
		if class := grammar.ClassOf(e.Text); class != grammar.SetupClass && !class.Passive() {
			n++
		}
	}
	return n
}
