package messages

import (
	"strconv"

	"raftscope/internal/explain/narrate"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// drawNames writes the names of the nodes above their lanes, and how many nodes do not fit.
func (p *Pane) drawNames(c grid.Canvas, s *pane.Scene, pic *sequenceDiagram, focused bool) {
	end := 0
	for _, l := range pic.lanes {
		end = drawName(c.Sub(grid.Rect{X: l.x, W: pic.pitch() - 1, H: 1}), s, l.node) + l.x
	}
	more := len(s.View.Roster()) - len(pic.lanes)
	if more == 0 {
		return
	}
	text := strconv.Itoa(more) + " more"
	if keys := "h l  "; focused && end+2+len(keys+text) < p.w {
		text = keys + text
	}
	if end+2+len(text) < p.w {
		c.Right(p.w-1, 0, theme.Soft, text)
	}
}

// drawName writes the name of a node, and what is special about it at the moment. It returns the next column.
func drawName(c grid.Canvas, s *pane.Scene, node string) int {
	w, _ := c.Size()
	n := s.View.Node(node)
	x := c.Cut(0, 0, w, theme.Strong, grid.Clean(s.Alias.Of(node)))
	if n.Role == catalog.Leader {
		x = c.Rune(x+1, 0, theme.Strong, theme.Leader)
	} else if pane.IsDown(n) {
		c.Repaint(0, 0, x, theme.Down)
		x = c.Rune(x+1, 0, theme.Bad, theme.Failed)
	}
	switch down, fault := narrate.DownWords(s.View, n), narrate.FaultOn(s.View, n); {
	case down != "":
		x = c.Cut(x+1, 0, w-x-1, theme.Soft, down)
	case fault != "":
		x = c.Rune(x+1, 0, theme.Strong, theme.Fault)
		x = c.Cut(x+1, 0, w-x-1, theme.Strong, fault)
	}
	return x
}
