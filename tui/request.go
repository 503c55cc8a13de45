package tui

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// The screen stays on the user's request until that has succeeded, or the user moves on. An election that decides its fate is a part of its story, and does not
// become the subject by itself.

// isUnsettled reports whether a machine stands for a request of the user that has no answer, whose fate is open, that no node
// has applied yet, or whose lost entry is still in a log.
func isUnsettled(v replay.View, m replay.MachineView) bool {
	if facts.Is(m, catalog.Read) { // it has no entry
		return m.Open() && v.Client(m.Machine) == 0
	}

	stake, _ := facts.StakeOf(v, m)
	isOwn := stake.Call.Known() && v.Client(stake.Call.Machine) == 0
	return isOwn && (stake.Call.Open() || !facts.IsFinal(stake.Fate))
}

// hasFailed reports whether a machine stands for a write of the user that has ended without an ok.
func hasFailed(v replay.View, m replay.MachineView) bool {
	stake, _ := facts.StakeOf(v, m)
	return stake.Call.Known() && v.Client(stake.Call.Machine) == 0 && facts.LastAttempt(v, stake.Call.Machine).Failed()
}

// isExposed reports whether a machine stands for a write of the user that power cuts can still take, or have taken. Its ok settles nothing.
func isExposed(v replay.View, m replay.MachineView) bool {
	if v.TrustsCommits() || facts.IsTampered(v) && len(v.PowerCuts()) == 0 {
		return false
	}

	stake, _ := facts.StakeOf(v, m)
	return stake.Call.Known() && v.Client(stake.Call.Machine) == 0 && !stake.IsSafe(v)
}

// holdsScreen reports whether the screen stays on a request.
func holdsScreen(v replay.View, request replay.MachineView) bool {
	return isUnsettled(v, request) || hasFailed(v, request) || isExposed(v, request)
}

// isGuided reports whether the pages of a lesson or a scenario choose the subject. Their text is about it.
func (m *Model) isGuided() bool {
	w := m.walk()
	return w != nil && (w.IsLesson() || !w.Over())
}

// heldRequest returns the request on which the screen stays, or the zero view. The subject is that request, or a part of its tree.
func (m *Model) heldRequest() replay.MachineView {
	if write := m.cursor().Followed(); write.Known() { // even one of a client in the background
		return write
	}

	v := m.scene.View
	isIncidental := !m.current().AtPresent() && m.subjects().chosen != m.scene.Subject // it only is the newest one
	if m.scene.Subject == 0 || isIncidental || m.isGuided() || v.Timeline().Joined() {
		return replay.MachineView{}
	}

	path := m.scene.Origin()
	if len(path) == 0 {
		return replay.MachineView{}
	}
	if request := v.Of(path[0]); holdsScreen(v, request) {
		return request
	}
	return replay.MachineView{}
}

func (m *Model) staysOnRequest() bool { return m.heldRequest().Known() }

// outranks reports whether the held request stays the subject, instead of what a command has caused. A user who asks for something else
// has moved on, unless that can still decide the request. from is the number of events before the command.
func (m *Model) outranks(cmd grammar.Command, from int) bool {
	request := m.heldRequest()
	return request.Known() && outranks(request, cmd, m.scene.View.Timeline().At(from))
}

func outranks(request replay.MachineView, cmd grammar.Command, before replay.View) bool {
	_, isElect := cmd.(grammar.Elect)
	isFault := grammar.VerbOf(cmd).Class == grammar.FaultClass || isElect
	return isFault || pane.IsWrite(request) && isUnsettled(before, before.Of(request.Machine))
}

// keepRequest returns a function that brings the held request back, after an event that matters has become the subject. It does
// nothing if the request was settled before that instant, or if the instant breaks an invariant.
func (m *Model) keepRequest() sequel {
	request := idOf(m.heldRequest())
	if !isUnsettled(m.scene.View, m.scene.View.Machine(request)) { // a user who seeks another event has moved on from a failed write
		return nothing
	}

	subject, selection := m.scene.Subject, m.scene.Selection()
	return func() {
		m.look()
		v := m.scene.View
		from, to := narrate.Bounds(v.Timeline(), v.Events()-1)
		for i := from; i < to; i++ {
			if len(v.Timeline().BrokenAt(i)) > 0 {
				return
			}
		}

		before := v.Timeline().At(from)
		if isUnsettled(before, before.Machine(request)) && v.Machine(subject).Known() {
			m.display.pick(subject)
			m.scene.Choose(selection)
		}
	}
}
