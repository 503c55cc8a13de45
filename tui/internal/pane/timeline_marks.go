package pane

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/debugger"
	"raftscope/replay/window/overview"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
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

// namedMark is a mark on the line of another node. A bare sign would seem to be about that leader. Here n2 leads, n1 steps
// down, and then n2 crashes:
//
//	n2 ━━━━n1↓━━━━✗····
//
// A mark that has no room for its name is left out.
type namedMark struct {
	TimelineMark
	name     string
	column   int // of its moment
	from, to int // the columns that it has got; to is 0 if it has none
}

// isOnOthersLine reports whether a mark about a node is on the line of another one, or ends that line.
func isOnOthersLine(cells []overview.Cell, x int, node string) bool {
	before, here := cells[max(0, x-1)].Leader, cells[x].Leader
	return node != "" && before+here != "" && node != before && node != here
}

// leaderAt returns the node whose line has a column, or ends there.
func leaderAt(cells []overview.Cell, x int) string {
	return cmp.Or(cells[x].Leader, cells[max(0, x-1)].Leader)
}

// nameNextTo leaves out the words that a node's name shares with the leader's: next to consul-server-1, consul-server-2 is "…2".
func nameNextTo(leader, node string) string {
	shared := node[:strings.LastIndexAny(node, "-._:")+1]
	if shared == "" || shared == node || !strings.HasPrefix(leader, shared) {
		return node
	}
	return string(grid.Ellipsis) + node[len(shared):]
}

// namedFrom returns the first column that a leader's line needs, with the names of its marks.
func (p *TimelineBar) namedFrom(begin, end int) int {
	from := begin
	for _, m := range p.named {
		if begin <= m.column && m.column < end {
			from = min(from, m.column-grid.Width(m.name))
		}
	}
	return from
}

// namedSigns are in the order in which their marks get room.
var namedSigns = []rune{theme.Resigned, theme.Failed, theme.Removed}

// drawNamedMarks draws them on what is left of the line. A lesser sign only gives way to a mark that has no other room.
func (p *TimelineBar) drawNamedMarks(line grid.Canvas, cells []overview.Cell) {
	slices.SortStableFunc(p.named, func(a, b namedMark) int {
		return cmp.Compare(slices.Index(namedSigns, a.Sign), slices.Index(namedSigns, b.Sign))
	})
	for i := range p.named {
		if m := &p.named[i]; !m.draw(line, cells, theme.Led, theme.Waiting) {
			m.draw(line, cells, theme.Led, theme.Waiting, theme.Outage, theme.Slow, theme.Fault)
		}
	}
}

// draw draws a mark over some signs, and reports whether it has found room. It covers the column of its moment, if possible
// with its sign.
func (m *namedMark) draw(line grid.Canvas, cells []overview.Cell, over ...rune) bool {
	leader := leaderAt(cells, m.column)
	hasOtherLeader := func(c overview.Cell) bool { return c.Leader != "" && c.Leader != leader }

	w := grid.Width(m.name) + 1
	for from := max(0, m.column+1-w); from <= min(m.column, len(cells)-w); from++ {
		if line.HasOnly(from, 0, w, over...) && !slices.ContainsFunc(cells[from:from+w], hasOtherLeader) {
			line.Rune(line.Text(from, 0, m.Style, m.name), 0, m.Style, m.Sign)
			m.from, m.to = from, from+w
			return true
		}
	}
	return false
}

// markedColumn returns the column of the named mark that covers another one, or else that one.
func (p *TimelineBar) markedColumn(x int) int {
	for _, m := range p.named {
		if m.from <= x && x < m.to {
			return m.column
		}
	}
	return x
}
