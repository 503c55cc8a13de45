package tree

import (
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// barPainter draws a row's time along the axis. Each cell only shows what happened during that cell's time.
type barPainter struct {
	c    grid.Canvas // one row, from the first column of the axis on
	a    *timeAxis
	free int // the column after everything drawn so far
}

// newBar returns the bar of a row. It has the line for the moment on the screen, which everything else covers.
func newBar(c grid.Canvas, cols columnLayout, a *timeAxis, y int) barPainter {
	area := grid.Rect{X: cols.bar, Y: y, H: 1}
	if cols.barW > 0 {
		area.W = cols.barW + overhang
	}

	b := barPainter{c: c.Sub(area), a: a}
	if a.now >= 0 {
		b.c.Rune(a.now, 0, theme.Line, theme.Edge)
	}
	return b
}

// states draws a machine's states up to a time. Only the last one in a column is visible. A wait has the name of its state.
func (b *barPainter) states(m replay.MachineView, end sm.Time) {
	hasMarks := !catalog.IsDisk(m.Kind().Ordinary())
	first := b.a.column(m.Born())

	visible := func(from, to sm.Time) bool { return b.a.column(to) > b.a.column(from) }
	latency.BarSpans(m, end, visible, func(s latency.BarSpan) {
		x := max(b.free, b.a.column(s.From))
		b.piece(s.From, s.To, s.Class)
		if hasMarks && x > first {
			x++
		}
		if s.Class == latency.Waiting {
			b.name(x, b.free, m, s)
		}
	})
	if hasMarks {
		b.moves(m, first, end)
	}
}

// lettersMin is how many letters of a state must be left if its name is cut.
const lettersMin = 6

// name writes the state of a span between two columns, if there is room.
func (b *barPainter) name(x, end int, m replay.MachineView, s latency.BarSpan) {
	if end <= x {
		return
	}
	name := catalog.AttrHeld
	if !s.Held {
		name = stateName(m, s.State)
	}
	if room := end - x; grid.Fits(name, room) || room > lettersMin {
		b.c.Cut(x, 0, room, theme.Soft, name)
	}
}

// moves marks each column after the first in which a machine has moved. The last move has the sign for its end. If others share
// its column, their mark stands before that sign.
func (b *barPainter) moves(m replay.MachineView, first int, end sm.Time) {
	marked, isCrowded := first, false
	for move := range m.EachMove {
		if move.At > min(end, b.a.to) {
			break
		}

		x := b.a.column(move.At)
		isCrowded = x == marked
		marked = x
		switch {
		case x == first:
		case isCrowded:
			b.c.Rune(x, 0, theme.Soft, theme.Moves)
		default:
			b.c.Rune(x, 0, theme.Soft, theme.Move)
		}
	}

	endsThere := !m.Open() && b.a.has(end) && marked == b.a.column(end)
	if endsThere && isCrowded && marked-1 > first && b.c.HasOnly(marked-1, 0, 1, theme.Waiting, theme.Move) {
		b.c.Rune(marked-1, 0, theme.Soft, theme.Moves)
	}
}

// path draws the critical path of a write.
func (b *barPainter) path(v replay.View, all []latency.PathStretch) {
	for _, s := range all {
		x, end := b.free, s.From+s.Took
		b.piece(s.From, end, s.OwnClass())
		if b.free > x && s.Own && b.a.has(end) && s.EndsWithArrival(v) {
			arrivalSign.draw(b.c, b.free-1, 0)
		}
	}
}

// piece draws a part of the bar. Work is visible even if it is very short.
func (b *barPainter) piece(from, to sm.Time, class latency.ResourceClass) {
	if to <= b.a.from || from >= b.a.to {
		return
	}
	x := max(b.free, b.a.column(from))
	end := b.a.column(to)
	if class != latency.Waiting && to > from {
		end = max(end, b.a.column(from)+1)
	}
	if end <= x {
		return
	}

	b.free = end
	if class == latency.Waiting {
		b.c.Fill(x, 0, end-x, theme.Line, theme.Waiting) // so that work stands out
	} else {
		pane.DrawBar(b.c, x, 0, end-x, class)
	}
	if isCutShort := class != latency.Waiting && to > b.a.to; isCutShort {
		b.c.Rune(b.a.column(to), 0, theme.Soft, grid.Ellipsis)
	}
}

// ahead draws the time from now until a machine continues.
func (b *barPainter) ahead(due sm.Time, class latency.ResourceClass) {
	if b.a.now < 0 {
		return
	}
	style := theme.Line
	if class != latency.Waiting {
		style = pane.BarStyles[class]
	}
	b.c.Fill(b.a.now+1, 0, b.a.column(due)-b.a.now, style, theme.NextBar)
}

// styledSign is a mark with its style. The zero value draws nothing.
type styledSign struct {
	mark  rune
	style grid.Style
}

// draw draws the sign, and returns the next column.
func (s styledSign) draw(c grid.Canvas, x, y int) int {
	if s.mark == 0 {
		return x
	}
	return c.Rune(x, y, s.style, s.mark)
}

// endSign returns the sign for how a machine has ended. There is none while it runs, and none for an entry that stays on the
// disk of a node that is down.
func endSign(m replay.MachineView, ending latency.BarEnding) styledSign {
	switch {
	case m.Open(), ending == latency.BarStored:
		return styledSign{}
	case ending == latency.BarInterrupted:
		return styledSign{theme.Unknown, theme.Soft}
	case ending == latency.BarCached:
		return styledSign{theme.Cached, theme.Spike}
	case ending == latency.BarRemoved, ending == latency.BarForgotten:
		return styledSign{theme.Removed, theme.Bad}
	case m.Kind().OrdinaryState(m.State()) == catalog.Rejected:
		return styledSign{theme.Refused, theme.Spike}
	case m.Failed() && !latency.IsDoneBeforeCrash(m), ending == latency.BarFailed:
		return styledSign{theme.Failed, theme.Bad}
	}
	return styledSign{theme.Done, theme.Good}
}
