package tui

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/debugger"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/walk"
)

// This file carries out what the walk through a scenario, a lesson or a plan asks for.

// stage returns the current walk at the moment on the screen.
func (m *Model) stage() walk.Stage {
	return walk.Stage{
		Walk: m.walk(), View: m.scene.View, Last: m.scene.End, End: m.Moment.End, Running: m.pace.on, Playing: m.pace.playing(), Zoom: m.display.zoom,
	}
}

// play carries out actions of a walk, in order.
func (m *Model) play(w *walk.Walk, all ...walk.Action) (cmd tea.Cmd) {
	for _, a := range all {
		cmd = tea.Batch(cmd, m.runPage(w, a))
	}
	return cmd
}

// runPage carries out the actions that keep a page running, and passes on the others.
func (m *Model) runPage(w *walk.Walk, a walk.Action) tea.Cmd {
	switch a := a.(type) {
	case walk.Next:
		if !m.queue.busy {
			return m.play(w, w.Begin(m.Run.Events())...)
		}
		if !w.Busy() { // else it is an eager second press
			m.message.fail(m.queue.errBusy())
		}
	case walk.Continue:
		return m.play(w, w.Continue(m.scene.End, m.queue.stopped)...)
	case walk.Run:
		r := debugger.Request{Command: a.Cmd, Typed: a.Typed, Continues: a.Continues}
		return m.carryOut([]debugger.Request{r}, true, func() tea.Cmd { return m.play(w, w.Ran(a)...) })
	case walk.GiveUp:
		return m.command(a.Note, job{after: func(debugger.Result) tea.Cmd { return m.play(w, w.GaveUp(m.Run.Events())...) }})
	case walk.Undo:
		m.look()
		return m.undo(a.Cmd.N, func() tea.Cmd {
			m.dbg.ResetBreakpoints(m.Branch)
			m.message.say(lostBreaks(m.scene.Breaks, m.dbg.Breakpoints.List()))
			m.showBreaks()
			return m.play(m.walk(), m.walk().Undone(a, w, m.Run.Events())...)
		})
	case walk.Finish:
		return m.play(w, w.Finish(m.scene.End, m.subjects.chosen)...)
	case walk.Rest:
		return m.play(w, w.Rest(m.message.bad)...)
	case walk.Print:
		return m.print(a.Cmd, m.scene.End, func(text string) tea.Cmd { w.Printed(a, text); return nil })
	case walk.Replan:
		m.leaveWalk(w)
		if w.Hurrying() {
			return m.stageTruncation(a.Cmd, m.finishPlan)
		}
		return m.stageTruncation(a.Cmd, nothing)
	case walk.Skip:
		return m.solve(walk.Solve)
	case walk.Answer:
		switch {
		case m.queue.busy:
			m.message.fail(m.queue.errBusy())
		case !m.Live():
			m.message.fail(debugger.ErrDead)
		default:
			return m.play(w, w.Answered(a)...)
		}
	case walk.Errand:
		lost := lostBreaks(m.breaksBefore, m.scene.Breaks)
		m.breaksBefore = nil
		m.message.say(lost)
		switch a {
		case walk.Again:
			m.message.say(strings.TrimSuffix("the cluster is back to how this page left it. "+lost, ". "))
		case walk.Solve, walk.SolveStepwise:
			return m.play(w, w.Solve(a)...)
		case walk.FindBug:
			return m.seekBug()
		}
	case walk.Play:
		return m.playFrom(a.Events, true)
	default:
		m.showPage(a)
	}
	return nil
}

// showPage carries out the actions of a walk that change what the screen shows.
func (m *Model) showPage(a walk.Action) {
	switch a := a.(type) {
	case error:
		m.message.fail(a)
	case walk.Say:
		m.message.clear()
		m.message.say(string(a))
	case walk.Remark:
		if m.message.text == "" {
			m.message.say(string(a))
		}
	case walk.Show:
		if a.Source != (pane.Topic{}) {
			m.display.showSource(a.Source)
			return
		}
		v := viewTree
		if a.Logs {
			v = viewLogs
		}
		if m.display.view != v {
			m.show(v)
		}
	case walk.Open:
		m.subjects.awaited = awaited{}
		m.openSubject(a.Machine)
	case walk.Truncated:
		m.showRemoval(a.Removal)
		m.overshoot = true
	case walk.Await:
		m.subjects.awaited = awaited{catalog.Election, a.Events}
	case walk.ToEnd:
		m.moveTo(debugger.Moment{End: true})
	case walk.Revisit:
		m.Moment, m.pace.on, m.subjects.chosen, m.subjects.roots = m.cursor().MomentAfter(a.Events), false, a.Subject, false
		m.look()
	case walk.NextLesson: // the course opens it once the cockpit has ended
		m.src.Course.Next()
		m.quits = true
	}
}

// checkGoal lets a lesson continue if the goal of its open task was met.
func (m *Model) checkGoal() tea.Cmd {
	if m.queue.blocked() {
		return nil // the rest of the learner's line runs first
	}
	w := m.walk()
	met, ok := w.GoalMet(m.Run)
	if !ok {
		return nil
	}
	if m.halt(); m.queue.busy {
		return nil // until the last step of the run has ended
	}
	return m.play(w, w.Solved(m.Run, met)...)
}

// solve runs the author's solution of the newest task. If the learner has changed the cluster, it first starts the
// task's page again.
func (m *Model) solve(how walk.Errand) tea.Cmd {
	number, fresh, err := m.walk().Solution(m.scene.View.Events(), how)
	switch {
	case m.message.fail(err):
		return nil
	case !fresh || m.queue.busy:
		return m.restart(number, how)
	}
	return m.play(m.walk(), how)
}

// again starts the page on the screen again.
func (m *Model) again() tea.Cmd {
	number, ok := m.scenario().Again(m.scene.View.Events())
	if !ok {
		m.message.say("only a scenario or a lesson has pages to start again")
		return nil
	}
	return m.restart(number, walk.Again)
}

// restart starts a branch without what the user did, and runs the pages up to and including one.
func (m *Model) restart(number int, why walk.Errand) tea.Cmd {
	if m.queue.blocked() {
		m.message.fail(m.queue.errBusy())
		return nil
	}
	m.halt()
	r := m.scenario().Restart(number)
	before := m.scene.Breaks
	begin := func() (debugger.Task, error) { return m.dbg.Restart(r.At(m.Run), number+1) }
	return m.perform(goingBack(m.branch), begin, func() tea.Cmd {
		m.display.view, m.display.dialogs, m.breaksBefore = viewTree, nil, before
		m.display.pick(0)
		return m.play(m.walk(), m.walk().Restarted(r, m.Run.Events(), why)...)
	})
}

// leaveQuestion moves the cursor from a question to the panes. It returns false if it is there already.
func (m *Model) leaveQuestion() bool {
	if !m.stage().Answering() {
		return false
	}
	m.walk().LookAround(true)
	m.message.clear()
	return true
}
