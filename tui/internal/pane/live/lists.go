package live

import (
	"time"

	"raftscope/internal/base/calls"
	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// drawLists gives each list its own scale, or one slow write would squeeze all others into a cell.
func (p *Pane) drawLists(c grid.Canvas, focused bool) {
	l, slowest, newest := &p.layout, p.rows[:p.slowest], p.rows[p.slowest:]
	step := human.Step(longest(slowest) / 10)
	slow := (longest(slowest) + step - 1) / step * step
	usual := human.Step(max(longest(newest), p.figures.Usual*3/2)) // so that the usual spread does not change it
	if l.slowest > 0 {
		first, second := "slowest of the last "+human.Lasting(time.Duration(p.figures.Listed)), "newest"
		if p.pinned {
			first, second = "slowest (frozen)", "newest (frozen)"
			c.Text(c.Text(l.whyAt, l.slowestY, theme.Strong, "G"), l.slowestY, theme.Soft, " follows again")
		}
		p.drawHeader(c, l.slowestY, first, slow, step)
		if l.newest > 0 {
			p.drawHeader(c, l.newestY, second, usual, usual)
		}
	}
	p.drawRows(c, l.slowestY+1, slowest, slow)
	p.drawRows(c, l.newestY+1, newest, usual)
	pane.DrawFates(c, labelAt+1, pictureAt, l.fatesY, p.fates)
	if focused && len(p.rows) > 0 {
		pane.MarkRow(c, p.rowAt(p.cursor))
	}
}

// longest returns how much time the bars of some rows need.
func longest(rows []row) sm.Time {
	const least, most = 1e6, 1e18 // times in a damaged recording can be anything
	took := sm.Time(least)
	for i := range rows {
		took = max(took, min(rows[i].Took, most))
	}
	return took
}

// drawHeader draws the title and the scale of a list. length is a multiple of step.
func (p *Pane) drawHeader(c grid.Canvas, y int, title string, length, step sm.Time) {
	c.Text(labelAt, y, theme.Soft, title)
	if len(p.rows) > 0 {
		c.Text(pictureAt, y, theme.Soft, "0")
		end := c.Right(pictureAt+p.layout.barW, y, theme.Soft, human.UnitOf(length).Tick(length, step))
		c.Fill(pictureAt+2, y, end-pictureAt-3, theme.Line, theme.Shaft)
	}
}

func (p *Pane) drawRows(c grid.Canvas, y int, rows []row, length sm.Time) {
	l := &p.layout
	for i := range rows {
		r, y := &rows[i], y+i
		c.Cut(labelAt+1, y, c.Right(figureEnd, y, theme.Ink, r.took)-labelAt-2, theme.Ink, r.label)
		r.drawBar(c.Sub(grid.Rect{X: pictureAt, Y: y, W: l.barW + 1, H: 1}), length)
		why, room, style := r.why, l.w-l.whyAt-1, theme.Ink
		switch {
		case r.sentence != "" && grid.Fits(r.sentence, room):
			why = r.sentence
		case r.delayed != "" && grid.Fits(r.delayed, room):
			why = r.delayed
		}
		if r.Status.IsPending() && !p.figures.IsSlow(r.Took) {
			style = theme.Soft
		}
		c.Cut(l.whyAt, y, room, style, why)
	}
}

// drawBar draws the path of a write. The last column is for the mark at its end.
func (r *row) drawBar(c grid.Canvas, length sm.Time) {
	w, _ := c.Size()
	x, at := 0, sm.Time(0)
	for i := range r.Path {
		s := &r.Path[i]
		at += s.Took
		end := int(min(1, float64(at)/float64(length))*float64(w-1) + 0.5)
		switch {
		case end <= x:
			continue
		case s.Own:
			pane.DrawBar(c, x, 0, end-x, s.Class())
		default: // the color says what it waits for
			c.Fill(x, 0, end-x, pane.BarStyles[s.Class()], theme.Waiting)
		}
		x = end
	}
	switch {
	case r.Status.IsPending():
	case r.Status == calls.Unseen:
		c.Rune(x, 0, theme.Soft, theme.Unknown)
	case r.Status != calls.OK:
		c.Rune(x, 0, theme.Bad, theme.Failed)
	default:
		c.Rune(x, 0, theme.Good, theme.Done)
	}
}
