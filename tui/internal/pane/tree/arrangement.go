package tree

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// Arrangement is how the user has folded and scrolled a tree. It has no pointer into a timeline, so it outlasts a window.
type Arrangement struct {
	root     sm.ID
	folds    map[sm.ID]int
	unfolded []string
	apart    bool
	top      int
	below    int // see Tree.below
}

// Arrangement returns that of the last tree that was shown.
func (t *Tree) Arrangement() Arrangement {
	if t.root == nil {
		return Arrangement{}
	}

	a := Arrangement{root: t.root.ID(), folds: map[sm.ID]int{}, unfolded: slices.Clone(t.disk.unfolded), apart: t.apart, top: t.list.Top}
	for m, shown := range t.folds {
		if m != nil {
			a.folds[m.ID()] = shown
		}
	}
	return a
}

// Restore returns to an arrangement as soon as its tree is shown. In a long run, that may have to be loaded first.
func (t *Tree) Restore(a Arrangement) {
	t.restored = a
	t.root = nil
	t.Touch()
}

// arrange begins to show another tree.
func (t *Tree) arrange(s *pane.Scene, root *replay.Machine) {
	var a Arrangement
	if t.restored.root == s.Subject {
		a = t.restored
	}
	t.restored = Arrangement{}

	t.root = root
	t.disk.unfolded = a.unfolded
	t.apart = a.apart
	t.list.Top = a.top
	t.onLine = false
	t.below = a.below
	t.folds = map[*replay.Machine]int{}
	for id, shown := range a.folds {
		t.folds[s.View.Timeline().Machine(id)] = shown
	}
}
