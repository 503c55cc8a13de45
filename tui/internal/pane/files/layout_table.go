package files

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/stores/evidence"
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

// serverColumns says where the servers are in a table whose rows are entries.
type serverColumns struct {
	x, w     int  // where the first cell begins, and the width of each
	from, to int  // the servers with a column; to is the one after the last
	letters  bool // there is no room for names
	head     screenLine
}

// inSnapshot is the text of a cell whose entries are only in a snapshot, and its short form.
const inSnapshot, inSnapshotShort = "snapshot", "snap"

// columns arranges the servers after indexes of a width. A cell needs least columns, and wanted ones for all its
// words. The text after the cells should get after columns.
func (p *View) columns(title string, indexW, least, wanted, after int) serverColumns {
	const around = 2 // a blank before the text, and one between cells
	all := names(p.cluster.Servers)
	c := serverColumns{x: margin + indexW + gap}
	room := p.w - 1 - c.x
	fits := func(heads []string, cell int) bool {
		c.w = max(tableColumn{cells: heads}.width(), cell) + around
		return c.w*len(all) <= room-after
	}
	switch short := shortNames(all); {
	case fits(all, wanted+1), fits(all, least):
	case fits(short, wanted+1), fits(short, least), c.w == least+around:
		all = short
	default:
		c.letters, c.w = true, least+around
	}
	shown := max(1, min(len(all), room/c.w))
	p.sideways = min(p.sideways, len(all)-shown)
	c.from, c.to = p.sideways, p.sideways+shown
	c.head = c.index(title)
	if p.page().wide = shown < len(all); p.page().wide {
		c.head = screenLine{spanAt(margin, theme.Soft, strconv.Itoa(len(all)-shown)+" more")}
	}
	for i := c.from; i < c.to; i++ {
		name := all[i]
		if c.letters {
			name = letterOf(i)
		}
		c.head = append(c.head, spanAt(c.at(i)+1, theme.Strong, name))
	}
	return c
}

// at returns where the cell of a server begins.
func (c serverColumns) at(server int) int { return c.x + (server-c.from)*c.w }

// after returns where the text after the cells begins.
func (c serverColumns) after() int { return c.at(c.to) + 1 }

// index returns the beginning of a row.
func (c serverColumns) index(text string) screenLine {
	return screenLine{spanBefore(c.x-gap, theme.Soft, text)}
}

// cell appends what a server has in a range. texts are the ways to say that, the longest one first.
func (c serverColumns) cell(l screenLine, r *evidence.Range, server int, term uint64, texts ...string) screenLine {
	v := r.Versions[r.Cells[server].Version]
	style, sign := theme.Term(term), ""
	switch {
	case term == 0:
		style = theme.Same
	case v.Standing == evidence.Committed:
		style = theme.Box(term)
	}
	if conflicts(r, v) {
		sign = string(theme.Conflict)
	}
	text, room := "", c.w-2-len(sign)
	for _, text = range texts {
		if grid.Fits(text, room) {
			break
		}
	}
	x, used := c.at(server), min(room, grid.Width(text))
	return append(l, textSpan{x, 1 + used, style, " " + text}, spanAt(x+1+used, theme.Bad, sign),
		spanAt(x+1+used+len(sign), style, strings.Repeat(" ", room-used)))
}

// conflicts reports whether a version gets the sign of a conflict. If only one is committed, that one does not.
func conflicts(r *evidence.Range, v evidence.RangeVersion) bool {
	committed := 0
	for _, other := range r.Versions {
		if other.Standing == evidence.Committed {
			committed++
		}
	}
	return r.Conflict() && !v.Unmatched && (v.Standing != evidence.Committed || committed > 1)
}
