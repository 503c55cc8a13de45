// Package tree shows a request, or anything else, with everything it caused on all nodes.
//
// Each row is a machine, below the one that caused it. Its words and its state are on the left (caption.go). On the right, all
// bars share one axis (bar.go), so you see what happened at once, and what waited for what. A bar names its states, and a
// strip lists those of the selected row (draw_state_strip.go). The axis folds long pauses (axis_fold.go).
//
// A write has check marks (draw_check_marks.go), and shares the screen with what has decided its course (request.go). In a low pane,
// rows fold into their causes (fold_height.go, fold_summary.go), except for those that matter most (rows_pinned.go).
// A truncation has the lost writes below it (request_lost_writes.go), and a disk operation its transaction (disk_transaction.go), its
// waiters and its entries (disk.go).
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - tree: the pane, with its cursor, keys and clicks
//   - rows: which operations get a row, and in which order
//   - request: what a write shows besides its effects: faults, elections, retries and lost writes
//   - disk: the transaction, the waiters and the entries of a disk operation
//   - fold: fitting a tree into the pane's height, and what the user has folded
//   - caption: the words of a row
//   - axis: the time axis, which folds long pauses
//   - bar: a row's time along the axis
//   - draw: the columns, the check marks of a write, and the states of the selected row
//   - list: the lists of operations that take the tree's place if there is no subject
package tree

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// Tree is the view of the scene's subject. Without a subject, it lists everything that can be one.
type Tree struct {
	pane.Base
	rowBuilder
	preparedTree
	root   *replay.Machine // that folds belong to
	list   pane.ListCursor
	onLine bool      // the user has moved the cursor to its line, although an earlier one may have the same machine
	below  int       // how many lines the cursor has yet to move down; see resumeLine
	size   grid.Rect // when last drawn
	labels labelCache
	roots  subjectList

	restored Arrangement // see Restore
}

// New returns the view.
func New() *Tree {
	t := &Tree{}
	t.Move(nil) // it makes the maps
	return t
}

// Move implements pane.TimelineMover.
func (t *Tree) Move(to *replay.Timeline) {
	folds := map[*replay.Machine]int{}
	for m, shown := range t.folds {
		folds[pane.Same(m, to)] = shown
	}
	unfolded, apart := t.disk.unfolded, t.apart
	t.rowBuilder, t.root = rowBuilder{skips: map[*replay.Machine]bool{}, folds: folds}, pane.Same(t.root, to)
	t.disk.unfolded = unfolded
	t.apart = apart
	t.walk.Place, t.walk.All = t.place, t.isFoldedByUser
	r := &t.roots
	t.preparedTree = preparedTree{}
	t.labels = labelCache{}
	*r = subjectList{group: r.group, diskOf: r.diskOf, list: r.list, height: r.height, failed: failedList{scan: r.failed.scan}, found: filteredList{sieve: r.found.sieve}}
}

// Headline implements pane.View.
func (t *Tree) Headline(s *pane.Scene) narrate.Headline {
	if s.Subject == 0 {
		return t.roots.headline(s)
	}
	root := s.View.Machine(s.Subject)
	if asked := s.View.Machine(s.Copy); asked.Known() && facts.RootOf(s.View, asked) == root {
		root = asked
	}

	h, _ := s.Describe(root.Machine)
	if disk := s.Disk(root); disk != nil {
		return narrate.WithWaiters(s.View, h, root, disk)
	}
	return h
}

// Scan implements pane.Scanner.
func (t *Tree) Scan(s *pane.Scene) pane.ScanStep {
	if s.Subject == 0 {
		return t.roots.scan(s)
	}
	if !s.ShowsPages() {
		return pane.ScanStep{}
	}
	return s.Pages.Toward(s.View, s.View.Machine(s.Subject))
}

// head returns how many rows the axis and the lane of a disk take in a view of that height.
func (t *Tree) head(height int) int {
	if t.showsNode() {
		return 2 * axisRows(height)
	}
	return axisRows(height)
}

// window returns the number of visible rows.
func (t *Tree) window() int { return max(1, t.size.H-t.head(t.size.H)) }

// sync makes the rows for the scene, and moves the list's cursor to the selected machine.
func (t *Tree) sync(s *pane.Scene) {
	if root := s.View.Timeline().Machine(s.Subject); root != t.root {
		s.Origin() // keys can follow each other without a frame
		t.arrange(s, root)
	}
	t.of = preparedTreeKey{}
	t.build(s, t.size.H)
	selected := s.View.Timeline().Machine(s.Selected)
	if selected == nil || len(t.rows) == 0 {
		t.list.At = t.lineOf(0)
		return
	}
	if at := t.list.At; t.onLine && at < t.lines() && !t.isHeading(at) && t.machineAt(at) == selected {
		return // another line can stand for the same machine
	}
	at := t.findLine(selected)
	if at < 0 {
		at = t.lineOf(0)
	}
	t.list.At = at
	t.resumeLine()
}

