package tui

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/voters"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// hasWorkingLeader reports whether a node leads, and reaches a majority.
func hasWorkingLeader(v replay.View) bool {
	leader := v.NewestLeader()
	if leader == "" {
		return false
	}
	q := v.Quorum(leader)
	return q.Majority(q.Reaches)
}

// showsVoters reports whether the user follows the elections, and their page exists at a moment.
func (u *subjectTracker) showsVoters(v replay.View) bool {
	return u.asked == pageVoters && (v.Events() >= u.since || facts.IsLeaderless(v) && voters.Campaign(v).Known())
}

// followElections returns the subject of that page: the election that was won, and until then the one that says most. It may be 0.
func (u *subjectTracker) followElections(s *pane.Scene) sm.ID {
	v := s.View
	if u.chosen == 0 {
		u.chosen = firstWon(v, u.since)
	}
	if facts.IsIn(v.Machine(u.chosen), catalog.Won) {
		return u.chosen
	}

	campaign := idOf(voters.Campaign(v))
	if s.Node == "" { // no voter is selected yet
		s.Choose(pane.Select{Machine: campaign})
	}
	return campaign
}

// firstWon returns the first election that was won after a number of events, or 0.
func firstWon(v replay.View, events int) (first sm.ID) {
	for election := range v.Recent(catalog.Election, "", searchedMax) {
		if !facts.IsIn(election, catalog.Won) {
			continue
		}
		if facts.LastMove(election) < events {
			break
		}
		first = election.ID()
	}
	return first
}

// stalledCampaign returns the running election if the lack of a leader matters more than anything else, or else 0.
func stalledCampaign(s *pane.Scene) sm.ID {
	if s.Guided || !voters.IsStalled(s.View) {
		return 0
	}
	return idOf(voters.Campaign(s.View))
}

// awaitsWinner reports whether view 1 has the voters, and an election is still to be won.
func (d *display) awaitsWinner() bool {
	v := d.scene.View
	election := v.Machine(d.scene.Subject)
	if d.panes.pages[viewTree] != pageVoters || facts.IsIn(election, catalog.Won) {
		return false
	}
	return facts.IsOpen(election) || !hasWorkingLeader(v)
}

// nobodyCanWin is the message for a key that would wait for an election in vain.
const nobodyCanWin = "nobody can win until a fault ends. To run anyway, press space"

// isHopeless reports whether nobody can win an election until the user ends a fault.
func isHopeless(v replay.View) bool {
	_, isStalemate := facts.StalemateOf(v)
	return isStalemate && voters.IsStalled(v) && !facts.AwaitsExpiry(v)
}

func idOf(m replay.MachineView) sm.ID {
	if !m.Known() {
		return 0
	}
	return m.ID()
}

// voterKeys returns the key that leads from the table of voters to a fix or to the tree, or the one that leads back.
func (d *display) voterKeys() []keyHint {
	s := d.scene
	isOnTreesRoot := d.page() == pageTree && d.subjects.wantsTreeOf(s.Subject) && s.Selected == s.Subject
	switch {
	case isOnTreesRoot && d.returnsTo(pageVoters):
		return []keyHint{{"backspace", "voters"}, hintFor("backspace")}
	case d.page() != pageVoters:
	case d.panes.voters.OnRemedy(s):
		return []keyHint{{"enter", "do it"}}
	case voters.IsStalled(s.View) && d.panes.voters.HasRemedies(s):
		return []keyHint{{"j k", "pick a fix"}, {"j k", "fixes"}}
	case s.Subject != 0:
		return []keyHint{{"enter", "tree"}}
	}
	return nil
}
