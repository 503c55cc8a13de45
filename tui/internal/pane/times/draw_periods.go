package times

import (
	"raftscope/internal/explain/periods"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// columnGap is the room between two columns of the table.
const columnGap = 2

// periodTable is the table of periods, laid out for the screen.
type periodTable struct {
	of periodTableKey

	headers   []string
	ends      []int // of the columns of figures that have room
	remarks   string
	remarksAt int
	rows      []periodTableRow
	scroll    pane.ListCursor
}

// periodTableKey is everything that a periodTable depends on.
type periodTableKey struct {
	figures *runSum
	alias   *pane.Aliases
	w, room int
}

// periodTableRow is a period, a line of events, or the remarks that have no room next to their period.
type periodTableRow struct {
	period int      // its place, or -1 for events
	cells  []string // events only have the first one, and remarks none
	text   string
	style  grid.Style
}

// layOut returns the table with as many events as fit into some rows. If even the shortest one is too long, it scrolls.
func (p *Pane) layOut(s *pane.Scene, w, room int) *periodTable {
	of := periodTableKey{p.scanned, s.Alias, w, room}
	if p.sheet.of == of {
		return &p.sheet
	}
	t := &p.sheet
	*t = periodTable{of: of, scroll: t.scroll}
	ofPeriods := t.measure(&p.runFigures, s)

	extra := 1 - len(ofPeriods) // the header, and the rows of remarks
	for _, rows := range ofPeriods {
		extra += len(rows)
	}
	var lines []periods.TableLine
	for _, lines = range p.lines {
		if len(lines)+extra <= room {
			break
		}
	}

	for _, l := range lines {
		if l.Period == nil {
			t.rows = append(t.rows, periodTableRow{period: -1, cells: []string{l.When()}, text: s.Shown(l.Text()), style: theme.Soft})
			continue
		}
		t.rows = append(t.rows, ofPeriods[0]...)
		ofPeriods = ofPeriods[1:]
	}
	return t
}

// measure places the columns, and returns the rows of each period.
func (t *periodTable) measure(f *runFigures, s *pane.Scene) (ofPeriods [][]periodTableRow) {
	columns := f.table.Columns()
	last := len(columns) - 1
	cells := make([][]string, len(f.periods))
	hasWaits := make([]bool, len(f.periods))
	for i, period := range f.periods {
		words := f.table.CellsOf(period)
		hasWaits[i] = words.Waits != ""
		for _, c := range columns {
			cells[i] = append(cells[i], s.Shown(c.Of(words)))
		}
	}

	x := 1
	for k, c := range columns[:last] {
		width := grid.Width(c.Header)
		for i := range cells {
			width = max(width, grid.Width(cells[i][k]))
		}
		if k > 0 && (x+width >= t.of.w || len(cells) == 0) {
			break
		}
		t.headers = append(t.headers, c.Header)
		t.ends = append(t.ends, x+width)
		x += width + columnGap
	}
	t.remarksAt = x

	for i, period := range f.periods {
		row := periodTableRow{period: i, cells: cells[i], text: cells[i][last], style: theme.Ink}
		if period.Slow || period.Failed > 0 {
			row.style = theme.Strong
		}
		if row.text == "" || grid.Fits(row.text, t.of.w-1-x) && grid.Fits(columns[last].Header, t.of.w-1-x) {
			if hasWaits[i] {
				t.remarks = columns[last].Header
			}
			ofPeriods = append(ofPeriods, []periodTableRow{row})
			continue
		}
		below := periodTableRow{period: i, text: row.text, style: row.style}
		if hasWaits[i] {
			below.text = periods.WaitedFor + " " + row.text
		}
		row.text = ""
		ofPeriods = append(ofPeriods, []periodTableRow{row, below})
	}
	return ofPeriods
}

// drawPeriods draws the table into at most some rows, and returns its height.
func (p *Pane) drawPeriods(c clickCanvas, s *pane.Scene, room int) int {
	if len(p.lines[0]) == 0 || room < 2 {
		return 0
	}
	w, _ := c.Size()
	t := p.layOut(s, w, room)
	for k, end := range t.ends {
		c.Right(end, 0, theme.Soft, t.headers[k])
	}
	c.Text(t.remarksAt, 0, theme.Soft, t.remarks)

	shown := min(len(t.rows), room-1)
	const scrollsMin = 3 // rows; one of them says what is hidden
	saysHidden := shown < len(t.rows) && shown >= scrollsMin
	if saysHidden {
		shown--
	}
	t.scrollTo(p.cursor, shown)
	for i, row := range t.rows[t.scroll.Top:][:shown] {
		t.drawRow(c.Canvas, 1+i, row)
		if row.period >= 0 && row.cells != nil {
			p.offer(c, 1+i, w-1, row.period)
		}
	}

	if !saysHidden {
		return 1 + shown
	}
	pane.DrawHidden(c.Canvas, t.ends[len(t.ends)-1]+1, 1+shown, t.scroll.Top, len(t.rows)-t.scroll.Top-shown)
	return 2 + shown
}

// scrollTo shows a period with the events that follow it, and as far as possible those before it.
func (t *periodTable) scrollTo(period, height int) {
	show := func(row int) {
		t.scroll.At = row
		t.scroll.Fit(len(t.rows), height)
	}
	show(t.scroll.Top)
	for i, row := range t.rows {
		if row.period != period || row.cells == nil {
			continue
		}
		first, last := i, i
		for first > 0 && t.rows[first-1].period < 0 {
			first--
		}
		for last+1 < len(t.rows) && t.rows[last+1].period <= period {
			last++
		}
		show(first)
		show(last)
		show(i)
	}
}

func (t *periodTable) drawRow(c grid.Canvas, y int, row periodTableRow) {
	for k, cell := range row.cells[:min(len(row.cells), len(t.ends))] {
		c.Right(t.ends[k], y, row.style, cell)
	}
	x := t.ends[0] + columnGap
	if len(row.cells) > 1 {
		x = t.remarksAt
	}
	c.Line(x, y, row.style, row.text)
}
