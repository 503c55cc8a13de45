package logs

import (
	"strconv"

	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// drawHeader draws the names of the nodes. The cursor is there if there are no entries.
func (p *View) drawHeader(c grid.Canvas, at logCursor, focused bool) {
	lay := &p.lay
	if more := len(p.logs.Nodes) - (lay.more - lay.first); more > 0 {
		c.Cut(1, 0, lay.cells-2, theme.Soft, strconv.Itoa(more)+" more")
	}
	for i := lay.first; i < lay.more; i++ {
		n := &p.logs.Nodes[i]
		style := theme.Strong
		if focused && lay.from == 0 && n.Name == at.node {
			c.Rune(0, 0, style, theme.Cursor)
			style |= grid.Selected
		}
		x := c.Text(lay.x(i)+1, 0, style, n.Short)
		if n.State.Role == catalog.Leader {
			x = c.Rune(min(x+1, lay.x(i+1)-1), 0, theme.Strong, theme.Leader)
		}
		if n.Fault != "" && x+1 < lay.x(i+1) {
			x = c.Rune(x+1, 0, theme.Ink, theme.Fault)
			if grid.Width(n.Fault) <= lay.faultRoom(n) {
				c.Text(x+1, 0, theme.Soft, n.Fault)
			}
		}
	}
}

// drawEntries draws a row for each entry, and the line below the committed ones.
func (p *View) drawEntries(c grid.Canvas, s *pane.Scene, at logCursor, focused bool) {
	lay := &p.lay
	if lay.from == 0 {
		return
	}
	if lay.earlier {
		c.Right(lay.cells-2, 1, theme.Soft, catalog.Range{First: 1, Last: lay.from - 1}.Text())
		for i := lay.first; i < lay.more; i++ {
			p.logs.DrawBefore(c, lay.x(i), 1, lay.cellW, &p.logs.Nodes[i], lay.from-1)
		}
	}
	if lay.line > 0 {
		y := lay.y(lay.line) + 1
		for i := lay.first; i < lay.more; i++ {
			if !p.logs.Nodes[i].LeftOut {
				c.Fill(lay.x(i), y, min(lay.cellW, lay.x(lay.more)-1-lay.x(i)), theme.Strong, theme.Led)
			}
		}
		p.explain(c, y, "committed down to here")
	}
	var signs pane.EntrySigns
	anyTold := false
	showsKeepers := p.showsKeepers(s)
	for index := lay.from; index <= lay.to; index++ {
		y, style := lay.y(index), theme.Soft
		var lost *replay.Machine // that the cursor is on
		isPicked := focused && index == at.index
		if isPicked {
			lost = p.chosenLost(s)
			style = theme.Strong
			c.Rune(0, y, style, theme.Cursor)
		}
		c.Number(lay.cells-2-grid.Digits(index), y, style, index)
		for i := lay.first; i < lay.more; i++ {
			n := &p.logs.Nodes[i]
			p.logs.Draw(c, lay.x(i), y, lay.cellW, n, index, isPicked && lost == nil && n.Name == at.node, &signs)
			if p.winners.removes(n.Name, index) {
				c.Rune(lay.x(i), y, theme.Bad, theme.Conflict)
			}
		}
		if showsKeepers && lost == nil {
			p.drawKeepers(c, y, index)
		} else if p.drawTold(c, s, y, index, lost) {
			anyTold = !showsKeepers
		}
	}
	if showsKeepers {
		p.explain(c, 0, "kept by")
	}
	if anyTold {
		p.explain(c, 0, "clients were told")
	}
}

// explain draws what a row means, if there is room for all of it.
func (p *View) explain(c grid.Canvas, y int, text string) {
	if w, _ := c.Size(); p.lay.words+grid.Width(text) <= w {
		c.Text(p.lay.words, y, theme.Soft, text)
	}
}
