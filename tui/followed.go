package tui

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Under load, steps stay on the open write. Package stops has the rule.

// shownChoice returns the subject that the user has chosen, if it has begun. Before that, the user's previous write takes its place
// among a load, so that steps back retrace those that led here. It returns 0 if there is neither.
func (u *subjects) shownChoice(s *pane.Scene) (id sm.ID) {
	v := s.View
	if v.Machine(u.chosen).Known() {
		return u.chosen
	}

	comesLater := u.chosen > v.Timeline().Internal().Point(v.Events()).Machine
	if !comesLater || !s.Loaded || v.Timeline().Joined() {
		return 0
	}
	for _, write := range v.Unfinished(catalog.Exec) {
		if isTyped := v.Client(write.Machine) == 0; isTyped {
			id = max(id, write.ID())
		}
	}
	return id
}

// wasOpenBeforeStep reports whether a machine is open, or has only ended in the newest step. It may be the zero view.
func wasOpenBeforeStep(v replay.View, m replay.MachineView) bool {
	began, _ := narrate.Bounds(v.Timeline(), v.Events()-1)
	return m.Known() && (m.Open() || facts.LastMove(m) >= began)
}

// drawFollowed says on the lowest hairline that steps stay on a write, which may be the zero view. It returns the columns that it takes.
func (d *display) drawFollowed(c grid.Canvas, write replay.MachineView) (width int) {
	if len(d.layout.rules) == 0 || !write.Known() {
		return 0
	}

	const labelMax = 20
	text := " steps stay on " + grid.Clean(human.Clip(write.Label(), labelMax)) + ". For all steps, press backspace "
	if d.size.W < widthUsual || write.Label() == "" {
		text = " steps stay on this write. All: backspace "
	}
	c.Right(d.size.W-1, d.layout.rules[0], theme.Soft, text)
	return grid.Width(text)
}
