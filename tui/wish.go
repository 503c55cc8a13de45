package tui

import (
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// wish is place.Wish with the cockpit's pages. The moment may not have it: see display.fittingPage.
type wish struct {
	chosen sm.ID // the subject; 0: see subjects.follow
	copy   sm.ID // of an entry, that chosen has replaced: see subjects.liftCopy

	// asked is noPage if the subject decides. Three pages mean more than their names say:
	//   - pageTree is the tree of the chosen election, in place of its voters.
	//   - pageVoters follows the elections of a stall, whatever is chosen.
	//   - pageLive gives the lists as long as there is no load.
	asked viewPage

	isCovered bool // by the recap
}

// wantsOverview reports whether the user has asked for a page without a subject.
func (u *subjects) wantsOverview() bool { return u.asked == pageLists || u.asked == pageLive }

// wantsTreeOf reports whether the user has left the voters of an election for its tree.
func (u *subjects) wantsTreeOf(id sm.ID) bool {
	return u.asked == pageTree && id != 0 && id == u.chosen
}

// ask asks for a page, and keeps the chosen subject.
func (u *subjects) ask(s *pane.Scene, p viewPage) {
	if u.asked != p {
		u.asked = p
		s.Touch()
	}
}

// want replaces the wish, and forgets how the last one came about.
func (u *subjects) want(s *pane.Scene, w wish) {
	u.wish = w
	u.cameWithJump = false
	u.awaited = awaited{}
	u.offered = offered{}
	s.Touch()
}

// uncover takes the recap away from view 1.
func (u *subjects) uncover(s *pane.Scene) {
	if u.isCovered {
		u.isCovered = false
		s.Touch()
	}
}

// recoverSubject follows an undo on a branch with some subjects. If the chosen one is undone too, it returns to the last one that
// the user had during the undone time, and that still exists.
func (m *Model) recoverSubject(old *subjects) {
	isUndone := old.chosen != 0 && m.subjects().chosen == 0
	if !isUndone || old.wantsOverview() || m.isGuided() {
		return
	}

	v := m.scene.View
	for at := range old.history.Waypoints() {
		if at.Events > v.Events() && v.Machine(at.Shown.Subject).Known() {
			m.display.pick(at.Shown.Subject)
			return
		}
	}
}
