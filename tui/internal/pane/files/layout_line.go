package files

import (
	"strings"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// textSpan is a clean text at a column.
type textSpan struct {
	x, w  int // it is cut to w columns
	style grid.Style
	text  string
}

// screenLine is a row of the screen. Its spans are in order from left to right.
type screenLine []textSpan

// margin is the first column of text. The cursor is to the left of it.
const margin = 1

// spanAt returns a span that has all the room it needs.
func spanAt(x int, style grid.Style, text string) textSpan {
	return textSpan{x, grid.Width(text), style, text}
}

// spanBefore returns a span that ends before a column.
func spanBefore(end int, style grid.Style, text string) textSpan {
	return spanAt(end-grid.Width(text), style, text)
}

func (l screenLine) draw(c grid.Canvas, y int) {
	w, _ := c.Size()
	for _, s := range l {
		c.Cut(s.x, y, min(s.w, w-s.x), s.style, s.text)
	}
}

// plain returns lines as text, without the margin.
func plain(lines ...screenLine) string {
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
func prose(x, w int, style grid.Style, text string) (lines []screenLine) {
	room := min(w-1-x, pane.ProseWidth+20)
	for _, part := range grid.Wrap(grid.CleanFor(text, room*proseLines), room, proseLines) {
		lines = append(lines, screenLine{{x, room, style, part}})
	}
	return lines
}

// labeled returns a text from column x on, after a label.
func labeled(label textSpan, x, w int, text string) []screenLine {
	lines := prose(x, w, theme.Ink, text)
	lines[0] = append(screenLine{label}, lines[0]...)
	return lines
}
