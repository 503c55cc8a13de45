package tui

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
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
