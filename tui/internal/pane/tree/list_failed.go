package tree

import (
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay/window"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// failedList lists the failed writes by fate, and then the newest first.
type failedList struct {
	pane.FailedWrites
	percent int // of the run that is read
	err     error

	scan pane.Scan[pane.FailedWrites]
}

func (l *failedList) read(s *pane.Scene) {
	var sum *pane.FailedWrites
	sum, l.percent, l.err = l.scan.Covered(s)
	l.FailedWrites = pane.FailedWrites{}
	if sum != nil {
		l.FailedWrites = *sum
	}
}

// Inherit takes what the tree of another branch has added up of a run, and which list the user has chosen there.
func (t *Tree) Inherit(from *Tree, run *window.Run) {
	t.roots.group = from.roots.group
	t.roots.diskOf = from.roots.diskOf
	t.roots.failed.scan = from.roots.failed.scan.In(run)
}

func (l *failedList) headline(within pane.TimeRange) (h narrate.Headline) {
	n := l.Len()
	switch {
	case l.percent < 100:
		return pane.AddingUp(l.percent, l.err)
	case n == 0 && within.IsSet():
		return narrate.Headline{Text: "No write failed " + within.Words() + "."}
	case n == 0:
		return narrate.Headline{Text: "No write has failed."}
	case n > l.Listed():
		h.More = "The list has the newest " + human.Thousands(pane.ListedMax) + " of each fate."
	}
	h.Text = human.Count(n, "write") + " failed: " + l.Counts.String() + "."
	return h
}

// fateWidth is the width of the column for the fate.
const fateWidth = len("committed anyway ")

func drawFailedHeader(c grid.Canvas, cols rootColumns, y int) {
	c.Right(cols.began, y, theme.Soft, "at (s)")
	c.Text(cols.began+2, y, theme.Soft, "fate")
	c.Text(cols.began+2+fateWidth, y, theme.Soft, toldHeading)
}

const toldHeading = "client was told"

// drawFailed draws the write at a place of the list.
func (r *subjectList) drawFailed(c grid.Canvas, s *pane.Scene, cols rootColumns, y, place int) {
	w, _ := c.Size()
	m, fate := r.failed.At(place)
	told := cols.began + 2 + fateWidth
	c.Cut(1, y, cols.label-2, theme.Strong, s.NodeName(m.Node, cols.label))
	end := c.Right(cols.began, y, theme.Soft, strconv.FormatFloat(float64(m.Born)/1e9, 'f', 3, 64))
	c.Cut(cols.label, y, end-cols.label-1, theme.Ink, grid.CleanFor(m.Label, w))
	c.Text(cols.began+2, y, theme.Ink, fate)
	c.Cut(told, y, w-told, theme.Soft, grid.CleanFor(s.Alias.In(m.Told), w))
}
