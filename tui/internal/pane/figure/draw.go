package figure

import (
	"strconv"

	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// legendSigns are the signs that were drawn, for the legend.
type legendSigns struct{ leader, down, committed, removed, writing, cached, snapshot, fault bool }

// inSnapshot stands for the term of an entry that only a snapshot has.
const inSnapshot = 's'

func (lay *gridLayout) draw(c grid.Canvas) {
	var used legendSigns
	for i, col := range lay.columns {
		lay.drawTexts(c, col, i == len(lay.columns)-1)
		for k, node := range lay.nodes {
			if r := col.row(node.name); r != nil {
				lay.drawRow(c, col, r, lay.y(k), &used)
			}
		}
	}

	present := &lay.columns[len(lay.columns)-1].logs
	for k, node := range lay.nodes {
		y := lay.y(k) + lay.height/2
		c.Text(1, y, theme.Strong, node.short)
		words, fault := stateOf(present.Find(node.name))
		if !lay.words {
			words = fault
			used.fault = used.fault || fault != ""
		}
		c.Text(lay.state, y, theme.Soft, words)
	}
	if lay.hidden > 0 {
		w, _ := c.Size()
		c.Right(w-1, lay.indexes, theme.Soft, strconv.Itoa(lay.hidden)+" more")
	}
	lay.drawRejections(c)
	lay.drawLegend(c, used)
}

// drawRejections draws them below the present column. They are wider than a short log, so they may begin further left.
func (lay *gridLayout) drawRejections(c grid.Canvas) {
	if lay.summary < 0 {
		return
	}

	w, _ := c.Size()
	x := lay.columns[len(lay.columns)-1].x
	for _, line := range lay.rejections {
		x = max(1, min(x, w-1-grid.Width(line)))
	}
	for i, line := range lay.rejections {
		c.Line(x, lay.summary+i, theme.Strong, line)
	}
}

// drawCursor marks the name of a node.
func (lay *gridLayout) drawCursor(c grid.Canvas, node string) {
	for k, r := range lay.nodes {
		if r.name == node {
			y := lay.y(k) + lay.height/2
			c.Rune(0, y, theme.Strong, theme.Cursor)
			c.Mark(0, y, lay.left-1, grid.Selected)
		}
	}
}

// drawTexts draws what stands above and below the logs of a column.
func (lay *gridLayout) drawTexts(c grid.Canvas, col placedColumn, present bool) {
	style := theme.Ink
	if present {
		style = theme.Strong
	}
	c.Text(col.x, lay.labels, style, col.label)
	c.Text(col.x, lay.captions, style, col.caption)

	if col.from > 1 {
		c.Cut(col.x+signW+1, lay.indexes, foldedW, theme.Soft, catalog.Range{First: 1, Last: col.from - 1}.Text())
	}
	for index := col.from; index > 0 && index <= col.last; index++ {
		c.Number(col.x+lay.offset(col, index)+(lay.boxW()-grid.Digits(index)+1)/2, lay.indexes, theme.Soft, index)
	}

	if lay.summary < 0 {
		return
	}
	for i, line := range col.followed.lines() {
		c.Text(col.x, lay.summary+i, style, line)
	}
}

// drawRow draws a node's log in a column, from row top on.
func (lay *gridLayout) drawRow(c grid.Canvas, col placedColumn, r *columnNode, top int, used *legendSigns) {
	y := top + lay.height/2
	switch r.sign {
	case theme.Leader:
		used.leader = true
		c.Rune(col.x, y, theme.Strong, r.sign)
	case theme.Failed:
		used.down = true
		c.Rune(col.x, y, theme.Bad, r.sign)
	}
	if col.from == 0 {
		return
	}
	if col.from > 1 {
		col.logs.DrawBefore(c, col.x+signW, y, foldedW+1, col.logs.Find(r.name), col.from-1)
	}

	index := col.from
	for _, b := range col.boxesFrom(*r) {
		lay.drawBox(c, col.x+lay.offset(col, index), top, b, index <= r.committed)
		used.writing = used.writing || b.writing
		used.cached = used.cached || b.cached
		used.snapshot = used.snapshot || b.snapshot
		index++
	}
	if at := r.committed; at > 0 && at+1 >= col.from && at <= col.last {
		used.committed = true
		for i := range lay.height {
			c.Rune(col.x+lay.offset(col, at+1)-1, top+i, theme.Strong, theme.Committed)
		}
	}
	if r.removed.First > 0 {
		used.removed = true
		x := c.Rune(col.x+lay.offset(col, index), y, theme.Bad, theme.Removed)
		c.Text(x, y, theme.Ink, r.removed.Text())
	}
}

// drawBox draws an entry. A committed one is filled with the color of its term.
func (lay *gridLayout) drawBox(c grid.Canvas, x, top int, b entryBox, committed bool) {
	frame, style := theme.Term(b.term), theme.Term(b.term)
	switch {
	case b.snapshot:
		frame, style = theme.Soft, theme.Same
	case b.term == 0:
		return
	case committed:
		style = theme.Box(b.term)
	}
	w, y := lay.boxW(), top+lay.height/2
	if hasSign := !b.snapshot && (b.writing || b.cached); hasSign && grid.Digits(b.term)+len("[]") == w {
		w++ // into the gap after it
	}

	if lay.height == 1 {
		drawBetween(c, x, y, w, style, style, '[', ' ', ']')
	} else {
		bottom := top + lay.height - 1
		drawBetween(c, x, top, w, frame, frame, theme.DownLeft, theme.Shaft, theme.DownRight)
		for side := top + 1; side < bottom; side++ {
			drawBetween(c, x, side, w, frame, style, theme.Lane, ' ', theme.Lane)
		}
		drawBetween(c, x, bottom, w, frame, frame, theme.IntoRight, theme.Shaft, theme.IntoLeft)
	}

	at := x + (w-grid.Digits(b.term)+1)/2
	if b.snapshot {
		c.Rune(at, y, style, inSnapshot)
		return
	}
	c.Number(at, y, style|grid.Strong, b.term)
	if b.writing {
		c.Rune(at-1, y, style, theme.Writing)
	} else if b.cached {
		c.Rune(at-1, y, style, theme.Cached)
	}
}

// drawBetween draws one row of a box of w columns.
func drawBetween(c grid.Canvas, x, y, w int, ends, inside grid.Style, left, fill, right rune) {
	c.Rune(x, y, ends, left)
	c.Fill(x+1, y, w-2, inside, fill)
	c.Rune(x+w-1, y, ends, right)
}

// drawLegend explains the boxes, and as many of the signs on the screen as fit.
func (lay *gridLayout) drawLegend(c grid.Canvas, used legendSigns) {
	if lay.columns[len(lay.columns)-1].last == 0 {
		return
	}
	w, _ := c.Size()
	x := c.Text(1, lay.legend, theme.Soft, "A box shows its entry's term.")
	for _, l := range [...]struct {
		is    bool
		style grid.Style
		sign  rune
		text  string
	}{
		{used.removed, theme.Bad, theme.Removed, "removed entry"},
		{used.cached, theme.Ink, theme.Cached, "only cached"},
		{used.committed, theme.Strong, theme.Committed, "committed"},
		{used.snapshot, theme.Ink, inSnapshot, "in a snapshot"},
		{used.writing, theme.Ink, theme.Writing, "being written"},
		{used.leader, theme.Strong, theme.Leader, "leader"},
		{used.down, theme.Bad, theme.Failed, "down"},
		{used.fault, theme.Ink, theme.Fault, "fault"},
	} {
		if l.is && x+2+signW+len(l.text) < w {
			x = c.Rune(x+2, lay.legend, l.style, l.sign)
			x = c.Text(x+1, lay.legend, theme.Soft, l.text)
		}
	}
}
