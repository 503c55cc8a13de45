package tree

import (
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/grammar"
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

// canUnfold reports whether a line stands for several rows, or has rows folded into it.
func (t *Tree) canUnfold(at int) bool {
	return t.isRow(at) && (len(t.body[at].alike) > 0 || hiddenEffects(&t.rows[t.rowAt(at)]) > 0)
}

// unfold unfolds a line, and shows what has come out of it. The cursor stays on its row.
func (t *Tree) unfold(s *pane.Scene, at int) {
	r, alike := t.rows[t.rowAt(at)], t.body[at].alike
	if len(alike) > 0 {
		t.apart = true
	} else {
		t.folds[r.Machine] = r.Shown + childrenAdd
	}
	t.build(s, t.size.H)

	t.list.At = max(0, t.findLine(r.Machine))
	last := t.lastBelow(t.list.At)
	for _, m := range alike {
		last = max(last, t.findLine(m.Machine))
	}
	t.reveal(last)
}

// unfoldList replaces a line that counts the folded rows of a list with those rows.
func (t *Tree) unfoldList(s *pane.Scene, at int) {
	after, firstStep := t.lines()-at, t.transaction.firstRow()
	isStep := t.transaction.folded == 0 && at < t.tableStart()
	t.disk.unfolded = append(t.disk.unfolded, partName(t.foldAt(at)))
	t.build(s, t.size.H)

	if isStep { // a longer transaction has a tighter heading
		t.list.At += t.transaction.firstRow() - firstStep
	}
	t.reveal(t.lines() - after)
}

// lastBelow returns the last line that hangs below a line, or else that line.
func (t *Tree) lastBelow(at int) int {
	last := at
	for last+1 < len(t.body) && t.body[last+1].depth > t.body[at].depth {
		last++
	}
	return last
}

// reveal scrolls down to a line, as far as the cursor stays on the screen.
func (t *Tree) reveal(last int) {
	if t.isDrawn {
		t.list.Top = min(t.list.At, max(t.list.Top, last-t.window()+1))
	}
}

// allAttempts stands for rowBuilder.apart among the unfolded parts of a place.
const allAttempts = "attempts"

// partName returns the name of an unfolded list. It has the words of the heading, without its numbers.
func partName(heading string) string {
	return strings.Join(strings.FieldsFunc(strings.ToLower(heading), func(r rune) bool { return r < 'a' || r > 'z' }), "-")
}

// Keep implements pane.PlaceKeeper.
func (t *Tree) Keep(s *pane.Scene, p *grammar.Place) {
	if s.Subject == 0 {
		if l := t.Listing(); l != MainList() {
			p.List, p.Of = groups[l.group].name, l.diskOf
		}
		p.Top = t.roots.list.Top
		return
	}

	t.sync(s)
	var rows []grammar.Fold
	for m, shown := range t.folds {
		if m != nil {
			rows = append(rows, grammar.Fold{Row: m.Ref(), Shown: shown})
		}
	}
	parts := slices.Clone(t.disk.unfolded)
	if t.apart {
		parts = append(parts, allAttempts)
	}
	p.Folds, p.Top = grammar.FoldsOf(rows, parts), t.list.Top

	if selected := s.View.Timeline().Machine(s.Selected); selected != nil && len(t.rows) > 0 {
		p.Cursor = max(0, t.list.At-max(0, t.findLine(selected)))
	}
}

// Resume implements pane.PlaceKeeper.
func (t *Tree) Resume(s *pane.Scene, p grammar.Place) {
	if s.Subject == 0 {
		t.List(ListChoice{max(0, slices.IndexFunc(groups[:], func(g listCategory) bool { return g.name == p.List })), p.Of})
		t.roots.keptTop = &p.Top
		return
	}

	rows, parts := p.Folds.Split()
	a := Arrangement{root: s.Subject, folds: map[sm.ID]int{}, unfolded: parts, apart: slices.Contains(parts, allAttempts), top: p.Top, below: p.Cursor}
	for _, f := range rows {
		if m := s.View.Find(f.Row); m.Known() {
			a.folds[m.ID()] = f.Shown
		}
	}
	t.Restore(a)
}

// resumeLine moves the cursor down to its line among those of the selected machine. They depend on the height, so it waits for that.
func (t *Tree) resumeLine() {
	if t.below == 0 || t.size.H == 0 {
		return
	}

	at := t.list.At + t.below
	t.below = 0
	if at < t.lines() && !t.isHeading(at) && t.machineAt(at) == t.machineAt(t.list.At) {
		t.list.At = at
		t.onLine = true
	}
}
