package overview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"raftscope/internal/base/human"
)

// Line is a line of the table.
type Line struct {
	Text     string
	NoLeader bool // it is a row in which nobody leads
}

// shortLines is about how many lines a short table has.
const shortLines = 18

// TableText returns the table for a report. Unless all is set, it is short.
func (p *Page) TableText(width int, all bool) string {
	t := tableLayout{Page: p, width: width}
	var lines []Line
	switch {
	case p.printed != nil:
		lines = p.printed
	case all:
		lines = t.layOut(p.stretches(instant))
	default:
		lines = t.layOut(p.heaviest(shortLines))
	}

	var b strings.Builder
	for _, line := range lines {
		b.WriteString(line.Text + "\n")
	}
	return b.String()
}

// Table returns as much of the table as fits on a screen, but at least the short one. The first line is its header.
func (p *Page) Table(width, height int) []Line {
	if p.printed != nil {
		return p.printed
	}

	t := tableLayout{Page: p, width: width, mayDropMargin: true}
	lines := t.layOut(p.stretches(instant))
	for room := max(height, shortLines); len(lines) > height && room >= shortLines; room-- {
		lines = t.layOut(p.heaviest(room))
	}
	return lines
}

// tableLayout lays out the chronology of a page.
type tableLayout struct {
	*Page
	width         int
	mayDropMargin bool // if the rows are too wide
}

func (t tableLayout) layOut(stretches []condensedRow) []Line {
	header, rows := t.columns(stretches)
	edge := t.rightEdge(stretches)
	hidden := t.Omitted + len(t.Changes)

	lines := t.rowLines(header, false)
	for i, st := range stretches {
		if st.afterGap {
			lines = append(lines, Line{Text: t.margin() + "  …"})
		}
		for _, group := range joined(st.changes) {
			lines = append(lines, t.changeLines(group, edge)...)
		}
		if st.row != nil {
			lines = append(lines, t.rowLines(rows[i], st.row.Leadership == NoLeader)...)
		}
		hidden -= len(st.changes)
	}

	end := t.timeText(t.Rows[len(t.Rows)-1].To) + "  the last line about raft"
	if hidden > 0 {
		end += ". " + human.Count(hidden, "change") + human.Pick(hidden, " is", " are") + " not shown"
	}
	return append(lines, Line{Text: end})
}

// rowLines breaks a row between its cells if it is too wide. The rest goes below, to the right edge.
func (t tableLayout) rowLines(row string, noLeader bool) (lines []Line) {
	const gap = "  "
	for rest := row; rest != ""; {
		text := rest
		for utf8.RuneCountInString(text) > t.width && strings.Contains(strings.TrimSpace(text), gap) {
			text = strings.TrimRight(text[:strings.LastIndex(text, gap)], " ")
		}

		rest = strings.TrimSpace(rest[len(text):])
		if lines != nil {
			text = fmt.Sprintf("%*s", t.width, text)
		}
		lines = append(lines, Line{Text: text, NoLeader: noLeader})
	}
	return lines
}

// columns returns the header, and the row of each stretch.
func (t tableLayout) columns(stretches []condensedRow) (header string, rows []string) {
	align := func(title, margin string) []string {
		grid := human.Table{Right: []bool{false, true}}
		cells := [][]string{slices.Concat([]string{title, "for"}, t.Servers)}
		for _, st := range stretches {
			cells = append(cells, append([]string{margin}, cellsOf(st.row)...))
		}
		for _, row := range cells {
			grid.Measure(row...)
		}

		var lines []string
		for _, row := range cells {
			lines = append(lines, strings.TrimSuffix(grid.Line(row...), "\n"))
		}
		return lines
	}

	lines := align("when ("+t.Zone+")", t.margin())
	isTooWide := func(line string) bool { return utf8.RuneCountInString(line) > t.width }
	if t.mayDropMargin && slices.ContainsFunc(lines, isTooWide) {
		lines = align("", "")
	}
	return lines[0], lines[1:]
}

var leadershipWords = map[Leadership]string{NoLeader: "no leader", UnknownLeader: "leader unknown"}

// cellsOf returns nothing for nil.
func cellsOf(r *Row) []string {
	if r == nil {
		return nil
	}

	cells := []string{""}
	if r.duration() >= time.Millisecond {
		cells[0] = human.Lasting(r.duration())
	}
	for _, state := range r.States {
		cells = append(cells, cmp.Or(state, "?"))
	}
	return append(cells, leadershipWords[r.Leadership])
}

// rightEdge returns the column at which the places of the changes end. On a wide screen, they stay near their texts.
func (t tableLayout) rightEdge(stretches []condensedRow) int {
	const usual = 100
	edge := usual
	for _, st := range stretches {
		for _, group := range joined(st.changes) {
			label, text, place := t.describe(group)
			edge = max(edge, utf8.RuneCountInString(label+text+"  "+place))
		}
	}
	return min(edge, t.width)
}

// describe returns the parts of the line for some changes that say the same.
func (t tableLayout) describe(group []Change) (label, text, place string) {
	first := group[0]
	label = t.timeText(first.At) + "  ◆ "
	place = fmt.Sprintf("%s:%d", first.File, first.Line)
	if len(group) == 1 {
		return label, first.Text, place
	}

	var names []string
	for _, c := range group {
		names = append(names, c.Server)
	}
	slices.Sort(names)
	return label, human.JoinAnd(names) + " " + first.Plural, place + " …"
}

func (t tableLayout) changeLines(group []Change, edge int) (lines []Line) {
	const textMin = 24
	label, text, place := t.describe(group)
	room := max(edge-utf8.RuneCountInString(label+"  "+place), textMin)

	parts := human.Wrap(text, room)
	lines = append(lines, Line{Text: fmt.Sprintf("%s%-*s  %s", label, room, parts[0], place)})
	for _, part := range parts[1:] {
		lines = append(lines, Line{Text: t.margin() + "    " + part})
	}
	return lines
}

// margin is as wide as a time.
func (t tableLayout) margin() string { return strings.Repeat(" ", len(t.timeText(t.Rows[0].From))) }

func (t tableLayout) timeText(at time.Time) string { return TimeText(at, t.Days) }

// TimeText returns a time in its own zone, as tables and sentences give it.
func TimeText(at time.Time, withDay bool) string {
	if withDay {
		return at.Format("Jan 2 15:04:05.000")
	}
	return at.Format("15:04:05.000")
}
