package tui

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/voters"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// stall remembers whether the cluster is stalled without a leader, see voters.IsStalled. When that begins, the running election
// becomes the subject, until a node wins or the user picks something else.
type stall struct {
	lasts  bool
	shown  bool // the table has taken the place of the chosen subject
	events int  // of the last moment at which it was shown
}

// followStall keeps the stall up to date, and reports whether it decides the subject. takesOver is false if nothing may replace that.
func (u *subjects) followStall(s *pane.Scene, takesOver bool) bool {
	was := u.stall
	u.stall.lasts = voters.IsStalled(s.View)
	hasBegun := u.stall.lasts && !was.lasts
	u.stall.shown = was.shown && facts.IsLeaderless(s.View) || hasBegun && takesOver

	if u.stall.shown && !u.roots {
		u.stall.events = s.View.Events()
		if s.Node != "" {
			s.Choose(pane.SelectNode(s.View, s.Node))
		}
		showSubject(s, idOf(voters.Campaign(s.View)))
		return true
	}

	hasWinner := was.shown && !u.roots && s.View.Events() > was.events // a step back also leads to a leader
	if won := s.View.Newest(catalog.Election, s.View.NewestLeader()); hasWinner && won.Known() {
		u.chosen, u.awaited = won.ID(), awaited{}
		u.offer(s)
	}
	return false
}

func idOf(m replay.MachineView) sm.ID {
	if !m.Known() {
		return 0
	}
	return m.ID()
}

// placeVoters gives the table of voters the place of the tree, or takes it back.
func (d *display) placeVoters() {
	s, u := d.scene, d.subjects
	if d.derived() || s.Traffic != nil {
		return
	}
	var is pane.View = d.panes.tree
	isElection := s.Subject != u.treeOf && voters.CanShow(s.View, s.View.Machine(s.Subject))
	if isElection || u.stall.shown && !u.roots {
		is = d.panes.voters
	}
	if d.panes.views[viewTree] != is {
		d.panes.views[viewTree] = is
		s.Touch()
	}
}

// showsVoters reports whether the table of voters is on the screen.
func (d *display) showsVoters() bool {
	return d.view == viewTree && !d.showsRecap() && d.panes.views[viewTree] == pane.View(d.panes.voters)
}

// withVoterKeys adds the keys that lead from the table of voters to the tree, and back.
func (d *display) withVoterKeys(all []hint, st *status) []hint {
	isTree := d.view == viewTree && d.scene.Subject != 0 && d.scene.Subject == d.subjects.treeOf
	switch {
	case d.focus != regionSubject, st.pace.on, st.stage.Walk.IsLesson():
		return all
	case isTree:
		return slices.Insert(all, min(1, len(all)), hint{"backspace", "voters"})
	case !d.showsVoters():
		return all
	case d.panes.voters.OnRemedy(d.scene):
		return slices.Insert(all, 0, hint{"enter", "do it"})
	}

	if d.scene.Subject != 0 {
		all = slices.Insert(all, min(1, len(all)), hint{"enter", "tree"})
	}
	if d.subjects.stall.lasts && d.panes.voters.HasRemedies(d.scene) {
		all = slices.Insert(all, 0, hint{"j k", "pick a fix"})
	}
	return all
}
