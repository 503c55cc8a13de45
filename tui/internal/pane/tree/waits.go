package tree

import (
	"strings"

	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// The cursor moves over lines: the root, what it waited for, and then the other rows.

func (g *grower) lines() int { return len(g.rows) + len(g.waits) }

// waitAt returns the wait in a line, or nil.
func (g *grower) waitAt(line int) *latency.WaitRow {
	if line < 1 || line > len(g.waits) {
		return nil
	}
	return &g.waits[line-1]
}

// rowAt returns the row in a line. For a wait, it is the root.
func (g *grower) rowAt(line int) int { return max(0, line-len(g.waits)) }

// lineOf returns the line of a row.
func (g *grower) lineOf(row int) int {
	if row == 0 {
		return 0
	}
	return row + len(g.waits)
}

// machineAt returns what a line stands for. A wait stands for the operation that blocks the root, if there is one.
func (g *grower) machineAt(line int) *replay.Machine {
	if w := g.waitAt(line); w != nil && w.Operation() != nil {
		return w.Operation()
	}
	return g.rows[g.rowAt(line)].Machine
}

// findLine returns the line of a machine, or -1. Its own row comes before a wait for it.
func (g *grower) findLine(m *replay.Machine) int {
	if at := g.find(m); at >= 0 {
		return g.lineOf(at)
	}
	for i := range g.waits {
		if g.waits[i].Operation() == m {
			return 1 + i
		}
	}
	return -1
}

// drawWait draws a wait, except for its node. A long label is shortened, because the inspector has all of it.
func (t *Tree) drawWait(c grid.Canvas, s *pane.Scene, cols columns, a *axis, y int, w *latency.WaitRow) {
	fault, name := "", ""
	if w.Faulted() {
		fault = " " + string(theme.Fault)
	}
	from := cols.label + cols.indent
	room := cols.bar - 1 - grid.Width(fault) - from
	prefix, noun := latency.WaitsFor, s.Shown(w.Noun())
	fits := func() bool { return grid.Fits(noun, room-len(prefix)) }
	switch {
	case s.Names && w.Operation() != nil:
		noun = grid.Clean(w.Operation().Name())
	case !fits():
		noun = s.Shown(w.ShortNoun())
	default:
		name = s.Alias.In(w.Name())
	}
	if !fits() {
		prefix, noun = "wait: ", strings.TrimPrefix(noun, "the ")
	}
	from, room = c.Text(from, y, theme.Ink, prefix), room-len(prefix)
	c.Text(c.Cut(from, y, room, theme.Ink, keepReceiver(noun, room)), y, theme.Strong, fault)
	if cols.barW > 0 {
		if a.now >= 0 {
			c.Rune(cols.bar+a.now, y, theme.Line, theme.Edge)
		}
		b := bar{c: c.Sub(grid.Rect{X: cols.bar, Y: y, W: cols.barW + 1, H: 1}), a: a}
		for _, span := range w.Spans {
			b.c.Rune(a.column(span.From), 0, theme.Line, theme.Waiting) // even if it is shorter than a column
			b.piece(span.From, span.To, latency.Waiting, name)
		}
	}
	c.Right(cols.took, y, theme.Ink, a.unit.Text(w.Took))
}
