package tui

import (
	"raftscope/tui/internal/walk"
)

// This file decides when the figure takes the place of the logs view.

// presentKey starts or stops presenting. With pages, that shows their figure.
func presentKey(m *Model) {
	d := &m.display
	d.presents = !d.presents
	switch {
	case !m.walk().HasFigure():
	case d.presents:
		d.beforeFigure = d.view
		d.showFigure(m.stage(), d.printsLogs)
	case d.page() == pageFigure && !d.printsLogs:
		d.show(d.beforeFigure)
	}
}

// showFigure shows the figure. printsLogs means that the page of a lesson has asked for the logs.
func (d *display) showFigure(s walk.Stage, printsLogs bool) {
	if d.page() != pageFigure {
		d.show(viewLogs)
	}
	d.printsLogs = printsLogs
	d.placeFigure(s)
}

// keepFigure returns a function that brings a presented figure back, if a page has opened a subject in the meantime.
func (m *Model) keepFigure() func() {
	presents, opened := m.display.presentsFigure(), len(m.subjects().trail)
	return func() {
		if trail := m.subjects().trail; presents && len(trail) > opened {
			m.subjects().trail = trail[:opened] // the user has not left the figure, so there is nothing to go back to
			m.display.showFigure(m.stage(), false)
		}
	}
}

// presentsFigure reports whether the figure has the screen to itself and its page.
func (d *display) presentsFigure() bool { return d.presents && d.page() == pageFigure }

// placeFigure puts the figure in the place of the logs view, or takes it away.
func (d *display) placeFigure(s walk.Stage) {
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

	d.turnTo(viewLogs, wanted)
	if d.view == viewLogs && d.focus == regionSubject {
		d.enter(regionSubject)
		d.looked.at = d.scene.Selection() // the user has not chosen this
	}
}
