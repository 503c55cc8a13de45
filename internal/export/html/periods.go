package html

import (
	"slices"

	"raftscope/internal/explain/periods"
)

// periodTable is the table of periods, as "raftscope slow" prints it.
type periodTable struct {
	Header []cell // empty if there are only events
	Rows   []periodRow
	Notes  []string
}

// periodRow is a period, or the events of a moment.
type periodRow struct {
	When   string
	Cells  []cell // of a period
	Events string
	Class  string // slow, failing or empty
}

type cell struct {
	Text   string
	IsText bool // else it is a figure
}

// periodTableOf returns nil if a run has neither a period nor an event.
func periodTableOf(n *run) *periodTable {
	lines := n.table.Lines(n.between)
	if len(lines) == 0 {
		return nil
	}

	t := new(periodTable)
	columns := n.table.Columns()
	if slices.ContainsFunc(lines, func(l periods.Line) bool { return l.Period != nil }) {
		for _, c := range columns {
			t.Header = append(t.Header, cell{c.Header, c.IsText})
		}
	}

	for _, l := range lines {
		if l.Period == nil {
			t.Rows = append(t.Rows, periodRow{When: l.When(), Events: clean(l.Text())})
			continue
		}
		cells := n.table.CellsOf(l.Period)
		row := periodRow{When: cells.When, Class: classOf(l.Period)}
		for _, c := range columns[1:] {
			row.Cells = append(row.Cells, cell{clean(c.Of(cells)), c.IsText})
		}
		t.Rows = append(t.Rows, row)
	}

	t.Notes = cleanAll(n.table.Notes())
	return t
}

// EventColumns returns how many columns the text of a row of events spans.
func (t *periodTable) EventColumns() int { return max(1, len(t.Header)-1) }

func classOf(p *periods.Period) string {
	switch {
	case p.Failed > 0:
		return "failing"
	case p.Slow:
		return "slow"
	}
	return ""
}
