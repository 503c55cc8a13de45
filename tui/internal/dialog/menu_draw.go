package dialog

import (
	"cmp"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// menuLayout is a page of a menu, laid out for a width.
type menuLayout struct {
	w, rows int
	foot    int // rows that the longest command with its effect needs
	cells   []menuCell
}

// menuCell is the position of an item or a heading.
type menuCell struct {
	x, y, w int
	block   int // columns next to each other are a block
	item    int // -1 for a heading
	text    string
}

const (
	itemText  = indent + 3 // an item's label begins after its mark and its key
	columnsBy = 6          // the largest gap between columns
	rowBy     = 2          // the gap between choices in a row
	footRows  = 5          // the most for a command, and for its effect
	footGap   = 3          // between them
	footUsual = 3          // the rows that most commands need with their effect
)

func (c *MenuColumn) width() int {
	w := indent + grid.Width(c.Name)
	for _, it := range c.Items {
		w = max(w, itemText+grid.Width(it.Label))
	}
	return w
}

// layMenu lays out a page. Columns that do not fit next to each other continue below.
func layMenu(p *MenuPage, w int) menuLayout {
	l := menuLayout{w: w}
	all, n := 0, 0 // the columns that fit next to each other share the rest
	for ; n < len(p.Columns) && all+p.Columns[n].width() <= w; n++ {
		all += p.Columns[n].width()
	}
	gap := min(columnsBy, (w-all)/max(1, n-1))
	x, y, high, block, item := 0, 0, 0, 0, 0
	for i := range p.Columns {
		c := &p.Columns[i]
		wide := c.width()
		if x > 0 && x+wide > w {
			x, y, high, block = 0, y+high+1, 0, block+1
			if c.Row {
				high = l.row(c, y, block, item)
				item += len(c.Items)
				continue
			}
		}
		top := y
		if c.Name != "" {
			l.cells = append(l.cells, menuCell{x + indent, y, wide - indent, block, -1, c.Name})
			top++
		}
		for i := range c.Items {
			l.cells = append(l.cells, menuCell{x, top + i, wide, block, item, ""})
			item++
		}
		high = max(high, top+len(c.Items)-y)
		x += wide + gap
	}
	l.rows = y + high
	for _, c := range p.Columns {
		for i := range c.Items {
			l.foot = max(l.foot, len(c.Items[i].foot(w-indent)))
		}
	}
	return l
}

// row lays out the choices of a column in a row, or in several if they need more room. It returns
// the number of rows.
func (l *menuLayout) row(c *MenuColumn, y, block, item int) int {
	top, x := y, indent+grid.Width(c.Name)+1 // a blank before the mark
	l.cells = append(l.cells, menuCell{indent, y, x - indent, block, -1, c.Name})
	left := x
	for i := range c.Items {
		w := itemText + grid.Width(c.Items[i].Label)
		if x+w > l.w && x > left {
			x, y = left, y+1
		}
		l.cells = append(l.cells, menuCell{x, y, w, block, item + i, ""})
		x += w + rowBy
	}
	return y - top + 1
}

// move returns the next item in a direction. Up and down stay in the column, until its end.
func (l *menuLayout) move(at int, v keys.Verb) int {
	var from menuCell
	for _, c := range l.cells {
		if c.item == at {
			from = c
		}
	}
	best, least := at, 1<<30
	for _, c := range l.cells {
		dx, dy := c.x-from.x, c.y-from.y
		cost := 0
		switch {
		case c.item < 0:
			continue
		case v == pane.Down && dy > 0 && (dx == 0 && c.block == from.block || c.block > from.block),
			v == pane.Up && dy < 0 && (dx == 0 && c.block == from.block || c.block < from.block):
			cost = abs(dy)*1000 + abs(dx)
		case c.block == from.block && (v == pane.Unfold && dx > 0 || v == pane.Fold && dx < 0):
			cost = abs(dx)*1000 + abs(dy)
		default:
			continue
		}
		if cost < least {
			best, least = c.item, cost
		}
	}
	return best
}

func abs(n int) int { return max(n, -n) }

// footLine is a line below the choices: the command of the marked item, or what it does.
type footLine struct {
	command, says string
}

// foot returns what a menu says about an item: its command and what that does, in one line if
// there is room.
func (it *MenuItem) foot(w int) (lines []footLine) {
	command, says := it.Command, cmp.Or(it.Refused, it.Effect)
	if it.breaks == "" && grid.Fits(says, w) && grid.Fits(command, w-footGap-grid.Width(says)) {
		return []footLine{{command, says}}
	}
	for _, line := range grid.Wrap(command, w, footRows) {
		lines = append(lines, footLine{command: line})
	}
	texts := []string{says}
	if it.breaks != "" {
		texts = []string{it.breaks, says}
	}
	for _, text := range texts {
		for _, line := range grid.Wrap(text, min(w, pane.ProseWidth), footRows) {
			lines = append(lines, footLine{says: line})
		}
	}
	return lines
}

// Draw implements Dialog.
func (d *Menu) Draw(c grid.Canvas) (x, y int, cursor bool) {
	p := &d.pages[d.page]
	sw, sh := c.Size()
	if w := sw - 2; d.laid.w != w {
		d.laid = layMenu(p, w)
	}

	head, gap := d.headRows(sh)
	above := head + gap
	body := above + d.laid.rows + 1
	rows := body + d.laid.foot
	size := [2]int{sw, sh}
	if d.boxes.exist() && d.drawn.size == size { // the boxes must not move away from the mouse
		rows = max(d.drawn.rows, body+min(d.laid.foot, footUsual))
	}
	in, area := drawEmptyBand(c, p.Title, cmp.Or(d.Notice, p.About), rows)
	d.drawn = menuPosition{top: area.Y - 1, size: size, rows: rows}

	if d.boxes.exist() {
		d.boxes.draw(c, grid.Rect{X: area.X, Y: area.Y, W: area.W, H: min(head, area.H)})
	} else if head > 0 {
		d.drawScopes(in, area)
	}

	foot := d.footHeight(area.H - body)
	room := max(0, area.H-above-1-foot)
	d.drawn.items = grid.Rect{X: area.X, Y: area.Y + above, W: area.W, H: room}
	d.drawItems(in.Rows(above, room))
	d.drawFoot(in.Sub(grid.Rect{X: indent, Y: area.H - foot, W: area.W - indent, H: foot}))
	drawHiddenCount(c, area, d.top, room, d.laid.rows)
	return 0, 0, false
}

// footHeight returns the rows for the command and its effect, if the choices leave some spare ones. Blank rows that only a
// long command needs must not hide choices.
func (d *Menu) footHeight(spare int) int {
	marked := 0
	if items := d.items(); len(items) > 0 {
		marked = len(items[d.at].foot(d.laid.w - indent))
	}
	return min(d.laid.foot, max(spare, marked, footUsual))
}

// headRows returns how many rows say what the choices act on, and how many blank ones follow them.
func (d *Menu) headRows(sh int) (head, gap int) {
	switch {
	case d.boxes.exist() && sh >= HeightTall:
		return d.boxes.height(d.laid.w, sh), 1
	case d.boxes.exist():
		return d.boxes.height(d.laid.w, sh), 0
	case len(d.pages) > 1:
		return 1, 1
	}
	return 0, 0
}

// drawScopes draws what the choices act on, and what tab changes that to.
func (d *Menu) drawScopes(in grid.Canvas, area grid.Rect) {
	x := in.Text(indent, 0, theme.Strong, d.pages[d.page].Scope)
	x = in.Text(x+6, 0, theme.Strong, "tab")
	for i := 1; i < len(d.pages); i++ {
		from := x + 2
		x = in.Text(from, 0, theme.Soft, d.pages[(d.page+i)%len(d.pages)].Scope)
		d.drawn.scopes = append(d.drawn.scopes, grid.Rect{X: area.X + from, Y: area.Y, W: x - from, H: 1})
	}
}

func (d *Menu) drawItems(c grid.Canvas) {
	_, h := c.Size()
	items := d.items()
	for _, cell := range d.laid.cells {
		if cell.item == d.at { // scroll to the marked one, and to the heading of a first one
			d.top = max(0, min(d.top, cell.y-1), cell.y-h+1)
		}
	}
	d.top = max(0, min(d.top, d.laid.rows-h))
	for _, cell := range d.laid.cells {
		y := cell.y - d.top
		if cell.item < 0 {
			c.Text(cell.x, y, theme.Soft, cell.text)
			continue
		}
		it := &items[cell.item]
		style, key := theme.Ink, it.Key
		if it.Refused != "" {
			style, key = theme.Soft, string(theme.Waiting)
		}
		c.Text(cell.x+indent, y, style|grid.Strong, key)
		c.Cut(cell.x+itemText, y, cell.w-itemText, style, it.Label)
		if cell.item == d.at {
			pane.MarkChoice(c, cell.x, y, cell.w)
		}
	}
}

// drawFoot draws the command of the marked item, and what it does.
func (d *Menu) drawFoot(c grid.Canvas) {
	w, _ := c.Size()
	items := d.items()
	if len(items) == 0 {
		return
	}
	it, style := &items[d.at], theme.Soft
	if it.Refused != "" {
		style = theme.Ink
	}
	for y, line := range it.foot(w) {
		x := c.Text(0, y, theme.Strong, line.command)
		if x > 0 {
			x += footGap
		}
		c.Text(x, y, style, line.says)
	}
}
