package code

import (
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// basics is how many of the first variables come before the changed ones, if not all fit.
const basics = 2

// columnMin is the width of a column. A longer variable takes several.
const columnMin = 19

// drawVariables draws a node's variables in columns. Without room for all, it leaves out the last ones that
// have not changed.
func drawVariables(c grid.Canvas, s *pane.Scene, at *pane.SourcePlace) {
	w, h := c.Size()
	vars := s.Source.Variables[at.Node]
	if vars.Err != nil {
		c.Cut(0, 0, w, theme.Soft, s.Shown(vars.Err.Error()))
	}
	if len(vars.All) == 0 {
		return
	}
	const hint = "… :print raft "
	node := s.Shown(at.Node)
	start := variableFlow{x: c.Text(c.Text(0, 0, theme.Strong, "raft on "), 0, theme.Strong, node) + 1, w: w, h: h}
	if vars.When != "" {
		start.x = c.Text(c.Text(start.x, 0, theme.Strong, "at "), 0, theme.Strong, vars.When) + 1
	} else if at.Older {
		start.x = c.Text(start.x, 0, theme.Strong, "now") + 1
	} else if !s.Source.Parked { // they are not those at the line
		start.x = c.Text(start.x, 0, theme.Strong, "after this step") + 1
	}
	first := len(vars.All)
	for ; first > basics && !start.fits(vars.All, first); first-- {
		start.reserved = grid.Width(hint) + grid.Width(node) + 1
	}
	for i, v := range vars.All {
		if i >= first && !v.Changed {
			continue
		}
		x, y := start.place(v)
		style := theme.Ink
		if v.Changed {
			style = theme.Spike | grid.Strong
			c.Rune(x, y, style, theme.Changed)
		}
		x = c.Text(x+1, y, theme.Soft, grid.Clean(v.Name)) + 1
		c.Cut(x, y, w-x, style, grid.Clean(v.Value))
	}
	if start.reserved > 0 {
		c.Right(c.Right(w, h-1, theme.Soft, node), h-1, theme.Soft, hint)
	}
}

// variableFlow is the position of the next variable in an area.
type variableFlow struct {
	x, y, w, h int
	reserved   int // columns at the end of the last row
}

// place returns where a variable begins, with the column for its mark. That is below the area if it does not fit.
func (f *variableFlow) place(v pane.RaftVariable) (x, y int) {
	width := 2 + grid.Width(v.Name) + grid.Width(v.Value)
	column := f.w / max(1, f.w/columnMin)
	f.x = (f.x + column - 1) / column * column
	if f.x > 0 && f.x+width > f.w {
		f.x, f.y = 0, f.y+1
	}
	if f.y == f.h-1 && f.x+width > f.w-f.reserved {
		f.y++
	}
	x = f.x
	f.x += width + 1
	return x, f.y
}

// fits reports whether there is room for some of the first variables, and for all that have changed.
func (f variableFlow) fits(all []pane.RaftVariable, first int) bool {
	for i, v := range all {
		if i < first || v.Changed {
			if _, y := f.place(v); y >= f.h {
				return false
			}
		}
	}
	return true
}
