package tui

import (
	"raftscope/replay/grammar"

	"raftscope/replay/save"
	"raftscope/tui/internal/walk"
)

// This file decides when the figure takes the place of the logs view.

// presentKey starts or stops presenting. With pages, that shows their figure. Without, it begins with the first note.
func presentKey(m *Model) {
	d := &m.display
	d.togglePresenting()
	m.talk = nil
	if b := m.branch(); b.lastNote.Place.HasTimers { // they would outlast the presentation
		b.leaveNote()
	}

	if noted := m.currentBranch().Notes(); d.presents && m.walk() == nil && len(noted) > 0 {
		m.goToNote(noted[0], m.sayLeftOutNotes)
		return
	}

	switch {
	case !m.walk().HasFigure():
	case d.presents:
		m.showFigure(d.printsLogs)
	case d.page() == pageFigure && !d.printsLogs:
		m.showView(m.viewBeforeFigure())
	}
	if d.presents {
		m.sayLeftOutNotes()
	}
}

// sayLeftOutNotes names the notes that are no slides, because their moments are only on other branches.
func (m *Model) sayLeftOutNotes() {
	if left := m.dbg.Notes().Without(m.currentBranch().Notes()...); len(left) > 0 {
		m.message.say("this branch lacks " + save.Inventory{Notes: left}.Brief() + ". :notes lists all notes")
	}
}

func (m *Model) viewBeforeFigure() viewNumber {
	for at := range m.history().Waypoints() {
		if viewPage(at.Shown.Page) != pageFigure {
			return viewNumber(at.View)
		}
	}
	return viewTree
}

// showFigure shows the figure. printsLogs means that the page of a lesson has asked for the logs.
func (m *Model) showFigure(printsLogs bool) {
	d := &m.display
	if d.page() != pageFigure {
		m.showView(viewLogs)
	}
	d.offerFigure(m.walkState(), printsLogs)
}

// keepFigure returns a function that brings a presented figure back, unless the user has left it in the meantime.
func (m *Model) keepFigure() func() {
	presents, moves := m.display.presentsFigure(), m.history().Len()
	return func() {
		if presents && m.display.presents && m.history().Len() == moves && !m.display.presentsFigure() {
			m.showFigure(false)
		}
	}
}

// leaveFigureFor shows the tree if the learner has started a read. A slide's figure has no place for its result.
func (m *Model) leaveFigureFor(cmd grammar.Command) {
	_, isRead := cmd.(grammar.Read)
	if isRead && m.display.printsLogs && !m.display.presents && !m.walk().Busy() {
		m.showView(viewTree)
	}
}

func (d *display) togglePresenting() { d.presents = !d.presents }

// offerFigure is placeFigure once it is decided whether the page of a lesson asks for the logs.
func (d *display) offerFigure(s walk.ScreenState, printsLogs bool) {
	d.printsLogs = printsLogs
	d.placeFigure(s)
}

// presentsFigure reports whether the figure has the screen to itself and its page.
func (d *display) presentsFigure() bool { return d.presents && d.page() == pageFigure }

// placeFigure puts the figure in the place of the logs view, or takes it away.
func (d *display) placeFigure(s walk.ScreenState) {
	p := &d.panes
	d.printsLogs = d.printsLogs && d.view == viewLogs
	wanted := noPage
	hasLogs := d.view == viewLogs && !d.onFiles()
	if hasLogs && s.Walk.HasFigure() && (d.presents || d.printsLogs) {
		wanted = pageFigure
		p.figure.Turn(s.Figure())
	}
	if d.pageOf(viewLogs) == wanted {
		return
	}

	p.turnTo(viewLogs, wanted)
	if d.view == viewLogs && d.focus == regionSubject {
		d.enterRegion(regionSubject)
	}
}
