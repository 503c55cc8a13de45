package files

import (
	"slices"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// tableColumn is a column of a table.
type tableColumn struct {
	name    string
	cells   []string // untrusted; a column with only empty cells is left out
	short   []string // replace cells at the step shorten
	style   grid.Style
	numbers bool // it is aligned to the right

	// A table that is too wide gives way in steps, from 1 on. 0: never.
	shorten, drop int
}

const (
	gap      = 2  // between columns
	cellMax  = 48 // is the width from which a cell is always cut
	stepsMax = 12
)

// table returns the head and the rows of a table for a screen of w columns.
func table(w int, all ...tableColumn) (head screenLine, rows []screenLine) {
	rows = make([]screenLine, len(all[0].cells))
	all = slices.DeleteFunc(all, func(c tableColumn) bool { return len(c.cells) == 0 || slices.Max(c.cells) == "" })
	for step := 1; step <= stepsMax && tableWidth(all) > w-margin-1; step++ {
		all = slices.DeleteFunc(all, func(c tableColumn) bool { return c.drop == step })
		for i, c := range all {
			if c.shorten == step {
				all[i].cells = c.short
			}
		}
	}
	x := margin
	for _, c := range all {
		width := c.width()
		cell := func(style grid.Style, text string) textSpan {
			if text = grid.CleanFor(text, cellMax); c.numbers {
				return spanBefore(x+width, style, text)
			}
			return textSpan{x, width, style, text}
		}
		head = append(head, cell(theme.Soft, c.name))
		for i, text := range c.cells {
			rows[i] = append(rows[i], cell(c.style, text))
		}
		x += width + gap
	}
	return head, rows
}

func (c tableColumn) width() int {
	w := grid.Width(c.name)
	for _, text := range c.cells {
		w = max(w, grid.Width(grid.CleanFor(text, cellMax)))
	}
	return min(w, cellMax)
}

func tableWidth(all []tableColumn) int {
	w := -gap
	for _, c := range all {
		w += c.width() + gap
	}
	return w
}

// cellPerRow returns a cell for each row.
func cellPerRow[T any](rows []T, cell func(T) string) []string {
	all := make([]string, len(rows))
	for i, row := range rows {
		all[i] = cell(row)
	}
	return all
}
