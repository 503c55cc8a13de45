package tui

import (
	"fmt"

	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// pageWords is how many rows of words there are below a page.
const pageWords = 2

// drawPage draws the page of a scenario above the words, and its title into the hairline.
func (m *Model) drawPage(c grid.Canvas) {
	at := m.layout.page
	if at.Empty() {
		return
	}
	lines, more := m.unread(at.H)
	m.drawPageRows(c, at, lines)
	if more {
		c.Sub(at).Text(1, at.H-1, theme.Soft, "space shows the rest")
	}
}

// liftPage draws the page of a lesson again, above the prompt or menu that hides it. Learners need
// to read a task while they solve it. Without room, it leaves out the first rows. It returns the first row
// that it covers, or the height of the screen.
func (m *Model) liftPage(c grid.Canvas) int {
	top := m.layout.timeline.Y + 2
	switch m.top().(type) {
	case *dialog.Prompt:
	case *dialog.Menu: // it acts on the selected node, so that must stay visible
		top = m.layout.headline.Y
	default:
		return m.size.H
	}
	end, lines := dialog.BandTop(c), m.pageRows()
	const rowsMin = 3
	if rows := min(len(lines), end-top); rows >= min(len(lines), rowsMin) && end < m.layout.page.Y+m.layout.page.H {
		c.Sub(grid.Rect{Y: end - rows - 1, W: m.size.W, H: rows + 1}).Clear()
		c.Fill(0, end-rows-1, m.size.W, theme.Line, theme.Shaft)
		m.drawPageRows(c, grid.Rect{Y: end - rows, W: m.size.W, H: rows}, lines[len(lines)-rows:])
		return end - rows - 1
	}
	return m.size.H
}

func (m *Model) drawPageRows(c grid.Canvas, at grid.Rect, lines [][]span) {
	w := m.walk()
	number := w.shown(m.scene.View.Events())
	where := fmt.Sprintf(" page %d of %d ", number+1, len(w.pages))
	if w.more { // nobody knows yet how many steps the rest has
		where = ""
	}
	end := at.W - grid.Width(where) - 5
	x := c.Cut(2, at.Y-1, end-2, theme.Strong, " "+grid.Clean(w.name)+" ")
	if (number > 0 || w.lesson) && w.title != "" && end-x > 10 {
		x = c.Cut(x, at.Y-1, end-x-1, theme.Ink, " "+grid.Clean(w.title))
		c.Text(x, at.Y-1, theme.Ink, " ")
	}
	c.Right(at.W-2, at.Y-1, theme.Soft, where)
	for y, line := range lines {
		x := 1
		for _, s := range line {
			x = c.Sub(at).Cut(x, y, at.W-1-x, s.style, s.text)
		}
	}
}

// unread returns the part of the page that fits into a number of rows. If more is true, the
// last row is left for a hint.
func (m *Model) unread(rows int) (lines [][]span, more bool) {
	lines = m.pageRows()
	if len(lines) <= rows {
		return lines, false
	}
	last := len(lines) - 1
	if m.question() != nil || m.task() != nil { // as much of it as possible stays on the screen
		last = len(lines) - rows
	}
	lines = lines[min(m.walk().read, last):]
	if len(lines) <= rows {
		return lines, false
	}
	return lines[:max(0, rows-1)], true
}

// readOn shows the next rows of a page that is too long for the screen. It returns false if
// there are none.
func (m *Model) readOn() bool {
	lines, more := m.unread(arrange(m.shape()).page.H)
	if more {
		m.walk().read += max(1, len(lines))
	}
	return more
}

// choiceAt returns the choice of a question at a cell of the page.
func (m *Model) choiceAt(x, y int) (choice int, ok bool) {
	lines, _ := m.unread(m.layout.page.H)
	if y >= len(lines) {
		return 0, false
	}
	for _, s := range lines[y] {
		if x -= grid.Width(s.text); x < 1 {
			return s.choice - 1, s.choice > 0
		}
	}
	return 0, false
}
