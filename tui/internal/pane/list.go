package pane

import (
	"raftscope/internal/base/human"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/theme"
)

// ListCursor is the cursor of a list that scrolls. The cursor is always visible.
type ListCursor struct {
	At  int // the line of the cursor
	Top int // the first line in the window
}

// Fit is called before drawing, with the length of the list and the height of the
// window.
func (l *ListCursor) Fit(length, height int) {
	l.At = max(0, min(l.At, length-1))
	l.Top = max(min(l.Top, l.At), l.At-height+1)
	l.Top = max(0, min(l.Top, length-height))
}

// Do moves the cursor. It reports false if the verb is not a motion.
func (l *ListCursor) Do(v keys.Verb, length, height int) bool {
	by := Distance(v, height-1)
	if by != 0 {
		l.At = max(0, min(l.At+by, length-1))
	}
	return by != 0
}

// Wheel scrolls. The cursor only moves if it would leave the window.
func (l *ListCursor) Wheel(lines, length, height int) {
	l.Top = max(0, min(l.Top+lines, length-height))
	l.At = max(l.Top, min(l.At, l.Top+height-1))
}

// Far is more rows than any list has.
const Far = 1 << 29

// Distance returns how many rows a verb moves down, given those of a page. It is negative for up, and 0 for other verbs.
func Distance(v keys.Verb, page int) int {
	switch v {
	case Up:
		return -1
	case Down:
		return 1
	case PageUp:
		return -max(1, page)
	case PageDown:
		return max(1, page)
	case Top:
		return -Far
	case Bottom:
		return Far
	}
	return 0
}

// MarkRow puts the cursor on a row of a pane.
func MarkRow(c grid.Canvas, y int) {
	w, _ := c.Size()
	c.Rune(0, y, theme.Strong, theme.Cursor)
	c.Mark(0, y, w, grid.Selected)
}

// MarkChoice puts a lighter cursor on w cells.
func MarkChoice(c grid.Canvas, x, y, w int) {
	c.Rune(x, y, theme.Ink, theme.Cursor)
	c.Mark(x, y, w, grid.Selected)
}

// DrawHidden says on a hairline, before column end, how many rows of a list have no room.
func DrawHidden(c grid.Canvas, end, y, above, below int) {
	var text string
	switch {
	case above > 0 && below > 0:
		text = " " + human.Thousands(above) + " above, " + human.Thousands(below) + " more "
	case above > 0:
		text = " " + human.Thousands(above) + " above "
	case below > 0:
		text = " " + human.Thousands(below) + " more "
	}
	c.Right(end, y, theme.Soft, text)
}
