package walk

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// PageSpace is what the layout of a page depends on.
type PageSpace struct {
	Width   int
	Rows    int  // that the page may take without squeezing the picture
	Tall    bool // there is room for lists and blank rows
	Low     bool // there is no room for blank rows
	Unsaved bool // the learner has work that is in no file
}

// PageLayout is a page as the screen shows it. Without a page, it has no rows.
type PageLayout struct {
	Rows [][]TextSpan

	walk    *Walk
	number  int
	keepEnd bool // it ends with a question or a task, of which as much as possible stays on the screen
}

// Sheet lays out the page on the screen. Paragraphs have a blank row between them, if there is room for that.
func (s ScreenState) Sheet(r PageSpace) PageLayout {
	w := s.Walk
	if w == nil || len(w.pages) == 0 {
		return PageLayout{}
	}
	number := w.shown(s.View.Events())
	t := &pageText{width: r.Width, tall: r.Tall, unsaved: r.Unsaved}
	s.layPage(t, w, number)
	switch {
	case r.Low || !r.Tall && w.pages[number].printed != nil || w.lesson && len(t.rows) > r.Rows:
		t.rows = slices.DeleteFunc(t.rows, func(row []TextSpan) bool { return row == nil })
	case r.Tall && (w.lesson || len(t.rows) < r.Rows):
		t.rows = slices.Insert(t.rows, 0, nil)
	}
	return PageLayout{t.rows, w, number, s.Question() != nil || s.Task() != nil}
}

// Draw draws the part that fits into a rectangle, and the title into the hairline above it.
func (s PageLayout) Draw(c grid.Canvas, at grid.Rect) {
	if at.Empty() {
		return
	}
	lines, more := s.unread(at.H)
	s.draw(c, at, lines)
	if more {
		c.Sub(at).Text(1, at.H-1, theme.Soft, "space shows the rest")
	}
}

// DrawEnd is like Draw, but leaves out the first rows if not all fit.
func (s PageLayout) DrawEnd(c grid.Canvas, at grid.Rect) { s.draw(c, at, s.Rows[len(s.Rows)-at.H:]) }

func (s PageLayout) draw(c grid.Canvas, at grid.Rect, lines [][]TextSpan) {
	w := s.walk
	where := fmt.Sprintf(" slide %d of %d ", s.number+1, len(w.pages))
	if w.onCover() {
		where = " " + human.Plural(len(w.pages), "slide") + " "
	}
	end := at.W - grid.Width(where) - 5
	x := c.Cut(2, at.Y-1, end-2, theme.Strong, " "+grid.Clean(w.name)+" ")
	textHasTitle := w.onCover() && w.source.CoverLength() > 0
	if !textHasTitle && w.title != "" && end-x > 10 {
		x = c.Cut(x, at.Y-1, end-x-1, theme.Ink, " "+grid.Clean(w.title))
		c.Text(x, at.Y-1, theme.Ink, " ")
	}
	c.Right(at.W-2, at.Y-1, theme.Soft, where)
	for y, line := range lines {
		x := 1
		for _, part := range line {
			x = c.Sub(at).Cut(x, y, at.W-1-x, part.Style, part.Text)
		}
	}
}

// unread returns the part of the page that fits into a number of rows. If more is true, the
// last row is left for a hint.
func (s PageLayout) unread(rows int) (lines [][]TextSpan, more bool) {
	if len(s.Rows) <= rows {
		return s.Rows, false
	}
	last := len(s.Rows) - 1
	if s.keepEnd {
		last = len(s.Rows) - rows
	}
	lines = s.Rows[min(s.walk.read, last):]
	if len(lines) <= rows {
		return lines, false
	}
	return lines[:max(0, rows-1)], true
}

// ReadOn shows the next part of a page that is too long for a number of rows. It returns false if there is none.
func (s PageLayout) ReadOn(rows int) bool {
	lines, more := s.unread(rows)
	if more {
		s.walk.read += max(1, len(lines))
	}
	return more
}

// HasMore reports whether ReadOn would show another part.
func (s PageLayout) HasMore(rows int) bool {
	_, more := s.unread(rows)
	return more
}

// ChoiceAt returns the choice of a question at a cell of a page that has a number of rows.
func (s PageLayout) ChoiceAt(x, y, rows int) (choice int, ok bool) {
	lines, _ := s.unread(rows)
	if y >= len(lines) {
		return 0, false
	}
	for _, part := range lines[y] {
		if x -= grid.Width(part.Text); x < 1 {
			return part.choice - 1, part.choice > 0
		}
	}
	return 0, false
}
