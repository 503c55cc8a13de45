package periods

import (
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
)

// Text returns the table as plain text, with at most some lines of events between two periods. It is empty if it has no line.
func (t *Table) Text(between int) string { return t.TextIn(math.MaxInt, between) }

// TextIn is Text for a width. Events are wrapped, and remarks that have no room in their row come below it.
func (t *Table) TextIn(width, between int) string {
	lines := t.Lines(between)
	if len(lines) == 0 {
		return ""
	}

	columns := t.Columns()
	if !slices.ContainsFunc(lines, func(l TableLine) bool { return l.Period != nil }) {
		columns = columns[:1]
	}
	var grid human.Table
	var header []string
	for _, c := range columns {
		header = append(header, c.Header)
		grid.Right = append(grid.Right, !c.IsText)
	}

	grid.Measure(header...)
	rows := make([][]string, len(lines))
	for i, l := range lines {
		rows[i] = t.rowOf(l, columns)
		grid.Measure(rows[i]...)
	}

	label := func(when string) string { return strings.TrimSuffix(grid.Line(when), "\n") + "  " }
	margin := strings.Repeat(" ", utf8.RuneCountInString(label(header[0])))
	last := len(columns) - 1
	fits := func(row []string) bool { return utf8.RuneCountInString(grid.Line(row...))-1 <= width }
	hasHeading := fits(header)
	if !hasHeading {
		header = header[:last]
	}

	text := grid.Line(header...)
	for i, l := range lines {
		switch row := rows[i]; {
		case l.Period == nil:
			text += human.Hang(label(l.When()), l.Text(), width)
		case row[last] == "" || hasHeading && fits(row):
			text += grid.Line(row...)
		default:
			cells := t.CellsOf(l.Period)
			cells.Waits = narrate.Around("waited for ", cells.Waits, "")
			text += grid.Line(row[:last]...) + human.Indent(margin, cells.Remarks(), width)
		}
	}
	if len(t.Omitted) > 0 {
		text += human.Indent("", t.OmittedText(), width)
	}
	return text
}

// rowOf returns the cells of a line. A line of events only has its time.
func (t *Table) rowOf(l TableLine, columns []Column) (row []string) {
	if l.Period == nil {
		return []string{l.When()}
	}

	cells := t.CellsOf(l.Period)
	for _, c := range columns {
		row = append(row, c.Of(cells))
	}
	return row
}
