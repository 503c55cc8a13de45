package tree

import (
	"fmt"

	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// On a tall screen, a write's milestones stand above the tree, and the strip below it. A low one has a
// single line for both, and none while the progress of a truncation stands above the pane.

// screen is what the tree knows about the rest of the screen.
type screen struct {
	isTall      bool
	hasStates   bool // of the selection, next to the pane. A strip would repeat them
	hasProgress bool // of a truncation
	hasReason   bool // it stands above the pane
	hasNames    bool // of machines, which commands can use
}

// stripRows returns how many rows the strip takes below the tree, with the blank one above it.
func (g *grower) stripRows(height int) int {
	switch {
	case !g.screen.isTall || g.screen.hasStates || height < writeRows:
		return 0
	case height < tallRows-1:
		return 1
	}
	return 2
}

// hasStripOnTop reports whether the states of the selection have no other place than the line of the milestones.
func (g *grower) hasStripOnTop(height int) bool {
	return g.stripRows(height) == 0 && !g.screen.hasStates
}

// topRows returns how many rows stand above the axis in a pane of that height.
func (g *grower) topRows(height int) int {
	isEmpty := !g.request.hasProgress && !g.hasStripOnTop(height)
	if isEmpty || height < 5 {
		return 0
	}

	if g.screen.hasReason { // it takes the blank row, and says more about a removed entry than the milestones do
		isRemoved := g.request.progress.Fate == replay.FateTruncated && !g.request.isRetried()
		if isRemoved || g.screen.hasProgress {
			return 0
		}
		return 1
	}

	rows := 1
	if g.screen.isTall && height > writeRows {
		rows = 2
	}
	if g.screen.hasProgress && g.request.hasProgress { // so the tree stays where it was
		rows--
	}
	return rows
}

// drawTop draws the rows above the axis.
func (t *Tree) drawTop(c grid.Canvas, s *pane.Scene, height int) {
	w, rows := c.Size()
	q := &t.request
	isAboutRoot := t.list.At == t.lineOf(0) || t.IsOnRemoval()
	switch {
	case rows == 0:
	case !q.hasProgress, !isAboutRoot && t.hasStripOnTop(height):
		t.drawStrip(c, s)
	case t.screen.hasProgress:
	case q.isRetried():
		x := c.Text(1, 0, theme.Soft, fmt.Sprintf("attempt %d ", q.furthest))
		t.milestones.draw(c.Sub(grid.Rect{X: x, W: w - x, H: 1}), t.v.Now())
	case t.finished != nil:
		t.finished.draw(c)
	default:
		t.milestones.draw(c, t.v.Now())
	}
}
