package explore

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// columnMin is the smallest width of a column of commands, with the gap after it.
const columnMin = 36

// drawScenario draws a scenario. If it does not fit, it leaves out the comments, and then uses
// columns. If that is not enough, it draws one part. It returns the number of parts.
func drawScenario(c grid.Canvas, scenario string, part int) (parts int) {
	w, h := c.Size()
	lines := slices.DeleteFunc(strings.Split(scenario, "\n"), func(line string) bool { return strings.Trim(line, "# \r") == "" })
	if len(lines) <= h {
		if rows := wrapLines(lines, w); len(rows) <= h {
			drawColumns(c, rows, 1)
			return 1
		}
	}
	lines = slices.DeleteFunc(lines, isComment)
	if len(lines) > 0 && strings.HasPrefix(lines[0], "cluster ") { // too long for a column
		if rows := wrapLines(lines[:1], w); len(rows)+1 < h {
			drawColumns(c, rows, 1)
			h -= len(rows)
			c, lines = c.Rows(len(rows), h), lines[1:]
		}
	}
	if h < 1 {
		return 0
	}
	columns := max(1, min((len(lines)+h-1)/h, (w+2)/columnMin))
	rows := wrapLines(lines, (w+2)/columns-2)
	if len(rows) <= columns*h {
		drawColumns(c, rows, columns)
		return 1
	}
	room := max(1, columns*h-1)
	parts = (len(rows) + room - 1) / room
	part %= parts
	c.Text((columns-1)*((w+2)/columns), h-1, theme.Soft, fmt.Sprintf("part %d of %d", part+1, parts))
	drawColumns(c, rows[part*room:min(len(rows), (part+1)*room)], columns)
	return parts
}

func isComment(line string) bool { return strings.HasPrefix(line, "#") }

// scenarioRow is a line of a scenario, or a part of a long one.
type scenarioRow struct {
	text  string
	style grid.Style
}

// wrapLines breaks untrusted lines into rows of w columns.
func wrapLines(lines []string, w int) (rows []scenarioRow) {
	const rowsMax = 6 // for one line
	for _, line := range lines {
		style, indent := theme.Ink, ""
		if isComment(line) {
			style = theme.Soft
		}
		for _, text := range grid.Wrap(grid.CleanFor(line, rowsMax*w), w-2, rowsMax) {
			rows, indent = append(rows, scenarioRow{indent + text, style}), "  "
		}
	}
	return rows
}

// drawColumns fills one column after the other.
func drawColumns(c grid.Canvas, rows []scenarioRow, columns int) {
	w, h := c.Size()
	width := (w + 2) / columns
	for i, r := range rows {
		c.Cut(i/h*width, i%h, width-2, r.style, r.text)
	}
}
