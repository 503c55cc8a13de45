package tui

import (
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
	events int // of the last moment at which it was shown
}

// followStall keeps the stall up to date, and reports whether it decides the subject. takesOver says whether it may replace that.
func (u *subjects) followStall(s *pane.Scene, takesOver func() bool) bool {
	if u.isCovered { // the clock is paused meanwhile
		return u.asked == pageVoters
	}

	was := u.stall
	wasShown := u.asked == pageVoters
	u.stall.lasts = voters.IsStalled(s.View)
	hasBegun := u.stall.lasts && !was.lasts
	stays := wasShown && facts.IsLeaderless(s.View)
	opens := hasBegun && takesOver() && !u.wantsOverview()

	if stays || opens {
		u.ask(s, pageVoters)
		u.stall.events = s.View.Events()
		if s.Node != "" {
			s.Choose(pane.SelectNode(s.View, s.Node))
		}
		showSubject(s, idOf(voters.Campaign(s.View)))
		return true
	}

	if !wasShown {
		return false
	}

	u.ask(s, noPage)
	hasWinner := s.View.Events() > was.events // a step back also leads to a leader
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

// voterKeys returns the key that leads from the table of voters to a fix or to the tree, or the one that leads back.
func (d *display) voterKeys() []hint {
	s := d.scene
	isOnTreesRoot := d.page() == pageTree && d.subjects.wantsTreeOf(s.Subject) && s.Selected == s.Subject
	switch {
	case isOnTreesRoot && d.returnsTo(pageVoters):
		return []hint{{"backspace", "voters"}, hintFor("backspace")}
	case d.page() != pageVoters:
	case d.panes.voters.OnRemedy(s):
		return []hint{{"enter", "do it"}}
	case d.subjects.stall.lasts && d.panes.voters.HasRemedies(s):
		return []hint{{"j k", "pick a fix"}, {"j k", "fixes"}}
	case s.Subject != 0:
		return []hint{{"enter", "tree"}}
	}
	return nil
}