// Cursor returns what the cursor is on, or nil. That is the scene's selection, unless that has not begun or is no part of the tree.
func (t *Tree) Cursor(s *pane.Scene) pane.Action {
	if s.Subject == 0 {
		return t.roots.enter(s)
	}

	t.prepare(s)
	if len(t.rows) == 0 {
		return nil
	}
	return pane.Select{Machine: t.machineAt(t.list.At).ID()}
}

// Enter implements pane.Pane.
func (t *Tree) Enter(s *pane.Scene) pane.Action {
	if s.Subject == 0 {
		return t.roots.enter(s)
	}
	t.sync(s)
	return t.selected()
}

func (t *Tree) selected() pane.Action {
	if len(t.rows) == 0 {
		return nil
	}
	t.list.At = t.skipHeadings(t.list.At, 1)
	t.onLine = true
	return pane.Select{Machine: t.machineAt(t.list.At).ID()}
}

// Do implements pane.Pane.
func (t *Tree) Do(v keys.Verb, s *pane.Scene) pane.Action {
	t.Touch()
	if s.Subject == 0 {
		return t.roots.do(v, s)
	}
	t.sync(s)
	if len(t.rows) == 0 {
		return nil
	}
	at := t.list.At
	if t.IsOnFold() && (v == pane.Open || v == pane.Unfold) {
		t.unfoldList(s, at)
		return t.selected()
	}
	r, isRow := &t.rows[t.rowAt(at)], t.isRow(at)
	switch v {
	case pane.Open:
		return pane.OpenSubject{Machine: t.machineAt(at).ID()}
	case pane.Unfold:
		if t.canUnfold(at) {
			t.unfold(s, at)
			return nil
		}
		if !isRow {
			return nil
		}
		if r.Shown > 0 {
			t.list.At = at + 1
		}
	case pane.Fold:
		switch {
		case !isRow:
			t.list.At = t.lineOf(0)
		case r.Shown > 0:
			t.folds[r.Machine] = 0
			return nil
		case r.Parent >= 0:
			t.list.At = t.lineOf(r.Parent)
		default:
			return t.openCause(s)
		}
	default:
		t.list.Do(v, t.lines(), t.window())
		if t.list.At > at && t.skipHeadings(t.list.At, 1) < t.list.At { // only faults follow, so they scroll into view
			t.list.Top = t.lines()
		}
		if t.list.At < at {
			t.list.At = t.skipHeadings(t.list.At, -1)
		}
	}
	return t.selected()
}

// IsOnOwnEntry reports whether the cursor is on a copy of the entry that is open. It has no other tree.
func (t *Tree) IsOnOwnEntry(s *pane.Scene) bool {
	root := facts.RootOf(s.View, s.Machine())
	return root.Known() && root.ID() == s.Subject
}

// openCause makes the cause of the root the subject.
func (t *Tree) openCause(s *pane.Scene) pane.Action {
	if chain := s.Origin(); len(chain) > 1 {
		return pane.OpenSubject{Machine: chain[len(chain)-2].ID()}
	}
	for _, l := range t.rows[0].Causes() { // such as an earlier attempt
		if l.Machine != nil {
			return pane.OpenSubject{Machine: l.Machine.ID()}
		}
	}
	return nil
}

// Wheel implements pane.Pane.
func (t *Tree) Wheel(lines int, s *pane.Scene) pane.Action {
	t.Touch()
	if s.Subject == 0 {
		return t.roots.wheel(lines, s)
	}
	t.sync(s)
	before := t.list.At
	t.list.Wheel(lines, t.lines(), t.window())
	if t.list.At == before {
		return nil
	}
	return t.selected()
}

// copyWidth and copyRows are the largest size of a copied tree.
const (
	copyWidth = 120
	copyRows  = 1000
)

// Copy implements pane.Pane. It returns the whole tree as the screen shows it.
func (t *Tree) Copy(s *pane.Scene) string {
	if s.Subject == 0 {
		return t.roots.copy(s)
	}
	t.prepare(s)
	g := grid.New(copyWidth, min(t.lines(), copyRows)+t.head(copyRows))
	t.drawLines(g.All(), s, copyRows, 0, false)
	return g.Plain()
}
