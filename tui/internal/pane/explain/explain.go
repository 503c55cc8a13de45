// Package explain explains the selected machine or node. The most useful comes first, and then all
// details.
package explain

import (
	"raftscope/internal/human"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Explain is the pane. It has no cursor and only scrolls.
type Explain struct {
	of      sm.ID // what the text is about
	node    string
	top     int // the first visible line
	height  int // of the pane, when last drawn
	version uint64
}

// New returns the pane.
func New() *Explain { return &Explain{} }

// Keys implements pane.Pane.
func (e *Explain) Keys() *keys.Map { return &pane.NoKeys }

// Version implements pane.Pane.
func (e *Explain) Version() uint64 { return e.version }

// Enter implements pane.Pane. There is nothing to select.
func (e *Explain) Enter(*pane.Scene) pane.Action { return nil }

// Click implements pane.Pane. There is nothing to select.
func (e *Explain) Click(int, int, *pane.Scene) pane.Action { return nil }

// Wheel implements pane.Pane.
func (e *Explain) Wheel(lines int, _ *pane.Scene) pane.Action {
	e.top = max(0, e.top+lines)
	e.version++
	return nil
}

// Do implements pane.Pane.
func (e *Explain) Do(v keys.Verb, s *pane.Scene) pane.Action {
	page := max(1, e.height-1)
	lines, ok := map[keys.Verb]int{pane.Up: -1, pane.Down: 1, pane.PageUp: -page, pane.PageDown: page, pane.Top: -linesMax, pane.Bottom: linesMax}[v]
	if !ok {
		return nil
	}
	return e.Wheel(lines, s)
}

// linesMax is the largest number of lines.
const linesMax = 2000

// Draw implements pane.Pane.
func (e *Explain) Draw(c grid.Canvas, s *pane.Scene, _ bool) {
	if e.of != s.Selected || e.node != s.Node {
		e.of, e.node, e.top = s.Selected, s.Node, 0
	}
	_, e.height = c.Size()
	p := newPage(c, s, -e.top)
	p.write()
	if end := max(0, p.y+e.top-e.height); e.top > end { // the text has become shorter
		e.top = end
		c.Clear()
		p = newPage(c, s, -e.top)
		p.write()
	}
	if more := p.y - e.height; more > 0 && e.height > 1 {
		last := c.Sub(grid.Rect{Y: e.height - 1, W: p.w, H: 1})
		last.Clear()
		last.Text(last.Int(last.Rune(0, 0, theme.Soft, grid.Ellipsis)+1, 0, theme.Soft, int64(more+1)), 0, theme.Soft, " more lines")
	}
}

// copyWidth is the width of copied text, with the free columns.
const copyWidth = 78

// Copy implements pane.Pane. It returns the whole text.
func (e *Explain) Copy(s *pane.Scene) string {
	g := grid.New(copyWidth, linesMax)
	p := newPage(g.All(), s, 0)
	p.write()
	g.Resize(copyWidth, min(p.y, linesMax))
	p = newPage(g.All(), s, 0)
	p.write()
	return g.Plain()
}

// write writes everything about the selection.
func (p *page) write() {
	m := p.s.Machine()
	switch {
	case p.s.Node != "":
		p.node(p.s.Node)
	case m.Known():
		p.title(label(p, m), m)
		p.blockers(m)
		p.parts(m)
		p.why(m)
	case p.s.View.Timeline().Machine(p.s.Selected) != nil:
		m := p.s.View.Timeline().Machine(p.s.Selected)
		p.pair(theme.Strong, "not yet", theme.Soft, m.Name())
		p.gap()
		p.text(theme.Ink, "This begins at "+human.Duration(m.Born())+".")
	}
	if m.Known() {
		p.states(m)
		p.fields(m)
		p.links("caused by", m, false)
		p.links("caused", m, true)
	}
}
