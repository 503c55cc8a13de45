package replay

import (
	"bufio"
	"io"
	"maps"
	"slices"

	"raftscope/internal/base/human"
)

// CallRow is an attempt in the table of outcomes.
type CallRow struct {
	Cells  []string
	Legend string // explains its fate; may be empty
	Rank   int    // of that fate, the best first
}

const (
	nodeColumn = 1
	fateColumn = 5
)

var columns = []string{"call", nodeColumn: "node", "command", "client was told", "entry", fateColumn: "its fate", "retry of", "by client"}

// PrintCalls prints the table of outcomes, a remark unless that is empty, and the legend. It calls each twice, so that the rows
// need not fit into memory. It returns the error of each or w.
func PrintCalls(w io.Writer, remark string, each func(add func(CallRow)) error) error {
	return printTable(w, columns, remark, each)
}

// PrintNarrowCalls is PrintCalls with only the columns from the node to the fate. The others have names to type.
func PrintNarrowCalls(w io.Writer, remark string, each func(add func(CallRow)) error) error {
	narrow := func(cells []string) []string { return cells[nodeColumn:min(len(cells), fateColumn+1)] }
	return printTable(w, narrow(columns), remark, func(add func(CallRow)) error {
		return each(func(r CallRow) {
			r.Cells = narrow(r.Cells)
			add(r)
		})
	})
}

func printTable(w io.Writer, header []string, remark string, each func(add func(CallRow)) error) error {
	tab, legend, empty := human.Table{Sparse: true}, map[int]string{}, remark == ""
	tab.Measure(header...)
	err := each(func(r CallRow) {
		tab.Measure(r.Cells...)
		if empty = false; r.Legend != "" {
			legend[r.Rank] = r.Legend
		}
	})
	if err != nil {
		return err
	}
	out := bufio.NewWriter(w)
	if empty {
		out.WriteString("no client has made a call\n")
		return out.Flush()
	}
	out.WriteString(tab.Line(header...))
	if err := each(func(r CallRow) { out.WriteString(tab.Line(r.Cells...)) }); err != nil {
		return err
	}
	if remark != "" {
		out.WriteString(remark + "\n")
	}
	for _, rank := range slices.Sorted(maps.Keys(legend)) {
		out.WriteString(legend[rank] + "\n")
	}
	return out.Flush()
}
