package tui

import (
	"slices"

	"raftscope/internal/debugger"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/tree"
)

// trailMax is the largest number of stops on the way back.
const trailMax = 100

// wish is what the user wants to see in view 1. The moment may not have it: see display.fittingPage.
type wish struct {
	chosen sm.ID // the subject; 0: the newest request

	// asked is noPage if the subject decides. Three pages mean more than their names say:
	//   - pageTree is the tree of the chosen election, in place of its voters.
	//   - pageVoters follows the elections of a stall, whatever is chosen.
	//   - pageLive gives the lists as long as there is no load.
	asked viewPage
}

// stop is a place to which backspace returns.
type stop struct {
	wish
	view     view
	focus    region
	selected pane.Select
	listing  tree.Listing
	arranged tree.Arrangement
	events   int              // of the run when the user left
	from     *debugger.Moment // where a visit began; nil if the clock stayed
}

// trail is the stack of stops, the newest one last.
type trail []stop

func (t *trail) push(s stop) {
	if len(*t) == trailMax {
		*t = (*t)[1:]
	}
	*t = append(*t, s)
}

// top returns the newest stop, or nil.
func (t trail) top() *stop {
	if len(t) == 0 {
		return nil
	}
	return &t[len(t)-1]
}

// uncovered returns the page that the user has asked for, apart from the recap. That covers the page from which it was opened.
func (u *subjects) uncovered() viewPage {
	if u.asked != pageRecap {
		return u.asked
	}
	if below := u.trail.top(); below != nil && below.asked != pageRecap {
		return below.asked
	}
	return noPage
}

// wantsOverview reports whether the user has asked for a page without a subject.
func (u *subjects) wantsOverview() bool {
	p := u.uncovered()
	return p == pageLists || p == pageLive
}

// wantsTreeOf reports whether the user has left the voters of an election for its tree.
func (u *subjects) wantsTreeOf(id sm.ID) bool {
	return u.uncovered() == pageTree && id != 0 && id == u.chosen
}

// ask asks for a page, and keeps the chosen subject.
func (u *subjects) ask(s *pane.Scene, p viewPage) {
	if u.asked != p {
		u.asked = p
		s.Touch()
	}
}

// leaveAt adds a stop to the trail, and uncovers view 1.
func (u *subjects) leaveAt(s *pane.Scene, here stop) {
	u.ask(s, u.uncovered())
	u.trail.push(here)
}

// leave remembers the way back to what is on the screen.
func (d *display) leave() { d.subjects.leaveAt(d.scene, d.here()) }

// here returns the stop for what is on the screen.
func (d *display) here() stop {
	s, u := d.scene, d.subjects
	here := stop{
		wish: wish{s.Subject, u.asked}, view: d.view, focus: d.focus, selected: s.Selection(),
		listing: d.panes.tree.Listing(), arranged: d.panes.tree.Arrangement(), events: s.End.Events(),
	}
	if here.wish == (wish{}) { // otherwise a later request would take the place of the overview
		here.asked = pageLive
	}
	return here
}

// back returns to the previous stop. From the first one, it goes to the overview.
func (m *Model) back() {
	m.message.clear() // it was about the subject

	d, u := &m.display, m.subjects()
	switch {
	case d.derived():
		m.jump(d.showFindings(m.current().Run()))
	case d.view == viewTime && d.panes.times.Back():
		d.enter(regionSubject)
	case u.asked == pageRecap && d.view != viewTree:
		d.show(viewTree)
	case len(u.trail) > 0:
		to := *u.trail.top()
		u.ask(d.scene, u.uncovered())
		u.trail = u.trail[:len(u.trail)-1]
		m.returnTo(to)
	case d.view == viewTree && d.panes.pages[viewTree] == pageLive:
		m.showOverview(pageLists)
	default:
		m.showOverview(pageLive)
	}
}

// showOverview shows a page without a subject.
func (m *Model) showOverview(p viewPage) {
	m.display.view = viewTree
	m.subjects().ask(&m.scene, p)
	m.follow()
	m.display.enter(regionSubject)
}

// returnTo shows a stop as the user left it.
func (m *Model) returnTo(to stop) {
	d, u := &m.display, m.subjects()
	if to.from != nil {
		m.travelFor(*to.from, m.scene.Unmoved)
	}
	d.view = to.view
	d.focus = regionSubject

	switch to.asked {
	case pageRecap: // the user did not choose the subject behind it
		d.pick(0)
		m.openRecap()
		m.look()
		d.enter(regionSubject)
		return
	case pageLists, pageLive:
		d.panes.tree.List(to.listing)
		u.ask(d.scene, to.asked)
		m.follow()
	default:
		d.pickOn(to.asked, to.chosen)
		d.panes.tree.Restore(to.arranged)
	}
	d.focus = to.focus
	m.scene.Choose(to.selected)
}

// recoverSubject follows an undo on a branch with some subjects. If the chosen one is undone too, it returns to the last one that
// the user had during the undone time, and that still exists.
func (m *Model) recoverSubject(old *subjects) {
	isUndone := old.chosen != 0 && m.subjects().chosen == 0
	if !isUndone || old.wantsOverview() || m.isGuided() {
		return
	}

	v := m.scene.View
	for _, at := range slices.Backward(old.trail) {
		if at.events > v.Events() && v.Machine(at.chosen).Known() {
			m.display.pick(at.chosen)
			return
		}
	}
}

// returnsToLive reports whether backspace shows the live view.
func (d *display) returnsToLive() bool {
	if to := d.subjects.trail.top(); to != nil {
		return d.scene.Loaded && to.view == viewTree && to.asked == pageLive
	}
	return d.scene.Loaded
}
