package election

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay/resolve"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// treeMin is the smallest height at which the tree is worth showing below the table.
const treeMin = 6

// Draw implements pane.Pane.
func (p *Pane) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	w, h := c.Size()
	at := p.sync(s)
	l := p.layOut(s, w, h)

	head := min(1, h-1) // a single row is for the cursor
	visible := min(h-head, len(l.lines))
	p.top = l.scroll(p.top, visible, at)
	p.lines = p.lines[:0]
	if head > 0 {
		l.drawTitles(c)
		pane.DrawHidden(c, w, 0, countItems(l.lines[:p.top]), countItems(l.lines[p.top+visible:]))
		p.lines = append(p.lines, -1)
	}

	for i, one := range l.lines[p.top : p.top+visible] {
		p.drawLine(c, head+i, s, &l, one)
		p.lines = append(p.lines, one.item)
		if focused && one.isFirst && one.item == at {
			pane.MarkRow(c, head+i)
		}
	}

	p.treeTop = 0
	if top := head + visible + 1; s.Subject != 0 && h-top >= treeMin {
		p.treeTop = top
		p.tree.Draw(c.Rows(top, h-top), s, false)
	}
}

func (p *Pane) drawLine(c grid.Canvas, y int, s *pane.Scene, l *voterLayout, one voterLine) {
	if remedy := one.item - len(p.table.Rows); remedy >= 0 {
		p.drawRemedy(c, y, s, remedy)
		return
	}
	c.Text(l.because, y, theme.Ink, one.reason)
	if !one.isFirst {
		return
	}

	r := p.table.Rows[one.item]
	c.Cut(1, y, l.log-1-gap, theme.Strong, s.NodeName(r.Node, nameMax))
	c.Text(l.log, y, theme.Ink, logEnd(r.LogEnd()))
	if r.Nonvoter {
		return
	}
	sign, style := pane.AnswerSign(r.Answer)
	word := theme.Ink
	if r.Answer == facts.Granted || r.Answer == facts.Denied {
		word = theme.Strong
	}
	c.Text(c.Rune(l.answer, y, style, sign)+1, y, word, r.Said())
}

// drawRemedy draws a remedy, and its command if that says something else.
func (p *Pane) drawRemedy(c grid.Canvas, y int, s *pane.Scene, i int) {
	const title = "fix"
	x := 1 + len(voterTitle) + gap
	if i == 0 {
		c.Text(1, y, theme.Soft, title)
	}

	r := p.cures[i]
	end := c.Line(x, y, theme.Strong, s.Shown(r.Label))
	if command := resolve.Line(r.Commands); command != r.Label {
		c.Line(end+gap, y, theme.Soft, ":"+grid.Clean(command))
	}
}
