package cluster

import (
	"strconv"

	"raftscope/internal/explain/facts"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// voteTally is the count of a node's election. The zero value is none.
type voteTally struct{ facts.Ballot }

// tallyOf returns the tally of a candidate. That of a winner stays for the instant of its win, or while heartbeats are shown.
func tallyOf(s *pane.Scene, node string) voteTally {
	v := s.View
	e := v.Newest(catalog.Election, node)
	if !e.Known() || v.Timeline().Traced() || leavesVotesToTable(s) {
		return voteTally{}
	}
	won := e.StateName() == catalog.Won && v.Node(node).Role == catalog.Leader && (s.Heartbeats || e.Since() == v.Now())
	if !e.Open() && !won || !facts.HasAllRequests(v, e) {
		return voteTally{}
	}
	return voteTally{facts.BallotOf(v, e)}
}

// leavesVotesToTable reports whether a lesson shows the table of voters. That has the votes in words.
func leavesVotesToTable(s *pane.Scene) bool { return s.HasVoters && facts.InLesson(s.View) }

// draw draws a sign for each voter, in the order of the rows, and how many the node needs. It returns the column for what
// follows, or x if there is no room before end.
func (t *voteTally) draw(c grid.Canvas, x, y, end int, _ string) int {
	title := "votes "
	if t.IsPreVote() {
		title = "pre-votes "
	}
	if len(t.Votes) == 0 || x+len(title)+len(t.Votes) > end {
		return x
	}

	x = c.Text(x, y, theme.Ink, title)
	for _, vote := range t.Votes {
		sign, style := pane.AnswerSign(vote.Answer)
		x = c.Rune(x, y, style, sign)
	}
	if needs := " needs " + strconv.Itoa(t.Needs()); t.Election.Open() && x+len(needs) <= end {
		x = c.Text(x, y, theme.Soft, needs)
	}
	return x + 2
}
