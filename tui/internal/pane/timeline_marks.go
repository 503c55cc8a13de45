package pane

import (
	"raftscope/internal/debugger"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
)

// TimelineMarks are the rows of an outcome, as the timeline shows them. They never change.
type TimelineMarks struct {
	All   []TimelineMark // the most important ones first
	Until sm.Time        // the run can have grown since
}

// TimelineMark is one of those rows.
type TimelineMark struct {
	From, To sm.Time
	Sign     rune
	Rest     rune // for its other columns, or 0
	Style    grid.Style
	Place    debugger.SummaryPlace
	Node     string // that it is about, if it is about one

	IsRoutine bool // a write that went well: only the list of the outcome makes sense of its mark
}

// asides are the columns that a mark tries, from its own. A truncation ends the outage before it, and a fault begins one, so these
// often meet in a column.
var asides = [...]int{0, -1, 1, -2, 2}

// spread returns the mark of each column, or nil. Every row gets a column before any gets a second one for its duration.
// No row's sign goes into the taken column.
func (m *TimelineMarks) spread(within TimeRange, withRoutine bool, width, taken int, columnOf func(sm.Time) int) []*TimelineMark {
	var shown []*TimelineMark
	for i := range m.All {
		x := &m.All[i]
		isInRange := !within.IsSet() || x.From <= within.To && x.To >= within.From
		if isInRange && (withRoutine || !x.IsRoutine) {
			shown = append(shown, x)
		}
	}

	columns := make([]*TimelineMark, width)
	for _, x := range shown {
		own := columnOf(x.From)
		for _, aside := range asides {
			at := own + aside
			if at < 0 || at >= width || at == taken {
				continue
			}
			if columns[at] == nil {
				columns[at] = x
			}
			if columns[at].Sign == x.Sign { // one that is alike stands for both
				break
			}
		}
	}

	for _, x := range shown {
		if x.Rest == 0 {
			continue
		}

		rest := *x
		rest.Sign = x.Rest
		for at, last := columnOf(x.From), columnOf(x.To); at <= last; at++ {
			if columns[at] == nil {
				columns[at] = &rest
			}
		}
	}
	return columns
}
