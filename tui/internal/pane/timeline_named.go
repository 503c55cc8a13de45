package pane

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/replay/window/overview"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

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
