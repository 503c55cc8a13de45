package inspect

import (
	"fmt"
	"iter"
	"slices"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
)

// NodeTable has a column for each node. Its first row names them.
type NodeTable []NodeTableRow

// NodeTableRow is a field on all nodes.
type NodeTableRow struct {
	Name    string
	Cells   []string
	Differs bool
}

const (
	differsMark = "!"
	printWidth  = 100
	gutter      = 2 // columns before each name and cell
)

func (t NodeTable) String() string {
	var lines []string
	for line := range t.Lines(printWidth) {
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

// Lines yields clean lines for a width, and whether their row differs. A cut could hide the difference, so a long name gets a line
// of its own, and long values go below each other. Such lines can exceed the width.
func (t NodeTable) Lines(width int) iter.Seq2[string, bool] {
	nodes, nameW, cellW := t[0].Cells, 0, t[0].cellWidth()
	for _, r := range t {
		if w := r.cellWidth(); gutter+len(t[1].Name)+len(nodes)*(gutter+w) <= width {
			cellW = max(cellW, w)
		}
	}
	for _, r := range t {
		if w := gutter + utf8.RuneCountInString(r.Name); w+len(nodes)*(gutter+cellW) <= width {
			nameW = max(nameW, w)
		}
	}
	return func(yield func(string, bool) bool) {
		for _, r := range t {
			for _, line := range r.lines(nodes, nameW, cellW) {
				if !yield(human.Clean(strings.TrimRight(line, " ")), r.Differs) {
					return
				}
			}
		}
	}
}

func (r NodeTableRow) cellWidth() (w int) {
	for _, cell := range r.Cells {
		w = max(w, utf8.RuneCountInString(cell))
	}
	return w
}

func (r NodeTableRow) lines(nodes []string, nameW, cellW int) (lines []string) {
	name := "  " + r.Name
	if r.Differs {
		name = differsMark + " " + r.Name
	}
	if r.cellWidth() > cellW {
		if len(slices.Compact(slices.Clone(r.Cells))) == 1 {
			return []string{name, "    all " + r.Cells[0]}
		}
		lines = append(lines, name)
		for i, cell := range r.Cells {
			lines = append(lines, "    "+nodes[i]+"  "+cell)
		}
		return lines
	}
	if utf8.RuneCountInString(name) > nameW {
		lines, name = append(lines, name), ""
	}
	line := fmt.Sprintf("%-*s", nameW, name)
	for _, cell := range r.Cells {
		line += fmt.Sprintf("  %-*s", cellW, cell)
	}
	return append(lines, line)
}
