package tui

import (
	"cmp"
	"strings"

	"raftscope/internal/debugger"
	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/walk"
)

// This file carries out what the walk through a scenario or a lesson asks for.

// stage returns the current walk at the moment on the screen.
func (m *Model) stage() walk.Stage {
	return walk.Stage{
		Walk: m.slides(), View: m.scene.View, Last: m.scene.End, End: m.current().Moment().End,
		Running: m.pace.on, Playing: m.pace.playing(), Zoom: m.display.zoom,
		AtHit: m.branch().pageAtHit,
	}
}

// markLesson tells the timelines of the scene that a lesson shows them.
func (m *Model) markLesson() {
	if !m.walk().IsLesson() {
		return
	}

	lesson := &keyframe.Lesson{Staging: m.walk().Staging()}
	for _, v := range [...]replay.View{m.scene.View, m.scene.End} {
		v.Timeline().SetLesson(lesson)
	}
}

// foldLessonPages keeps bbolt's pages out of a tree that a lesson has opened to show something else.
func (m *Model) foldLessonPages() {
	m.scene.FoldsPages = m.stage().HasOpened(m.scene.Subject)
}

// noteQuestion tells the panes whether a question is open.
func (m *Model) noteQuestion() {
	m.scene.Asks = m.stage().Question() != nil
}

// author returns who has given the command that starts now. What the user types during a page waits until that has run.
func (m *Model) author() debugger.Author {
	switch w := m.walk(); {
	case w == nil || w.Over():
		return debugger.ByUser
	case w.Busy():
		return debugger.ByScenario
	}
	return debugger.ByReader
}

// skipPlayback goes to the end of the page that plays, or to the user's next breakpoint.
func (m *Model) skipPlayback() {
	if !m.pace.recaps {
		m.moveTo(debugger.Moment{End: true})
		return
	}

	m.branch().stopAtHit(true) // unless the seek reaches the present
	m.take(m.dbg.SkipScripted())
}

// resumePlayback plays the rest of a page after a hit.
func (m *Model) resumePlayback() {
	here := m.scene.View.Events()
	if here == m.current().Run().Events() { // only time has passed since
		m.moveTo(debugger.Moment{End: true})
		return
	}
	m.playFrom(here, true)
}

// play carries out actions of a walk, in order.
func (m *Model) play(w *walk.Walk, all ...walk.Action) {
	for _, a := range all {
		m.runPage(w, a)
	}
}

