package cluster

import (
	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// drawRow draws the row of a node. If here is set, the cursor at is on the node, or on one of its entries.
func (p *Pane) drawRow(c grid.Canvas, y int, n *nodeRow, here bool, at logCursor, signs *pane.EntrySigns) {
	lay, l := &p.lay, &p.logs
	index := at.index
	isBelow := here && at.isRemoved && n.below
	p.drawRole(c, y, n)
	if lay.sameW > 0 {
		l.DrawBefore(c, lay.same, y, lay.sameW, n.NodeLog, lay.first-1)
	}
	for i := lay.first; i > 0 && i <= lay.last; i++ {
		l.Draw(c, lay.x(i), y, lay.cellW, n.NodeLog, i, here && !isBelow && index == i, signs)
	}
	if at := n.Committed; at > 0 && at+1 >= lay.first && at <= lay.last {
		c.Rune(lay.x(at+1)-1, y, theme.Strong, theme.Committed)
	}
	if lay.hasTable() {
		lay.table.drawRow(c, y, n.Name)
		n.leaveOut(lay.table.On(n.Name), lay.doingW)
	}
	x := n.drawDoing(c, lay.doing, y, lay.doingW, lay.role == 0)
	if lay.timers && (!lay.hasTable() || p.showsHeartbeats || n.countsDown()) {
		p.axis.draw(c, x, y, lay.doing+lay.doingW, n)
	}
	if n.below {
		p.drawRemoved(c, y+1, n, isBelow, index)
	}
	if pane.IsDown(n.State) && !here {
		c.Repaint(lay.term, y, lay.same-lay.term, theme.Down)
	}
	if !here {
		return
	}
	if isBelow {
		y++
	}
	c.Rune(0, y, theme.Strong, theme.Cursor)
	if index < max(1, lay.first) || index > lay.last { // no cell is selected
		w, _ := c.Size()
		c.Mark(0, y, w, grid.Selected)
	}
}

// drawRemoved draws the row of the entries that a node has removed. If here is set, the cursor is on the one at index.
func (p *Pane) drawRemoved(c grid.Canvas, y int, n *nodeRow, here bool, index uint64) {
	lay, r := &p.lay, n.Truncated
	c.Text(min(lay.star+2, lay.same-len("removed ")), y, theme.Soft, "removed")
	for i := max(lay.first, r.First); i <= min(lay.last, r.Last); i++ {
		p.logs.DrawRemoved(c, lay.x(i), y, lay.cellW, n.NodeLog, i, here && index == i)
	}
	lay.table.shade(c, y)
	if r.First < lay.first || r.Last > lay.last { // some have no cell
		x := c.Rune(lay.doing, y, theme.Bad, theme.Removed)
		c.Text(x+1, y, theme.Ink, r.Text())
	}
}

// drawRole draws the name, the role and the term of a node.
func (p *Pane) drawRole(c grid.Canvas, y int, n *nodeRow) {
	lay, word, term := &p.lay, "t", n.State.Term
	name := theme.Strong
	if !n.State.Up {
		name = theme.Soft
	}
	c.Text(1, y, name, n.Short)
	if n.State.Role == catalog.Leader {
		c.Rune(lay.star, y, theme.Strong, theme.Leader)
	} else if pane.IsDown(n.State) {
		c.Rune(lay.star, y, theme.Bad, theme.Failed)
	}
	if lay.role > 0 {
		style := theme.Soft
		if !n.IsUsual() || n.Name == p.logs.Leader {
			style = theme.Strong
		}
		c.Text(lay.role, y, style, n.Role)
		word = "term "
	}
	if term == 0 {
		c.Text(lay.term, y, theme.Soft, word+"–")
		return
	}
	c.Number(c.Text(lay.term, y, theme.Term(term), word), y, theme.Term(term), term)
}

// drawHidden says before column end how many nodes have no row. It reports whether there are any.
func (p *Pane) drawHidden(c grid.Canvas, end int) bool {
	more := len(p.nodes) - len(p.shown)
	if more > 0 {
		c.Cut(1, 0, end-2, theme.Soft, "+"+human.Count(more, "node"))
	}
	return more > 0
}

// drawHeader draws the indexes, the signs that are on the screen, and how many nodes are not.
func (p *Pane) drawHeader(c grid.Canvas, signs *pane.EntrySigns) {
	lay := &p.lay
	if !p.drawHidden(c, lay.same) && lay.last > 0 {
		c.Right(lay.same-1, 0, theme.Soft, "entry")
	}
	if lay.sameW > 0 {
		c.Text(lay.same+1, 0, theme.Soft, catalog.Range{First: 1, Last: lay.first - 1}.Text())
	}
	for i := lay.first; i > 0 && i <= min(lay.last, p.logs.Last); i++ {
		c.Number(lay.x(i)+1, 0, theme.Soft, i)
	}
	if lay.last < p.logs.Last && lay.last > 0 {
		x := lay.x(lay.last + 1)
		if lay.hasTable() {
			x = min(x, lay.table.x-1)
		}
		c.Rune(x, 0, theme.Soft, grid.Ellipsis)
	}
	if lay.hasTable() {
		lay.table.drawHeader(c)
	}
	x, end := lay.doing, lay.doing+lay.doingW
	timers := p.axis.drawn && !signs.Conflict && !signs.Removed && !signs.Cached // these need the room more
	for _, l := range [...]struct {
		is    bool
		style grid.Style
		sign  rune
		text  string
	}{
		{timers, theme.Chart, theme.TimerBar, "timer"},
		{timers && p.axis.ranges, theme.Spike, theme.Perhaps, "election due"},
		{timers && p.axis.contacts, theme.Soft, theme.Contact, "last contact"},
		{signs.Conflict, theme.Bad, theme.Conflict, "conflict"},
		{signs.Removed, theme.Bad, theme.Removed, "removed"},
		{signs.Cached, theme.Ink, theme.Cached, "cached"},
		{signs.Writing && lay.role != 0, theme.Ink, theme.Writing, "being written"}, // a narrow screen needs the room for the term
	} {
		if l.is && x+2+len(l.text) <= end {
			x = c.Rune(x, 0, l.style, l.sign)
			x = c.Text(x+1, 0, theme.Soft, l.text) + 2
		}
	}
	const isTerm = "t = term"
	if lay.role == 0 && lay.last > 0 && x+len(isTerm) <= end { // else the nodes' rows spell it out
		c.Text(x, 0, theme.Soft, isTerm)
	}
}
