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

// bar draws a row's time along the axis. It draws no words, and each cell only shows what happened during that cell's time.
type bar struct {
	c    grid.Canvas // one row, from the first column of the axis on
	a    *axis
	free int // the column after everything drawn so far
}

// newBar returns the bar of a row. It has the line for the moment on the screen, which everything else covers.
func newBar(c grid.Canvas, cols columns, a *axis, y int) bar {
	b := bar{c: c.Sub(grid.Rect{X: cols.bar, Y: y, W: cols.barW, H: 1}), a: a}
	if a.now >= 0 {
		b.c.Rune(a.now, 0, theme.Line, theme.Edge)
	}
	return b
}

// states draws a machine's states up to a time. Only the last one in a column is visible.
func (b *bar) states(m replay.MachineView, end sm.Time) {
	visible := func(from, to sm.Time) bool { return b.a.column(to) > b.a.column(from) }
	latency.BarSpans(m, end, visible, func(s latency.BarSpan) { b.piece(s.From, s.To, s.Class) })
}

// path draws the critical path of a write.
func (b *bar) path(all []latency.Stretch) {
	for _, s := range all {
		b.piece(s.From, s.From+s.Took, ownClass(s))
	}
}

// ownClass returns how a stretch looks in the bar of a write. The work of others has its own rows.
func ownClass(s latency.Stretch) latency.Class {
	if !s.Own {
		return latency.Waiting
	}
	return s.Class()
}

// piece draws a part of the bar. Work is visible even if it is very short.
func (b *bar) piece(from, to sm.Time, class latency.Class) {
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
		return
	}
	pane.DrawBar(b.c, x, 0, end-x, class)
}

// ahead draws the time from now until a machine continues.
func (b *bar) ahead(due sm.Time, class latency.Class) {
	if b.a.now < 0 {
		return
	}
	style := theme.Line
	if class != latency.Waiting {
		style = pane.BarStyles[class]
	}
	b.c.Fill(b.a.now+1, 0, b.a.column(due)-b.a.now, style, theme.NextBar)
}

// sign is a mark with its style. The zero value draws nothing.
type sign struct {
	mark  rune
	style grid.Style
}

// draw draws the sign, and returns the next column.
func (s sign) draw(c grid.Canvas, x, y int) int {
	if s.mark == 0 {
		return x
	}
	return c.Rune(x, y, s.style, s.mark)
}

// endSign returns the sign for how a machine has ended. There is none while it runs, and none for an entry that stays on the
// disk of a node that is down.
func endSign(m replay.MachineView, ending latency.Ending) sign {
	switch {
	case m.Open(), ending == latency.BarStored:
		return sign{}
	case ending == latency.BarInterrupted:
		return sign{theme.Unknown, theme.Soft}
	case ending == latency.BarRemoved:
		return sign{theme.Removed, theme.Bad}
	case m.Kind().OrdinaryState(m.State()) == catalog.Rejected:
		return sign{theme.Refused, theme.Spike}
	case m.Failed():
		return sign{theme.Failed, theme.Bad}
	}
	return sign{theme.Done, theme.Good}
}
