package live

import (
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Widths of the column of commands. Those of a load fit into the narrowest, so that it does not change with each write.
const (
	commandMin = len("set k10 c1-1000")
	commandMax = 24
)

func (p *Pane) drawLists(c grid.Canvas, focused bool) {
	l := &p.layout
	commandW := commandMin
	for i := range p.fates {
		commandW = max(commandW, grid.Width(p.fates[i].Command))
	}
	for i := range p.rows {
		commandW = max(commandW, grid.Width(p.rows[i].label))
	}
	whyAt := pictureAt + min(commandW, commandMax) + 2

	p.drawFates(c, whyAt)
	for i := range p.rows {
		p.drawRow(c.Rows(p.rowAt(len(p.fates)+i), 1), i, whyAt)
	}

	if p.pinned {
		row := c.Rows(l.top(timeAxis), l.rows[timeAxis])
		row.Text(row.Text(labelAt, 0, theme.Strong, "G"), 0, theme.Soft, " follows again")
	}
	if focused && p.lines() > 0 {
		pane.MarkRow(c, p.rowAt(p.cursor))
	}
}

func (p *Pane) drawFates(c grid.Canvas, whyAt int) {
	l := &p.layout
	header := c.Rows(l.top(fatesHeader), l.rows[fatesHeader])
	drawFigure(header, p.labels.fates, theme.Soft, "writes")
	header.Text(pictureAt, 0, theme.Soft, "for example")

	for i, r := range p.fates {
		y := p.rowAt(i)
		c.Cut(labelAt+1, y, c.Right(figureEnd, y, theme.Strong, r.Count)-labelAt-2, theme.Ink, r.Name)
		c.Cut(pictureAt, y, whyAt-pictureAt-2, theme.Ink, r.Command)
		c.Cut(whyAt, y, l.w-whyAt-1, theme.Ink, r.Why)
	}
}

func (p *Pane) drawRow(c grid.Canvas, i, whyAt int) {
	r := &p.rows[i]
	drawFigure(c, p.titleAt(i), theme.Ink, r.took)
	c.Cut(pictureAt, 0, whyAt-pictureAt-2, theme.Ink, r.label)

	room := p.layout.w - whyAt - 1
	why := r.why
	switch {
	case r.sentence != "" && grid.Fits(r.sentence, room):
		why = r.sentence
	case r.delayed != "" && grid.Fits(r.delayed, room):
		why = r.delayed
	}

	style := theme.Ink
	if r.Status.IsPending() && !p.figures.IsSlow(r.Took) {
		style = theme.Soft
	}
	c.Cut(whyAt, 0, room, style, why)
}

// titleAt returns the title of the list that begins with one of the rows, or "".
func (p *Pane) titleAt(i int) string {
	switch {
	case i == p.slowest && p.pinned:
		return "newest (frozen)"
	case i == p.slowest:
		return "newest"
	case i == 0 && p.pinned:
		return "slowest (frozen)"
	case i == 0:
		return p.labels.slowest
	}
	return ""
}
