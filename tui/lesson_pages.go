package tui

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/debugger"
	"raftscope/internal/scenario/lesson"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/keyframe"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/walk"
)

// This file carries out what the walk through a scenario or a lesson asks for.

// walkState returns the current walk at the moment on the screen.
func (m *Model) walkState() walk.ScreenState {
	return walk.ScreenState{
		Walk: m.slides(), View: m.scene.View, Last: m.scene.End, End: m.currentBranch().Moment().End,
		Running: m.playback.on, Playing: m.playback.playing(), Zoom: m.display.zoom,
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
	m.scene.FoldsPages = m.walkState().HasOpened(m.scene.Subject)
}

// noteQuestion tells the panes whether a question is open.
func (m *Model) noteQuestion() {
	m.scene.Asks = m.walkState().Question() != nil
}

// author returns who has given the command that starts now. What the user types during a page waits until that has run.
func (m *Model) author() debugger.CommandAuthor {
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
	if !m.playback.recaps {
		m.moveTo(debugger.Moment{End: true})
		return
	}

	m.branch().stopAtHit(true) // unless the seek reaches the present
	m.runSeek(m.dbg.SkipScripted())
}

// resumePlayback plays the rest of a page after a hit.
func (m *Model) resumePlayback() {
	here := m.scene.View.Events()
	if here == m.currentBranch().Run().Events() { // only time has passed since
		m.moveTo(debugger.Moment{End: true})
		return
	}
	m.playFrom(here, true)
}

// runWalkActions carries out actions of a walk, in order.
func (m *Model) runWalkActions(w *walk.Walk, all ...walk.Action) {
	for _, a := range all {
		m.runPage(w, a)
	}
}

// runPage carries out the actions that keep a page running, and passes on the others.
func (m *Model) runPage(w *walk.Walk, a walk.Action) {
	switch a := a.(type) {
	case walk.BeginPage:
		m.talk = nil
		if !m.queue.busy {
			m.runWalkActions(w, w.Begin(m.currentBranch().Run().Events())...)
			return
		}
		if !w.Busy() { // else it is an eager second press
			m.sayBusy()
		}
	case walk.ContinuePage:
		m.runWalkActions(w, w.Continue(m.scene.End, m.queue.stopped)...)
	case walk.RunCommand:
		r := debugger.CommandRequest{Command: a.Cmd, Typed: a.Typed, Continues: a.Continues}
		keep := m.keepFigure()
		m.carryOut([]debugger.CommandRequest{r}, true, func() {
			keep()
			m.runWalkActions(w, w.Ran(a)...)
		})
	case walk.GiveUp:
		m.runCommand(a.Note, queuedJob{after: func(debugger.CommandResult) { m.runWalkActions(w, w.GaveUp(m.currentBranch().Run().Events())...) }})
	case walk.RunUndo:
		m.updateScene()
		m.undo(a.Cmd.N, func() {
			m.dbg.ResetBreakpoints(m.currentBranch())
			m.message.say(lostBreaks(m.scene.Breaks, m.dbg.Breakpoints()))
			m.showBreaks()
			m.runWalkActions(m.walk(), m.walk().Undone(a, w, m.currentBranch().Run().Events())...)
		})
	case walk.FinishPage:
		m.runWalkActions(w, w.Finish(m.scene.End, cmp.Or(m.subjects().copy, m.subjects().chosen))...)
	case walk.Rest:
		m.runWalkActions(w, w.Rest(m.message.bad)...)
	case walk.RunPrint:
		m.print(a.Cmd, m.scene.End, true, func(text string) { w.Printed(a, text) })
	case walk.SkipTask:
		m.solve(walk.Solve)
	case walk.SubmitAnswer:
		switch {
		case m.queue.busy:
			m.sayBusy()
		case !m.currentBranch().Live():
			m.message.fail(debugger.ErrDead)
		default:
			m.runWalkActions(w, w.Answered(a)...)
		}
	case walk.AutoRunReason:
		lost := lostBreaks(m.branch().takeBreaksBack(), m.scene.Breaks)
		m.message.say(lost)
		switch a {
		case walk.Again:
			m.message.say(strings.TrimSuffix("the cluster is back to how this slide left it. "+lost, ". "))
		case walk.Solve, walk.SolveStepwise:
			m.runWalkActions(w, w.Solve(a)...)
		case walk.FindBug:
			m.seekBug()
		}
	case walk.PlayEvents:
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
	case walk.ShowMessage:
		m.message.clear()
		m.message.say(string(a))
	case walk.OfferMessage:
		if m.message.text == "" {
			m.message.say(string(a))
		}
	case walk.ShowView:
		m.browse(func() { m.showViewOfPage(a) })
	case walk.OpenSubject:
		m.browse(func() {
			keep := m.keepFigure()
			m.subjects().stopAwaiting()
			m.openSubject(a.Machine)
			keep()
		})
	case walk.AwaitElection:
		m.subjects().expect(awaitedSubject{catalog.Election, a.Events})
	case walk.ToEnd:
		m.moveTo(debugger.Moment{End: true})
	case walk.RevisitPage:
		m.revisit(a)
	case walk.ShowStill:
		m.showStill(a)
	case walk.ShowNote:
		m.showNoteOfTalk(a.Note)
	case walk.NextLesson: // the course opens it once the cockpit has ended
		m.src.Course.Next()
		m.quits = true
	}
}

func (m *Model) showViewOfPage(a walk.ShowView) {
	if a.AfterStill {
		m.display.setRange(pane.TimeRange{})
		m.display.pick(m.scene.Subject)
	}

	switch {
	case a.Source != (pane.SourceTopic{}):
		m.showSource(a.Source)
	case a.Logs || m.display.presentsFigure(), a.AfterStill && m.display.presents && m.slides().HasFigure():
		m.showFigure(a.Logs)
	case m.display.view != viewTree:
		m.showView(viewTree)
	}
}

// checkGoal lets a lesson continue if the goal of its open task was met.
func (m *Model) checkGoal() {
	if m.queue.blocked() {
		return // the rest of the learner's line runs first
	}
	w := m.walk()
	met, ok := w.GoalMet(m.currentBranch().Run())
	if !ok {
		return
	}
	if m.halt(); m.queue.busy {
		return // until the last step of the run has ended
	}
	m.runWalkActions(w, w.Solved(m.currentBranch().Run(), met)...)
}

// solve runs the author's solution of the newest task. If the learner has changed the cluster, it first starts the
// task's page again.
func (m *Model) solve(how walk.AutoRunReason) {
	number, fresh, err := m.walk().Solution(m.scene.View.Events(), how)
	switch {
	case m.message.fail(err):
	case !fresh || m.queue.busy:
		m.restart(number, how)
	default:
		m.runWalkActions(m.walk(), how)
	}
}

// restartPage starts the page on the screen again.
func (m *Model) restartPage() {
	number, ok := m.walk().Again(m.scene.View.Events())
	if !ok {
		m.message.say("only a scenario or a lesson has slides to start again")
		return
	}
	m.restart(number, walk.Again)
}

// restart starts a branch without what the user did, and runs the pages up to and including one.
func (m *Model) restart(number int, why walk.AutoRunReason) {
	if m.queue.blocked() {
		m.sayBusy()
		return
	}
	m.halt()
	r := m.walk().Restart(number)
	before := m.scene.Breaks
	begin := func() (debugger.Task, error) { return m.dbg.Restart(r.At(m.currentBranch().Run()), number+1) }
	m.runTaskWhenIdle(goingBack(m.branch()), begin, func() {
		if !m.display.presentsFigure() {
			m.display.switchView(viewTree)
		}
		m.display.dialogs.closeAll()
		m.branch().setBreaksAside(before)
		m.display.pick(0)
		m.runWalkActions(m.walk(), m.walk().Restarted(r, m.currentBranch().Run().Events(), why)...)
	})
}

// leaveQuestion moves the cursor from a question to the panes. It returns false if it is there already.
func (m *Model) leaveQuestion() bool {
	if !m.walkState().Answering() {
		return false
	}
	m.walk().LookAround(true)
	m.message.clear()
	return true
}

// This file connects the walk through a scenario with the files that are saved from it.

// noteWalk tells the debugger how far the current branch has come in its scenario.
func (m *Model) noteWalk() {
	b, w := m.branch(), m.walk()
	if !b.noteProgress() {
		return
	}
	slides, err := w.Slides(m.ctx, b.of.End())
	if m.message.fail(err) {
		slides = b.of.Slides()
	}
	b.of.Walk(w.Saved(), slides)
}

// resumeWalks continues the scenario of a saved investigation. If it cannot, the slides that have run stay notes.
func (m *Model) resumeWalks() {
	file := m.dbg.Scenario()
	if file == nil || m.currentBranch().IsRecording() || !canResume(file) {
		return
	}

	l := lesson.Of(file)
	for _, of := range m.dbg.Branches() {
		if of.Progress() == nil {
			continue
		}

		b := m.branches.of(of)
		if w := walk.Resumed(l, file.Name, of.Progress(), of.Events()); w != nil {
			b.resumeWalk(w)
			m.src.Lesson = l
			of.Walk(of.Progress(), of.Slides())
		}
	}
}

// canResume reports whether the rest of a scenario would run as it does from its own file. A recording does not say which breakpoints
// are the scenario's, or in which directory its paths begin.
func canResume(f *grammar.File) bool {
	all := f.Commands()
	return len(grammar.FilesRead(all)) == 0 && !slices.ContainsFunc(all, grammar.AboutBreakpoints)
}
