package tree

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/testfail"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// sheet is everything about a tree that does not depend on its width. The cockpit asks how wide the tree wants to be before
// it draws it, so both share one.
type sheet struct {
	of sheetOf

	axis       axis
	captions   []caption // by line, without the table
	guides     guides
	need       widths
	milestones progressLine
	finished   finishedLine
	paths      map[*replay.Machine][]latency.Stretch // of the other writes that have ended
	linePaths  [][]latency.Stretch                   // see pathAt
}

// sheetOf is what a sheet depends on.
type sheetOf struct {
	view              replay.View
	scene, pane       uint64 // their versions
	subject, selected sm.ID
	names             bool
	height            int
}

// prepare makes the rows and the sheet for a scene, unless it has them.
func (t *Tree) prepare(s *pane.Scene) {
	of := sheetOf{s.View, s.Version, t.Version(), s.Subject, s.Selected, s.Names, t.size.H}
	if t.of == of {
		return
	}
	t.sync(s)
	t.of = of
	t.need = widths{}
	t.captions = t.captions[:0]
	t.milestones = t.milestones[:0]
	t.finished = nil
	if len(t.rows) == 0 {
		return
	}

	t.linePaths = append(t.linePaths[:0], make([][]latency.Stretch, len(t.body))...)
	if t.showsNode() {
		t.axis = workAxis(t.v, t.rows)
	} else {
		t.axis = t.storyAxis(s)
	}
	if q := &t.request; q.hasProgress {
		t.milestones = progressLineOf(t.milestones, s, &q.progress, q.Attempts[0].Born())
		if _, fails := testfail.At(s.View); fails && q.progress.Told == catalog.ToldOK {
			t.milestones = t.milestones[:0] // below a test's failure, a row of check marks would look like an all-clear
		} else {
			t.finished = finishedLineOf(s, q)
		}
	}
	t.lost.word(s)

	before := t.v.Timeline().AtTime(t.v.Now() - 1)
	t.need.isRequest = t.request.exists()
	for i := range t.body {
		t.captions = append(t.captions, t.lineCaption(s, &t.body[i], before))
		t.need.add(&t.captions[i])
	}
	for i := range t.disk.lines {
		if l := &t.disk.lines[i]; l.machine != nil {
			c := t.diskCaption(s, l)
			t.need.add(&c)
		}
	}
	t.guides = t.guides.of(t.captions)
}

// FullWidth implements pane.Sized.
func (t *Tree) FullWidth(s *pane.Scene, height int) int {
	if s.Subject == 0 {
		return usualWidth
	}
	t.size.H = height
	t.prepare(s)
	return max(fullWidth(s, t.need), t.milestones.width(withCount), t.lost.width())
}

// Rows of the trees that people step through.
const (
	writeRows      = 12 // the progress, the axis, and a write's disks and messages on three nodes
	tallRows       = 17 // the same with all copies, and the strip
	truncationRows = 6  // the strip, the axis, the request, its two disk operations, and the heading of the lost writes
)

// GoodHeight implements pane.Sized.
func (t *Tree) GoodHeight(s *pane.Scene) int {
	root := s.View.Machine(s.Subject)
	if s.Tall && pane.IsWrite(root) || s.ShowsPages() {
		return tallRows
	}
	if pane.IsWrite(root) || facts.UsesDisk(root) {
		return writeRows
	}
	if lost := facts.RemovedWrites(s.View, facts.Truncation(s.View, root)); len(lost) > 0 {
		return truncationRows + len(lost)
	}
	return 0
}
