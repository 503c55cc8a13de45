package tui

import (
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/place"
)

// The user moves through goTo. Update tells the history where each input begins and ends, so no handler has to.

// currentPlace returns the place that is on the screen.
func (d *display) currentPlace() place.Place {
	u, p := d.subjects, &d.panes
	cursor := place.Cursor{
		Selected: d.scene.Selection(), Pane: int(d.focus), Depth: d.focus.depth(),
		Tree: p.tree.Arrangement(), Times: p.times.Bookmark(), Outcome: p.recap.Bookmark(), Event: p.events.Bookmark(),
	}
	return place.Place{
		View: int(d.view), Wish: place.ViewRequest{Chosen: u.chosen, Copy: u.copy, Page: place.Page(u.asked), Since: u.since, IsCovered: u.isCovered},
		Via: d.scene.Request, List: p.tree.Listing(), Range: d.scene.Range, Cursor: cursor,
	}
}

func viewRequestOf(p place.Place) viewRequest {
	return viewRequest{chosen: p.Wish.Chosen, copy: p.Wish.Copy, asked: viewPage(p.Wish.Page), since: p.Wish.Since, isCovered: p.Wish.IsCovered}
}

func (r screenRegion) depth() place.CursorDepth {
	switch r {
	case regionSubject:
		return place.InView
	case regionExplain:
		return place.InInspector
	}
	return place.InOtherPane
}

// goTo shows a place at the current moment.
func (m *Model) goTo(to place.Place) {
	d, u, s := &m.display, m.subjects(), &m.scene
	if w := viewRequestOf(to); w != u.viewRequest || to.Cursor.Is == place.Given {
		u.setRequest(w)
	}
	if u.isCovered { // nothing may change behind the user's back
		m.playback.stop()
	}

	d.openView(viewNumber(to.View))
	d.setRange(to.Range)
	d.panes.tree.List(to.List)
	d.panes.times.Return(to.Cursor.Times, s)
	d.panes.recap.Return(to.Cursor.Outcome)
	s.Request = to.Via
	s.Choose(to.Cursor.Selected)
	m.updateScene()

	m.whenLoaded(func() { d.placeCursor(to.Cursor) })
}

// placeCursor moves the cursor. A new subject may have taken the selection along meanwhile.
func (d *display) placeCursor(c place.Cursor) {
	switch c.Is {
	case place.Free:
		d.enterRegion(regionSubject)
	case place.Given:
		d.scene.Choose(c.Selected)
	case place.Kept:
		d.focus = screenRegion(c.Pane)
		d.scene.Choose(c.Selected)
		d.panes.tree.Restore(c.Tree)
		if d.view == viewEvents {
			d.panes.events.Return(c.Event, d.scene)
		}
	}
}

// waypoint returns the place that is on the screen, with its moment.
func (m *Model) waypoint() place.Waypoint {
	moment := m.currentBranch().Moment()
	return place.Waypoint{
		Place: m.display.currentPlace(), Shown: place.ShownPage{Page: place.Page(m.display.page()), Subject: m.scene.Subject},
		Moment: moment, Unmoved: moment == m.placed, Events: m.scene.End.Events(), Searches: m.searchCursor.list != nil,
	}
}

func (m *Model) history() *place.History { return m.subjects().wayBack() }

// depart begins an input.
func (m *Model) depart() {
	m.work.Input()
	if !m.isInDialogOfMove() {
		m.history().Leave(m.waypoint())
	}
}

// isInDialogOfMove reports whether keys belong to the input that has opened their dialog. That holds for the search line, and for a
// dialog that has uncovered view 1. Both have stopped the clock. Behind other dialogs, time can change the place.
func (m *Model) isInDialogOfMove() bool {
	from, _ := m.history().Left()
	return m.display.dialogs.searching() || m.display.dialogs.top() != nil && from.Wish.IsCovered
}

// arrive ends an input. What follows is no move of the user.
func (m *Model) arrive() {
	if from, ok := m.history().Left(); ok {
		m.leaveRange(from)
		m.history().Arrive(m.waypoint())
	}
}

