package human

import (
	"bufio"
	"io"
	"strings"
	"unicode/utf8"
)

// Table prints aligned columns, two spaces apart, without trailing spaces. It leaves out empty columns.
type Table struct {
	Margin string // before each row
	Right  []bool // which columns are right-aligned
	Sparse bool   // a column is also empty if it has only a header

	rows    []tableRow
	lines   int
	columns []tableColumn
}

type tableRow struct {
	cells []string
	plain string // a line without columns, if there are no cells
}

type tableColumn struct {
	width  int
	filled bool // below the header
}

// Add adds a row.
func (t *Table) Add(cells ...string) {
	t.Measure(cells...)
	t.rows = append(t.rows, tableRow{cells: cells})
}

// AddLine adds a line that runs across the columns, and does not widen them.
func (t *Table) AddLine(s string) {
	t.Measure()
	t.rows = append(t.rows, tableRow{plain: s})
}

// Measure makes room for a row, but does not keep it. It is for tables that do not fit into memory: see Line.
func (t *Table) Measure(cells ...string) {
	for i, cell := range cells {
		if i == len(t.columns) {
			t.columns = append(t.columns, tableColumn{})
		}
		c := &t.columns[i]
		c.width, c.filled = max(c.width, utf8.RuneCountInString(cell)), c.filled || cell != "" && t.lines > 0
	}
	t.lines++
}

// Line returns a measured row as it is printed, with its line break. A cell that has grown since then sticks out.
func (t *Table) Line(cells ...string) string { return t.line(tableRow{cells: cells}) }

func (t *Table) line(r tableRow) string {
	var b strings.Builder
	b.WriteString(t.Margin + r.plain)
	for i, cell := range r.cells {
		c := t.columns[i]
		if c.width == 0 || t.Sparse && !c.filled {
			continue
		}
		if i > 0 {
			b.WriteString("  ")
		}
		pad := strings.Repeat(" ", max(0, c.width-utf8.RuneCountInString(cell)))
		if i < len(t.Right) && t.Right[i] {
			b.WriteString(pad + cell)
		} else {
			b.WriteString(cell + pad)
		}
	}
	return strings.TrimRight(b.String(), " ") + "\n"
}

// Print writes the table. It returns w's error.
func (t *Table) Print(w io.Writer) error {
	out := bufio.NewWriter(w)
	for _, r := range t.rows {
		out.WriteString(t.line(r))
	}
	return out.Flush()
}

// String returns what Print writes.
func (t *Table) String() string {
	var b strings.Builder
	t.Print(&b) // a Builder never fails
	return b.String()
}

// Columns returns rows as a table, each after margin.
func Columns(margin string, rows [][]string) string {
	t := Table{Margin: margin}
	for _, cells := range rows {
		t.Add(cells...)
	}
	return t.String()
}
