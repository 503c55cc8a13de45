package inspector

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// diagram draws all states and moves of a kind, and the path that one machine has taken. Each state has a row. The moves
// out of it run down from its first letter, and turn right to their targets:
//
//	start                  0
//	├▷queued
//	├─┼▶executed        0.14
//	│ │ ╰▶proposed ●    0.15
//	├─│───┼▷done
//	╰─┴───┴▷failed
//
// A move to an earlier row would cross the names, so its state lists it in words.
type diagram struct {
	rows    []stateRow
	present int  // the row of the machine's state
	isExact bool // the rows show every move of the machine: it has entered no state twice
}

// stateRow is a state in a diagram. Sets of rows are bits.
type stateRow struct {
	name    string
	x       int    // the column of its name, and of the moves out of it
	next    uint32 // the rows that it may move to
	taken   uint32 // those that the machine has moved to from here
	visited bool
	at      sm.Time // when the machine last entered it
}

const (
	statesMax = 32 // of a diagram
	laneWidth = 2
	timeWidth = 8
)

// diagramOf returns the diagram of a machine. ok is false if it is wider than w columns, or if the machine has made a move
// that its kind does not list.
func diagramOf(m replay.MachineView, w int) (d diagram, ok bool) {
	states := m.Kind().States()
	if len(states) > statesMax {
		return d, false
	}
	rowOf := d.arrange(states)
	for _, r := range d.rows {
		if r.x+grid.Width(r.name)+timeWidth > w {
			return d, false
		}
	}

	d.present = -1
	d.isExact = true
	for move := range m.EachMove {
		if int(move.State) >= len(states) {
			return d, false
		}
		to := rowOf[move.State]
		if d.present >= 0 {
			if d.rows[d.present].next&(1<<to) == 0 {
				return d, false
			}
			d.rows[d.present].taken |= 1 << to
		}
		d.isExact = d.isExact && !d.rows[to].visited
		d.rows[to].visited = true
		d.rows[to].at = move.At
		d.present = to
	}
	return d, true
}

// arrange makes the rows, and returns the row of each state. States without a way out come last, so most moves lead down.
func (d *diagram) arrange(states []sm.StateSpec) (rowOf [statesMax]int) {
	d.rows = make([]stateRow, 0, len(states))
	x := 0
	for _, isEnd := range [...]bool{false, true} {
		for i, state := range states {
			if isEnd != (len(state.Next) == 0) {
				continue
			}
			rowOf[i] = len(d.rows)
			d.rows = append(d.rows, stateRow{name: strings.ToLower(grid.Clean(state.Name)), x: x})
			if !isEnd {
				x += laneWidth
			}
		}
	}

	for from, state := range states {
		for _, name := range state.Next {
			if to := slices.IndexFunc(states, func(s sm.StateSpec) bool { return s.Name == name }); to >= 0 {
				d.rows[rowOf[from]].next |= 1 << rowOf[to]
			}
		}
	}
	return rowOf
}

// drawDiagram draws a diagram. Times count from began.
func (p *page) drawDiagram(d *diagram, began sm.Time, unit human.Unit) {
	end := min(p.w, pairWidth)
	for i, r := range d.rows {
		d.drawLanes(p.c, p.y, i)
		d.drawArrow(p.c, p.y, i)

		style := theme.Soft
		if r.visited {
			style = theme.Strong
			p.c.Right(end, p.y, theme.Ink, unit.Text(r.at-began))
		}
		x := p.c.Text(r.x, p.y, style, r.name)
		if i == d.present {
			p.c.Rune(x+1, p.y, theme.Strong, theme.Now)
		}
		p.line()
		p.drawWaysBack(d, i)
	}
}

// drawWaysBack names the earlier states that the state in a row may move to.
func (p *page) drawWaysBack(d *diagram, row int) {
	r := d.rows[row]
	for to, target := range d.rows[:row+1] {
		if r.next&(1<<to) == 0 {
			continue
		}
		style := theme.Soft
		if r.taken&(1<<to) != 0 {
			style = theme.Good
		}
		d.drawLanes(p.c, p.y, row+1)
		p.c.Cut(r.x+laneWidth, p.y, p.w-r.x-laneWidth, style, "back to "+target.name)
		p.line()
	}
}

// drawLanes draws the moves that begin above a row, and end in it or below.
func (d *diagram) drawLanes(c grid.Canvas, y, row int) {
	for _, from := range d.rows[:row] {
		if from.next>>row != 0 {
			c.Rune(from.x, y, moveStyle(from.taken>>row != 0), theme.Guide)
		}
	}
}

// drawArrow draws the moves into the state of a row, over the lanes.
func (d *diagram) drawArrow(c grid.Canvas, y, row int) {
	end := d.rows[row].x - 1
	hasBegun, isTaken := false, false // of the arrow to the left of a column
	for _, from := range d.rows[:row] {
		if from.x > end {
			break // the states without a way out have no lanes
		}
		leadsHere := from.next&(1<<row) != 0
		continues := from.next>>(row+1) != 0
		isTaken = isTaken || from.taken&(1<<row) != 0
		switch {
		case leadsHere:
			c.Rune(from.x, y, moveStyle(isTaken || from.taken>>row != 0), junction(hasBegun, continues))
			hasBegun = true
		case hasBegun && !continues:
			c.Rune(from.x, y, moveStyle(isTaken), theme.Shaft)
		}
		if hasBegun {
			c.Rune(from.x+1, y, moveStyle(isTaken), theme.Shaft)
		}
	}

	switch {
	case isTaken:
		c.Rune(end, y, theme.Good, theme.Head)
	case hasBegun:
		c.Rune(end, y, theme.Soft, theme.Untaken)
	}
}

// junction returns the piece where a lane meets an arrow.
func junction(arrowHasBegun, laneContinues bool) rune {
	switch {
	case arrowHasBegun && laneContinues:
		return theme.Crossing
	case arrowHasBegun:
		return theme.Joins
	case laneContinues:
		return theme.Sibling
	}
	return theme.IntoRight
}

func moveStyle(taken bool) grid.Style {
	if taken {
		return theme.Good
	}
	return theme.Line
}
