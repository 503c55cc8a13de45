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
	rows   []row
}

type row struct {
	cells []string
	plain string // a line without columns, if there are no cells
}

// Add adds a row.
func (t *Table) Add(cells ...string) { t.rows = append(t.rows, row{cells: cells}) }

// AddLine adds a line that runs across the columns, and does not widen them.
func (t *Table) AddLine(s string) { t.rows = append(t.rows, row{plain: s}) }

// columns returns the width of each column, and which are not empty.
func (t *Table) columns() (widths []int, used []bool) {
	for n, row := range t.rows {
		for i, cell := range row.cells {
			if i == len(widths) {
				widths, used = append(widths, 0), append(used, false)
			}
			widths[i] = max(widths[i], utf8.RuneCountInString(cell))
			used[i] = used[i] || cell != "" && !(t.Sparse && n == 0)
		}
	}
	return widths, used
}

// Print writes the table. It returns w's error.
func (t *Table) Print(w io.Writer) error {
	out := bufio.NewWriter(w)
	widths, used := t.columns()
	for _, row := range t.rows {
		var b strings.Builder
		b.WriteString(t.Margin + row.plain)
		for i, cell := range row.cells {
			if !used[i] {
				continue
			}
			if i > 0 {
				b.WriteString("  ")
			}
			pad := strings.Repeat(" ", widths[i]-utf8.RuneCountInString(cell))
			if i < len(t.Right) && t.Right[i] {
				b.WriteString(pad + cell)
			} else {
				b.WriteString(cell + pad)
			}
		}
		out.WriteString(strings.TrimRight(b.String(), " "))
		out.WriteByte('\n')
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
