package tree

import (
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// statesMax limits the states in a line. A disk operation has four, but a recording can claim any number.
const statesMax = 8

// drawStates draws the states that a machine has been in, and those that follow unless it fails:
//
//	start ─▶ pending ● ─▷ writing ─▷ done
func drawStates(c grid.Canvas, m replay.MachineView) {
	x, drawn := 1, 0
	draw := func(name string, head rune, arrow, text grid.Style) {
		if drawn > 0 {
			x = c.Rune(x+1, 0, arrow, theme.Shaft)
			x = c.Rune(x, 0, arrow, head) + 1
		}
		x = c.Text(x, 0, text, strings.ToLower(grid.CleanFor(name, briefWidth)))
		drawn++
	}

	for move := range m.EachMove {
		if drawn == statesMax {
			c.Rune(x+1, 0, theme.Soft, grid.Ellipsis)
			return
		}
		arrow := theme.Good
		if move.Failed {
			arrow = theme.Bad
		}
		draw(m.Kind().StateName(move.State), theme.Head, arrow, theme.Ink)
	}
	if m.Abandoned() {
		c.Text(x, 0, theme.Soft, ", and no further")
		return
	}
	x = c.Rune(x+1, 0, theme.Strong, theme.Now)

	states := m.Kind().States()
	for at := int(m.State()); m.Open() && at < len(states); {
		at = nextState(states, at)
		if at < len(states) {
			draw(states[at].Name, theme.Untaken, theme.Soft, theme.Soft)
		}
	}
}

// nextState returns the first later state that follows one and is no failure, or len(states).
func nextState(states []sm.StateSpec, from int) int {
	for to := from + 1; to < len(states); to++ {
		if states[to].Flags&sm.Failure == 0 && slices.Contains(states[from].Next, states[to].Name) {
			return to
		}
	}
	return len(states)
}
