package pane

import (
	"raftscope/internal/explain/logdiff"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// DrawBefore draws one cell for all entries of a node up to an index. It says how they compare with
// the best log, see logdiff.Node.Before.
func (l *Logs) DrawBefore(c grid.Canvas, x, y, w int, n *logdiff.Node, to uint64) {
	text, short := n.Before(to)
	if text == "" {
		return
	}
	if grid.Width(text) > w-1 {
		text = short
	}
	if grid.Width(text) > w-1 && n.Last() < to { // a number that is cut would be wrong
		text = "less"
	}
	style := theme.Soft
	if n.Committed >= min(n.Last(), to) {
		style = theme.Same
	}
	if IsDown(n.State) {
		style = theme.Down
	}
	drawWord(c, x, y, w-1, style, text)
}

// drawWord fills a cell of w columns with a word, with a blank before it if there is room.
func drawWord(c grid.Canvas, x, y, w int, s grid.Style, word string) {
	c.Fill(x, y, w, s, ' ')
	if grid.Width(word) < w {
		x, w = x+1, w-1
	}
	c.Cut(x, y, w, s, word)
}
