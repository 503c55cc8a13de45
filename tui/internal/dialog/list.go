package dialog

import (
	"fmt"
	"slices"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// listKeys move the cursor of a dialog that is a list.
var listKeys = append([]keys.Binding{
	bind(pane.Down, "", "tab"),
	bind(pane.Up, "", "shift+tab"),
}, motionKeys...)

// listDialog is the dialog for branches, breakpoints and notes: a table with a cursor. Each of them adds its rows and its keys.
type listDialog struct {
	keysOnly
	columns []listColumn
	wide    int           // the column that gives way first if there is no room
	gap     int           // between columns
	margin  int           // kept free after the last column
	below   int           // rows kept free below the table
	open    func() Result // for a click on the marked row

	rows   [][]listCell
	cursor pane.ListCursor
	asked  bool      // the last key would have deleted the marked row, and must be pressed again
	area   grid.Rect // of the rows when they were last drawn
}

// listColumn is a column of a list. If the wide one has no head, the list has no row of heads.
type listColumn struct {
	head     string
	right    bool // aligned to the right
	x, width int  // on the screen, when it was last drawn
}

// listCell is clean text in a row of a list.
type listCell struct {
	text  string
	style grid.Style
}

// set replaces the rows.
func (l *listDialog) set(rows [][]listCell) {
	l.rows, l.asked = rows, false
	l.cursor.At = max(0, min(l.cursor.At, len(rows)-1))
}

// press moves the cursor if the verb is a motion. It reports whether the previous key has asked for a second press.
func (l *listDialog) press(v keys.Verb) (asked bool) {
	l.cursor.Do(v, len(l.rows), max(1, l.area.H))
	asked, l.asked = l.asked, false
	return asked
}

// Click implements Dialog. It marks a row, or opens the marked one.
func (l *listDialog) Click(x, y int) Result {
	switch i := l.cursor.Top + y - l.area.Y; {
	case !l.area.Contains(x, y) || i >= len(l.rows):
	case i == l.cursor.At:
		return l.open()
	default:
		l.cursor.At = i
		l.asked = false
		return Result{Marked: true}
	}
	return Result{}
}

// Open implements Opener.
func (l *listDialog) Open() Result { return l.open() }

// Wheel implements Dialog.
func (l *listDialog) Wheel(lines int) {
	l.cursor.Wheel(lines, len(l.rows), max(1, l.area.H))
	l.asked = false
}

// draw draws the list as a band. If more is not nil, it can add to row i, which is at y on the screen.
func (l *listDialog) draw(c grid.Canvas, title string, more func(i, y int)) {
	heads := 0
	if l.columns[l.wide].head != "" {
		heads = 1
	}
	_, area := drawEmptyBand(c, title, "", heads+len(l.rows)+l.below)
	l.area = grid.Rect{X: area.X, Y: area.Y + heads, W: area.W, H: max(0, area.H-heads-l.below)}
	l.cursor.Fit(len(l.rows), l.area.H)
	l.fit()
	for _, col := range l.columns {
		col.draw(c, area.Y, listCell{col.head, theme.Soft})
	}
	for row := range min(l.area.H, len(l.rows)-l.cursor.Top) {
		i, y := l.cursor.Top+row, l.area.Y+row
		for k, col := range l.columns {
			col.draw(c, y, l.rows[i][k])
		}
		if more != nil {
			more(i, y)
		}
		if i == l.cursor.At {
			pane.MarkChoice(c, area.X, y, area.W)
		}
	}
	drawHiddenCount(c, area, l.cursor.Top, l.area.H, len(l.rows))
}

// fit places the columns. Without room, the wide one gives way first, and then the widest ones do.
func (l *listDialog) fit() {
	const wideMin = 12
	widths := make([]int, len(l.columns))
	spare := l.area.W - indent - l.margin + l.gap
	for k, col := range l.columns {
		widths[k] = len(col.head)
		for _, row := range l.rows {
			widths[k] = min(l.area.W, max(widths[k], grid.Width(row[k].text)))
		}
		spare -= widths[k] + l.gap
	}
	for ; spare < 0 && widths[l.wide] > wideMin; spare++ {
		widths[l.wide]--
	}
	for ; spare < 0 && slices.Max(widths) > 0; spare++ {
		widths[slices.Index(widths, slices.Max(widths))]--
	}
	x := l.area.X + indent
	for k, width := range widths {
		l.columns[k].x, l.columns[k].width = x, width
		x += width + l.gap
	}
}

func (col listColumn) draw(c grid.Canvas, y int, what listCell) {
	if col.right {
		c.Right(col.x+col.width, y, what.style, what.text)
	} else {
		c.Cut(col.x, y, col.width, what.style, what.text)
	}
}

// commandAction returns the action that runs a line.
func commandAction(format string, args ...any) pane.Action {
	return pane.RunCommand{Line: fmt.Sprintf(format, args...)}
}