// runPage carries out the actions that keep a page running, and passes on the others.
func (m *Model) runPage(w *walk.Walk, a walk.Action) {
	switch a := a.(type) {
	case walk.Next:
		m.talk = nil
		if !m.queue.busy {
			m.play(w, w.Begin(m.current().Run().Events())...)
			return
		}
		if !w.Busy() { // else it is an eager second press
			m.sayBusy()
		}
	case walk.Continue:
		m.play(w, w.Continue(m.scene.End, m.queue.stopped)...)
	case walk.Run:
		r := debugger.Request{Command: a.Cmd, Typed: a.Typed, Continues: a.Continues}
		keep := m.keepFigure()
		m.carryOut([]debugger.Request{r}, true, func() {
			keep()
			m.play(w, w.Ran(a)...)
		})
	case walk.GiveUp:
		m.command(a.Note, job{after: func(debugger.Result) { m.play(w, w.GaveUp(m.current().Run().Events())...) }})
	case walk.Undo:
		m.look()
		m.undo(a.Cmd.N, func() {
			m.dbg.ResetBreakpoints(m.current())
			m.message.say(lostBreaks(m.scene.Breaks, m.dbg.Breakpoints()))
			m.showBreaks()
			m.play(m.walk(), m.walk().Undone(a, w, m.current().Run().Events())...)
		})
	case walk.Finish:
		m.play(w, w.Finish(m.scene.End, cmp.Or(m.subjects().copy, m.subjects().chosen))...)
	case walk.Rest:
		m.play(w, w.Rest(m.message.bad)...)
	case walk.Print:
		m.print(a.Cmd, m.scene.End, true, func(text string) { w.Printed(a, text) })
	case walk.Skip:
		m.solve(walk.Solve)
	case walk.Answer:
		switch {
		case m.queue.busy:
			m.sayBusy()
		case !m.current().Live():
			m.message.fail(debugger.ErrDead)
		default:
			m.play(w, w.Answered(a)...)
		}
	case walk.Errand:
		lost := lostBreaks(m.branch().takeBreaksBack(), m.scene.Breaks)
		m.message.say(lost)
		switch a {
		case walk.Again:
			m.message.say(strings.TrimSuffix("the cluster is back to how this slide left it. "+lost, ". "))
		case walk.Solve, walk.SolveStepwise:
			m.play(w, w.Solve(a)...)
		case walk.FindBug:
			m.seekBug()
		}
	case walk.Play:
		m.playFrom(a.Events, true)
	default:
		m.showPage(a)
	}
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
		m.browse(func() { m.showViewOfPage(a) })
	case walk.Open:
		m.browse(func() {
			keep := m.keepFigure()
			m.subjects().stopAwaiting()
			m.openSubject(a.Machine)
			keep()
		})
	case walk.Await:
		m.subjects().expect(awaited{catalog.Election, a.Events})
	case walk.ToEnd:
		m.moveTo(debugger.Moment{End: true})
	case walk.Revisit:
		m.revisit(a)
	case walk.Still:
		m.showStill(a)
	case walk.ShowNote:
		m.showNoteOfTalk(a.Note)
	case walk.NextLesson: // the course opens it once the cockpit has ended
		m.src.Course.Next()
		m.quits = true
	}
}

func (m *Model) showViewOfPage(a walk.Show) {
	if a.AfterStill {
		m.display.setRange(pane.Range{})
		m.display.pick(m.scene.Subject)
	}

	switch {
	case a.Source != (pane.Topic{}):
		m.showSource(a.Source)
	case a.Logs || m.display.presentsFigure(), a.AfterStill && m.display.presents && m.slides().HasFigure():
		m.showFigure(a.Logs)
	case m.display.view != viewTree:
		m.show(viewTree)
	}
}

// checkGoal lets a lesson continue if the goal of its open task was met.
func (m *Model) checkGoal() {
	if m.queue.blocked() {
		return // the rest of the learner's line runs first
	}
	w := m.walk()
	met, ok := w.GoalMet(m.current().Run())
	if !ok {
		return
	}
	if m.halt(); m.queue.busy {
		return // until the last step of the run has ended
	}
	m.play(w, w.Solved(m.current().Run(), met)...)
}

// solve runs the author's solution of the newest task. If the learner has changed the cluster, it first starts the
// task's page again.
func (m *Model) solve(how walk.Errand) {
	number, fresh, err := m.walk().Solution(m.scene.View.Events(), how)
	switch {
	case m.message.fail(err):
	case !fresh || m.queue.busy:
		m.restart(number, how)
	default:
		m.play(m.walk(), how)
	}
}

// again starts the page on the screen again.
func (m *Model) again() {
	number, ok := m.walk().Again(m.scene.View.Events())
	if !ok {
		m.message.say("only a scenario or a lesson has slides to start again")
		return
	}
	m.restart(number, walk.Again)
}

// restart starts a branch without what the user did, and runs the pages up to and including one.
func (m *Model) restart(number int, why walk.Errand) {
	if m.queue.blocked() {
		m.sayBusy()
		return
	}
	m.halt()
	r := m.walk().Restart(number)
	before := m.scene.Breaks
	begin := func() (debugger.Task, error) { return m.dbg.Restart(r.At(m.current().Run()), number+1) }
	m.perform(goingBack(m.branch()), begin, func() {
		if !m.display.presentsFigure() {
			m.display.switchView(viewTree)
		}
		m.display.dialogs.closeAll()
		m.branch().setBreaksAside(before)
		m.display.pick(0)
		m.play(m.walk(), m.walk().Restarted(r, m.current().Run().Events(), why)...)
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
