package rundiff

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
)

const (
	widthMin = 40
	indent   = "  " // before the rows of a list
	between  = "  " // between columns
)

// sideBySideTable has a column for what a row is about, and one for each run.
type sideBySideTable struct {
	rows      []sideBySideRow
	shortened bool // it leaves out differences
}

type sideBySideRow struct {
	cells  []string // nil for a line across all columns
	margin string   // before such a line
	line   string
	rule   bool // underlines the columns of the runs
}

func (t *sideBySideTable) add(about string, cell func(s int) string) {
	t.rows = append(t.rows, sideBySideRow{cells: []string{about, cell(0), cell(1)}})
}

func (t *sideBySideTable) say(line string) { t.rows = append(t.rows, sideBySideRow{line: line}) }
func (t *sideBySideTable) note(line string) {
	t.rows = append(t.rows, sideBySideRow{margin: indent, line: line})
}
func (t *sideBySideTable) rule() { t.rows = append(t.rows, sideBySideRow{rule: true}) }

// widths returns the width of the first column, and that of each of the others.
func (t *sideBySideTable) widths(width int) (first, other int) {
	for _, r := range t.rows {
		if r.cells == nil {
			continue
		}
		first = max(first, utf8.RuneCountInString(r.cells[0]))
		for line := range strings.SplitSeq(r.cells[1]+"\n"+r.cells[2], "\n") {
			other = max(other, utf8.RuneCountInString(line))
		}
	}
	width -= 2 * len(between)
	first = min(first, max(width/4, width-2*other))
	return first, min(other, (width-first)/2)
}

// text clips the first column, and wraps everything else.
func (t *sideBySideTable) text(width int) string {
	first, other := t.widths(width)
	var b strings.Builder
	put := func(about, left, right string) {
		line := fmt.Sprintf("%-*s%s%-*s%s%s", first, about, between, other, left, between, right)
		b.WriteString(strings.TrimRight(line, " ") + "\n")
	}
	for _, r := range t.rows {
		switch {
		case r.rule:
			put("", strings.Repeat("─", other), strings.Repeat("─", other))
		case r.cells == nil:
			b.WriteString(human.Indent(r.margin, r.line, width))
		default:
			about, left, right := r.cells[:1], human.Wrap(r.cells[1], other), human.Wrap(r.cells[2], other)
			if utf8.RuneCountInString(about[0]) > first {
				about = []string{human.Clip(about[0], first-1)}
			}
			for i := range max(len(left), len(right)) {
				put(nth(about, i), nth(left, i), nth(right, i))
			}
		}
	}
	return b.String()
}

func nth(lines []string, i int) string {
	if i < len(lines) {
		return lines[i]
	}
	return ""
}
