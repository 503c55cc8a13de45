package files

import (
	"strings"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// span is a clean text at a column.
type span struct {
	x, w  int // it is cut to w columns
	style grid.Style
	text  string
}

// line is a row of the screen. Its spans are in order from left to right.
type line []span

// margin is the first column of text. The cursor is to the left of it.
const margin = 1

// at returns a span that has all the room it needs.
func at(x int, style grid.Style, text string) span { return span{x, grid.Width(text), style, text} }

// right returns a span that ends before a column.
func right(end int, style grid.Style, text string) span { return at(end-grid.Width(text), style, text) }

func (l line) draw(c grid.Canvas, y int) {
	w, _ := c.Size()
	for _, s := range l {
		c.Cut(s.x, y, min(s.w, w-s.x), s.style, s.text)
	}
}

// plain returns lines as text, without the margin.
func plain(lines ...line) string {
	rows := make([]string, len(lines))
	for i, l := range lines {
		row := ""
		for _, s := range l {
			row += strings.Repeat(" ", max(0, s.x-margin-grid.Width(row))) + s.text
		}
		rows[i] = strings.TrimRight(row, " ")
	}
	return strings.Join(rows, "\n")
}

// proseLines is the largest number of lines of a text. Only a hostile file needs more.
const proseLines = 8

// prose returns an untrusted text from column x on, broken into lines for a screen of w columns.
func prose(x, w int, style grid.Style, text string) (lines []line) {
	room := min(w-1-x, pane.ProseWidth+20)
	for _, part := range grid.Wrap(grid.CleanFor(text, room*proseLines), room, proseLines) {
		lines = append(lines, line{{x, room, style, part}})
	}
	return lines
}

// labeled returns a text from column x on, after a label.
func labeled(label span, x, w int, text string) []line {
	lines := prose(x, w, theme.Ink, text)
	lines[0] = append(line{label}, lines[0]...)
	return lines
}