// openWithHistory calls a function that may open another page, for a command or a hit. Backspace then returns, but leaves the clock.
func (m *Model) openWithHistory(open func()) {
	h, was := m.history(), m.waypoint()
	open()
	m.updateScene()

	_, isInMove := h.Left()                                          // that keeps its own waypoint
	wasAtHome := h.Len() == 0 && viewPage(was.Wish.Page) == pageLive // backspace leads there anyway
	if isInMove || wasAtHome || m.isGuided() || m.display.presents || m.display.derived() {
		return
	}
	if now := m.waypoint(); now.Wish != was.Wish && now.Shown.Subject != was.Shown.Subject || now.Shown.Page != was.Shown.Page {
		h.Replace(was)
	}
}

// isOnItsWay reports whether the last input still leads somewhere.
func (m *Model) isOnItsWay() bool {
	return m.isInDialogOfMove() || m.searchCursor.seeking() || m.windowLoader.waiting()
}

// browse makes a move that the page of a lesson has asked for, as if the user had made it.
func (m *Model) browse(move func()) {
	m.depart()
	move()
	m.arrive()
}

// back returns to the previous waypoint. From the first one, it goes home: to the outcome of a recording that has opened
// there, or else to the live view, or without load to the lists.
func (m *Model) back() {
	m.message.clear() // it was about the subject

	d := &m.display
	if d.derived() {
		m.jump(d.showFindings(m.currentBranch().Run()))
		return
	}

	switch to, ok := m.history().Back(m.waypoint()); {
	case ok:
		if hidesRow := viewNumber(to.View) == viewEvents && !to.Searches; hidesRow { // there, a search filters the list
			m.setHits(&searchCursor{dir: 1})
			m.showMatches()
		}
		m.returnTo(to)
	case m.hasOutcomeAsHome():
		m.goTo(d.currentPlace().Outcome())
	case d.page() != pageLive:
		m.showOverview(pageLive)
	}
}

func (m *Model) hasOutcomeAsHome() bool {
	return m.currentBranch().IsRecording() && m.src.opensOnRecap()
}

// showOverview shows a page without a subject.
func (m *Model) showOverview(p viewPage) {
	here := m.display.currentPlace()
	m.goTo(here.Overview(place.Page(p), here.List))
}

// returnTo shows a waypoint as the user left it.
func (m *Model) returnTo(to place.Waypoint) {
	if to.Moment != m.currentBranch().Moment() {
		m.travelFor(to.Moment, to.Unmoved)
	}
	m.display.showCulprit(false)
	m.goTo(to.Place)

	m.whenLoaded(func() {
		followedRun := to.Wish == place.ViewRequest{} // so time may have replaced its subject
		if followedRun && m.scene.Subject != to.Shown.Subject {
			m.goTo(insistingOn(to))
		}
	})
}

// insistingOn returns the place of a waypoint, with a request for what was shown there.
func insistingOn(s place.Waypoint) place.Place {
	s.Wish = place.ViewRequest{Chosen: s.Shown.Subject}
	if s.Shown.Subject == 0 {
		s.Wish.Page = place.Page(pageLive)
	}
	return s.Place
}

// showView shows a view, unless that needs a run and there are only files. The cursor moves to it.
func (m *Model) showView(v viewNumber) {
	d := &m.display
	if d.files.alone && v != viewLogs {
		m.message.say(d.files.noRun())
		return
	}

	d.showUsualLayout()
	d.showCulprit(v == viewSource)
	m.goTo(d.currentPlace().Showing(int(v), m.history().Chosen(m.scene.Selection())))
}

// returnsTo reports whether backspace retraces the way to a page.
func (d *display) returnsTo(p viewPage) bool {
	to, ok := d.subjects.history.Last()
	return ok && viewPage(to.Shown.Page) == p
}

// returnsToLive reports whether backspace shows the live view.
func (m *Model) returnsToLive() bool {
	goesHome := m.history().Len() == 0 && !m.hasOutcomeAsHome()
	return m.scene.Loaded && (goesHome || m.display.returnsTo(pageLive))
}

// leavingKey returns the key that leaves the subject for a page without one, and keeps the moment.
func (d *display) leavingKey() string {
	to, ok := d.subjects.history.Last()
	if !ok || to.Way == place.Open && to.Shown.Subject == 0 {
		return "backspace"
	}
	return "p"
}

// selectionBeside returns what was selected in the view when the cursor left it for another pane.
func (d *display) selectionBeside() pane.Select {
	was, _ := d.subjects.history.Beside(place.InView)
	return was.Selected
}
