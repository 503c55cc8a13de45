package code

import (
	"path"

	"raftscope/internal/source"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Draw implements pane.Pane.
func (p *Pane) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	p.layout = arrange(c.Size())
	at, l := p.Chosen(s), &p.layout
	p.drawTabs(c.Sub(l.tabs), s)
	if at == nil {
		if focused {
			c.Rune(0, 0, theme.Strong, theme.Cursor)
		}
		return
	}
	p.drawPlaces(c.Sub(l.places), s, focused && !p.inStack)
	p.drawStack(c.Sub(l.stack), at.Stack, focused && p.inStack)
	p.drawSource(c.Sub(l.source), s, at.Stack[p.frames.At])
	drawVariables(c.Sub(l.variables), s, at)
}

// drawPlaces draws a row for each place: its node if they differ, its name, its line and its note.
func (p *Pane) drawPlaces(c grid.Canvas, s *pane.Scene, focused bool) {
	w, h := c.Size()
	all := p.answer.Places
	if len(all) > h && h > 2 {
		h--
		x := c.Number(c.Rune(1, h, theme.Soft, grid.Ellipsis)+1, h, theme.Soft, uint64(len(all)-h))
		c.Text(x, h, theme.Soft, " more")
	}
	p.places.Fit(len(all), h)
	nodes, names, lines := 0, 0, 0
	for _, at := range all {
		if p.answer.Node == "" && p.answer.Diff == nil {
			nodes = max(nodes, grid.Width(s.Shown(at.Node))+1)
		}
		names, lines = max(names, grid.Width(s.Shown(at.Name))), max(lines, positionWidth(at.Stack[0]))
	}
	const noteMin = 9
	names = min(names, max(noteMin, w-nodes-lines-noteMin-3))
	for y, at := range all[p.places.Top:min(len(all), p.places.Top+h)] {
		if nodes > 0 {
			c.Text(1, y, theme.Ink, s.Shown(at.Node))
		}
		c.Cut(1+nodes, y, names, theme.Ink, s.Shown(at.Name))
		x := nodes + names + 2
		drawPosition(c, x, y, theme.Soft, at.Stack[0])
		c.Cut(x+lines+1, y, w-x-lines-1, theme.Ink, s.Shown(at.Note))
	}
	markRow(c, p.places.At-p.places.Top, focused)
}

// drawStack draws the frames. Without room for both, it leaves out their lines: the source has that of the chosen one.
func (p *Pane) drawStack(c grid.Canvas, stack source.Stack, focused bool) {
	w, h := c.Size()
	if h < 2 {
		return
	}
	if x := c.Text(1, 0, theme.Soft, "stack"); len(stack) >= h {
		c.Text(c.Number(c.Text(x, 0, theme.Soft, ", "), 0, theme.Soft, uint64(len(stack))), 0, theme.Soft, " frames")
	}
	p.frames.Fit(len(stack), h-1)
	stack = stack[p.frames.Top:min(len(stack), p.frames.Top+h-1)]
	end, lines := 0, 0
	for y, f := range stack {
		end, lines = max(end, c.Cut(1, y+1, w-1, theme.Ink, grid.Clean(f.Name()))), max(lines, positionWidth(f))
	}
	for y, f := range stack {
		if end+2+lines <= w {
			drawPosition(c, end+2, y+1, theme.Soft, f)
		}
	}
	markRow(c, 1+p.frames.At-p.frames.Top, focused)
}

// markRow marks the chosen row of a list. Only one list has the cursor.
func markRow(c grid.Canvas, y int, focused bool) {
	w, _ := c.Size()
	if !focused {
		c.Mark(0, y, w, grid.Strong)
		return
	}
	pane.MarkRow(c, y)
}

// drawPosition draws Frame.Position without allocating, and returns the next column.
func drawPosition(c grid.Canvas, x, y int, style grid.Style, f source.Frame) int {
	return c.Number(c.Rune(c.Text(x, y, style, grid.Clean(path.Base(f.File))), y, style, ':'), y, style, uint64(f.Line))
}

func positionWidth(f source.Frame) int {
	return grid.Width(path.Base(f.File)) + 1 + grid.Digits(f.Line)
}
