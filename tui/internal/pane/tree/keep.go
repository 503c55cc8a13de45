package tree

import (
	"slices"
	"strings"

	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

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
