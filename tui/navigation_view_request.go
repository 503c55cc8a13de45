package tui

import (
	"raftscope/internal/explain/facts"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// viewRequest is place.ViewRequest with the cockpit's pages. The moment may not have it: see display.fittingPage.
type viewRequest struct {
	chosen sm.ID // the subject; 0: see subjectTracker.follow
	copy   sm.ID // of an entry, that chosen has replaced: see subjectTracker.liftCopy

	// asked is noPage if the subject decides. Three pages mean more than their names say:
	//   - pageTree is the tree of the chosen election, in place of its voters.
	//   - pageVoters follows the elections until one is won. That one is then chosen.
	//   - pageLive gives the lists as long as there is no load.
	asked viewPage
	since int // see place.ViewRequest

	isCovered bool // by the recap
}

// isEmpty reports whether nothing is open. View 1 then follows the run: see subjectTracker.follow.
func (w viewRequest) isEmpty() bool { return w.chosen == 0 && w.asked == noPage }

// wantsOverview reports whether the user has asked for a page without a subject.
func (u *subjectTracker) wantsOverview() bool { return u.asked == pageLists || u.asked == pageLive }

// wantsTreeOf reports whether the user has left the voters of an election for its tree.
func (u *subjectTracker) wantsTreeOf(id sm.ID) bool {
	return u.asked == pageTree && id != 0 && id == u.chosen
}

// requestPage asks for a page, and keeps the chosen subject.
func (u *subjectTracker) requestPage(p viewPage) { u.asked = p }

// setRequest replaces the request, and forgets how the last one came about.
func (u *subjectTracker) setRequest(w viewRequest) {
	u.viewRequest = w
	u.parked = 0
	u.isHit = false
	u.awaited = awaitedSubject{}
}

// resume chooses the subject that the debugger remembers for a branch, and keeps the page.
func (u *subjectTracker) resume(id sm.ID) { u.chosen = id }

// revisit wishes for nothing but the subject of an earlier slide.
func (u *subjectTracker) revisit(id sm.ID) { u.viewRequest = viewRequest{chosen: id} }

// followElectionsSince lets the table of voters ignore the elections that were won before a number of events.
func (u *subjectTracker) followElectionsSince(events int) { u.since = events }

// watchLoadSince gives up the subject for the live view. From a number of events on, that stays even without a load.
func (u *subjectTracker) watchLoadSince(events int) { u.chosen, u.since = 0, events }

// cover puts the recap over view 1.
func (u *subjectTracker) cover() { u.isCovered = true }

// hideRecap takes the recap away from view 1.
func (u *subjectTracker) hideRecap() { u.isCovered = false }

// keepPage makes what view 1 shows the user's request, unless something is open. Then time can no longer replace it.
func (m *Model) keepPage() {
	u, s := m.subjects(), &m.scene
	if !u.isEmpty() || m.isGuided() || m.display.derived() {
		return
	}

	u.keepShown(s, m.display.panes.pages[viewTree])
}

// keepShown wishes for what a page of view 1 shows.
func (u *subjectTracker) keepShown(s *pane.Scene, shown viewPage) {
	switch {
	case shown == pageVoters && facts.IsLeaderless(s.View):
		u.asked, u.since = pageVoters, s.View.Events()
	case s.Subject != 0:
		u.chosen = s.Subject
	default:
		u.asked = pageLive
	}
}

// keepPresentPage is keepPage at the present of a cluster. Only recorded events can be followed with nothing open.
func (m *Model) keepPresentPage() {
	if m.scene.Mode == pane.Live && m.shown == m.branch() {
		m.keepPage()
	}
}

// recoverSubject follows an undo on a branch with some subjects. If the chosen one is undone too, it returns to the last one that
// the user had during the undone time, and that still exists.
func (m *Model) recoverSubject(old *subjectTracker) {
	hadPage := old.chosen != 0 || old.asked == pageVoters
	isUndone := hadPage && m.subjects().isEmpty()
	if !isUndone || old.wantsOverview() || m.isGuided() {
		return
	}

	v := m.scene.View
	for at := range old.history.Waypoints() {
		if id := at.Shown.Subject; at.Events > v.Events() && (v.Machine(id).Known() || m.isForgotten(id)) {
			m.display.pick(id)
			return
		}
	}
}

// isForgotten reports whether a machine exists, but a long run must load it first.
func (m *Model) isForgotten(id sm.ID) bool { return id != 0 && m.dbg.Window().Lacks(id) }
