package inspector

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/states"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

const (
	signWidth = 2  // with the space after it
	movesMin  = 28 // the width that the moves need to be next to their state
	alignMin  = 46 // and to have two columns
)

// stateLine is the text of a stateRow.
type stateLine struct{ name, from, took string }

// stateColumns says where the parts of a stateLine end, and where its moves begin.
type stateColumns struct {
	name, from, took int
	main, others     int  // others is 0 if they follow the main move directly
	isStacked        bool // the moves are below their state
}

// stateTable writes when a machine entered each state, how long it stayed, and the moves that the state allows:
//
//	states (ms)  from  took  allowed moves
//	✓ created    0.15  3.73  ▶ stored     or failed
//	● stored     3.88  3.62  ▷ committed  or truncated, replaced
//	○ committed              ▷ applying   or replaced
func (p *pageWriter) stateTable(t stateTable, zero sm.Time, unit human.Unit) {
	lines := t.lines(zero, unit)
	head := stateLine{"states (" + unit.Name + ")", "from", "took"}
	at := columnsOf(head, lines, p.w)

	p.gap()
	p.c.Text(0, p.y, theme.Strong, head.name)
	p.stateTimes(at, theme.Soft, head)
	if !p.isSummary {
		if at.isStacked {
			p.line()
		}
		p.c.Text(at.main, p.y, theme.Soft, "allowed moves")
	}
	p.line()

	for i, r := range t.rows {
		sign, signStyle, style := r.look()
		p.c.Rune(0, p.y, signStyle, sign)
		p.stateTimes(at, theme.Ink, lines[i])
		p.wrap(signWidth, at.name, style, lines[i].name)
		p.allowedMoves(at, r, lines)
		p.line()
	}
}

func (t stateTable) lines(zero sm.Time, unit human.Unit) []stateLine {
	lines := make([]stateLine, len(t.rows))
	for i, r := range t.rows {
		lines[i].name = grid.Clean(states.Name(t.kind, sm.State(i)))
		if !r.isVisited {
			continue
		}
		lines[i].from = unit.Text(r.visit.From - zero)
		if isEnd := r.visit.Last && r.visit.Rests; !isEnd {
			lines[i].took = unit.Text(r.visit.To - r.visit.From)
		}
	}
	return lines
}

func columnsOf(head stateLine, lines []stateLine, w int) (at stateColumns) {
	names := 0
	times := len(head.from)
	for _, l := range lines {
		names = max(names, grid.Width(l.name))
		times = max(times, len(l.from), len(l.took))
	}
	times += fieldGap

	at.name = min(max(signWidth+names, grid.Width(head.name)), w-2*times)
	at.from = at.name + times
	at.took = at.from + times
	at.main = at.took + fieldGap

	// The columns do not depend on the moves that were made, so they stay while you step.
	mainWidth := signWidth + names + 1
	switch room := w - at.main; {
	case room < max(movesMin, mainWidth+signWidth):
		at.isStacked = true
		at.main = 2 * signWidth
	case room >= max(alignMin, 2*mainWidth+signWidth):
		at.others = at.main + mainWidth
	}
	return at
}

func (p *pageWriter) stateTimes(at stateColumns, style grid.Style, l stateLine) {
	p.c.Right(at.from, p.y, style, l.from)
	p.c.Right(at.took, p.y, style, l.took)
}

// look returns the sign before a state, its style, and that of the name.
func (r stateRow) look() (sign rune, ofSign, ofName grid.Style) {
	switch {
	case r.visit.Failed:
		return theme.Failed, theme.Bad, theme.Strong
	case r.visit.Last:
		return theme.Now, theme.Strong, theme.Strong
	case r.isVisited:
		return theme.Done, theme.Good, theme.Ink
	case r.isAhead:
		return theme.NotYet, theme.Soft, theme.Soft
	}
	return ' ', theme.Soft, theme.Soft
}

// allowedMoves writes the moves out of a state, the main one first. It does not end the last line.
func (p *pageWriter) allowedMoves(at stateColumns, r stateRow, lines []stateLine) {
	if len(r.allowed) == 0 || p.isSummary {
		return
	}
	if at.isStacked {
		p.line()
	}
	style := theme.Soft
	if r.visit.Last {
		style = theme.Ink
	}

	x := at.main
	word := "to"
	switch {
	case r.isTaken:
		x = p.wrap(p.c.Rune(x, p.y, theme.Good, theme.Head)+1, p.w, theme.Ink, lines[r.main].name) + 1
	case r.hasMain:
		x = p.wrap(p.c.Rune(x, p.y, style, theme.Untaken)+1, p.w, style, lines[r.main].name) + 1
	}
	if r.hasMain {
		word = "or"
	}

	var others []string
	for _, next := range r.allowed {
		if !r.hasMain || next != r.main {
			others = append(others, lines[next].name)
		}
	}
	if len(others) == 0 {
		return
	}

	x = max(x, at.others)
	indent := max(at.main+signWidth, at.others+len(word)+1)
	for text := range strings.FieldsSeq(word + " " + strings.Join(others, ", ")) {
		if x > indent && x+grid.Width(text) > p.w {
			p.line()
			x = indent
		}
		x = p.wrap(x, p.w, style, text) + 1
	}
}

// wrap writes a text between two columns, and returns where it ends. It does not end the last line.
func (p *pageWriter) wrap(from, to int, style grid.Style, text string) (end int) {
	if to <= from || grid.Fits(text, to-from) {
		return p.c.Text(from, p.y, style, text)
	}
	for i, line := range grid.Wrap(text, to-from, 0) {
		if i > 0 {
			p.line()
		}
		end = p.c.Text(from, p.y, style, line)
	}
	return end
}
