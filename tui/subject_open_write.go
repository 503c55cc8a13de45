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
)

// isUnsettled reports whether a machine stands for a request that has no answer, whose fate is open, that no node
// has applied yet, or whose lost entry is still in a log.
func isUnsettled(v replay.View, m replay.MachineView) bool {
	if facts.IsKind(m, catalog.Read) { // it has no entry
		return m.Open()
	}

	stake, _ := facts.StakeOf(v, m)
	return stake.Call.Known() && (stake.Call.Open() || !facts.IsFinal(stake.Fate))
}

// isExposed reports whether a machine stands for a write that power cuts can still take, or have taken. Its ok settles nothing.
func isExposed(v replay.View, m replay.MachineView) bool {
	if v.TrustsCommits() || facts.IsTampered(v) && len(v.PowerCuts()) == 0 {
		return false
	}

	stake, _ := facts.StakeOf(v, m)
	return stake.Call.Known() && !stake.IsSafe(v)
}

// isAtRisk reports whether a fault between two moments can decide a request, or has. An election is then a part of its story.
func isAtRisk(before, after replay.View, request sm.ID) bool {
	return isUnsettled(before, before.Machine(request)) || isExposed(after, after.Machine(request))
}

// isGuided reports whether the pages of a lesson or a scenario choose the subject. Their text is about it.
// A still shows the cockpit as it is without slides.
func (m *Model) isGuided() bool {
	w := m.walk()
	if w == nil || w.IsLesson() {
		return w != nil
	}
	return (!w.Over() || w.IsTurnedBack()) && !m.slides().IsOnStill()
}

// Under load, steps stay on the open write. Package stops has the rule.

// shownChoice returns the subject that the user has chosen, if it has begun. Before that, the user's previous write takes its place
// among a load, so that steps back retrace those that led here. It returns 0 if there is neither.
func (u *subjectTracker) shownChoice(s *pane.Scene) (id sm.ID) {
	v := s.View
	if v.Machine(u.chosen).Known() {
		return u.chosen
	}

	comesLater := u.chosen > v.Point().Machine
	if !comesLater || !s.Loaded || v.Records().UnseenClients {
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
	began, _ := narrate.StepBounds(v.Timeline(), v.Events()-1)
	return m.Known() && (m.Open() || facts.LastMove(m) >= began)
}

// followedNotes say that steps stay on a write, the longest form first. There are none for the zero view. key leaves it.
func followedNotes(write replay.MachineView, key string) []string {
	const labelMax = 20
	brief := "steps stay on this write. All: " + key
	switch {
	case !write.Known():
		return nil
	case write.Label() == "":
		return []string{brief}
	}
	return []string{"steps stay on " + grid.Clean(human.Clip(write.Label(), labelMax)) + ". For all steps, press " + key, brief}
}
