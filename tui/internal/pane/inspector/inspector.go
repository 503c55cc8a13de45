// Package inspector shows the fields of the selected machine or node, and lists its states.
// Without the focus, it only has a summary that fits its pane.
package inspector

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/inspect"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Explain is the pane. It has no rows to select, so the cursor scrolls it. The zero value is ready.
type Explain struct {
	pane.Base
	of     sm.ID // what the text is about
	node   string
	top    int  // the first visible line
	atEnd  bool // it stays there, because the place in the source is found later
	height int  // of the pane, when last drawn
}

// Wheel implements pane.Pane.
func (e *Explain) Wheel(lines int, _ *pane.Scene) pane.Action {
	e.top, e.atEnd = max(0, e.top+lines), lines >= linesMax
	e.Touch()
	return nil
}

// Do implements pane.Pane.
func (e *Explain) Do(v keys.Verb, s *pane.Scene) pane.Action {
	if lines := pane.Distance(v, e.height-1); lines != 0 {
		return e.Wheel(min(lines, linesMax), s)
	}
	return nil
}

// linesMax is the largest number of lines.
const linesMax = 2000

// Draw implements pane.Pane.
func (e *Explain) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	if e.of != s.Selected || e.node != s.Node {
		e.of, e.node, e.top, e.atEnd = s.Selected, s.Node, 0, false
	}
	_, e.height = c.Size()
	if !focused {
		drawSummary(c, s)
		return
	}

	p := drawPage(c, s, -e.top)
	if end := max(0, p.y+e.top-e.height); e.top > end || e.atEnd && e.top < end { // its length has changed
		e.top = end
		c.Clear()
		p = drawPage(c, s, -e.top)
	}
	if more := p.y - e.height; more > 0 && e.height > 1 {
		last := c.Rows(e.height-1, 1)
		last.Clear()
		x := last.Number(last.Rune(0, 0, theme.Soft, grid.Ellipsis)+1, 0, theme.Soft, uint64(more+1))
		last.Text(last.Text(x, 0, theme.Soft, " more lines, press "), 0, theme.Strong, "j")
	}
	c.Mark(0, 0, p.w, grid.Selected)
}

// copyWidth is the width of copied text, with the free columns. It has no room for a second column.
const copyWidth = 78

// Copy implements pane.Pane. It returns the whole text.
func (e *Explain) Copy(s *pane.Scene) string {
	g := grid.New(copyWidth, linesMax)
	p := drawPage(g.All(), s, 0)
	g.Resize(copyWidth, min(p.y, linesMax))
	drawPage(g.All(), s, 0)
	return g.Plain()
}

// write writes everything about the selection.
func (p *pageWriter) write() {
	m := p.v.Machine(p.s.Selected)
	if m.Known() {
		p.statesColumn(m)
	}
	switch later := p.v.Timeline().Machine(p.s.Selected); {
	case p.s.Node != "" && !m.Known():
		p.text(theme.Strong, p.s.Node)
		p.gap()
		p.fields(inspect.Node(p.v, p.s.Node))
	case p.s.Node != "":
		p.title(inspect.NodeTitle(p.v, p.s.Node), m)
		p.fields(inspect.Node(p.v, p.s.Node))
		p.doing(p.s.Node)
		p.source()
	case m.Known():
		p.title(inspect.Title(p.v, m), m)
		p.fields(p.packed(inspect.Machine(p.v, m)))
		p.source()
		p.waiters(m)
		p.statesOnce(m)
		p.blockers(m)
		p.parts(m)
	case later != nil:
		p.pair(theme.Strong, "not yet", theme.Soft, later.Name())
		p.gap()
		p.text(theme.Ink, "This begins at "+human.Duration(later.Born())+".")
	}
	if m.Known() {
		p.why(m)
		if p.s.Node != "" {
			p.statesOnce(m)
		}
		p.links(m)
		if p.statesEnd == noColumn {
			p.meanings(m)
		}
	}
	p.y = max(p.y, p.statesEnd)
}

// statesOnce writes the states of a machine here, unless they have a column of their own.
func (p *pageWriter) statesOnce(m replay.MachineView) {
	if p.statesEnd == noColumn {
		p.states(m)
	}
}

// statesColumn draws the states of a machine in a column of their own, if the page has room for that. Then they are visible
// without scrolling. The rest of the page gets the other columns.
func (p *pageWriter) statesColumn(m replay.MachineView) {
	const statesMin, textMin, between = 36, 56, 3
	if p.w < statesMin+between+textMin {
		return
	}
	_, h := p.c.Size()
	column := *p
	p.w = min(max(textMin, p.w*2/5), pane.ProseWidth)
	column.w -= p.w + between
	column.c = p.c.Sub(grid.Rect{X: p.w + between, W: column.w, H: h})
	column.states(m)
	column.meanings(m)
	p.statesEnd = column.y
}
