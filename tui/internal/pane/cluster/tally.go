package cluster

import (
	"slices"

	"raftscope/internal/explain/narrate"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// tally is the count of a node's election. The zero value is none.
type tally struct {
	narrate.Ballot
	title  string
	voters []string
	won    bool
}

// tallyOf returns the tally of a candidate. That of a winner stays for the instant of its win, or while heartbeats are shown.
func tallyOf(s *pane.Scene, node string) tally {
	v := s.View
	e := v.Newest(catalog.Election, node)
	if !e.Known() || v.Timeline().Traced() {
		return tally{}
	}
	won := e.StateName() == catalog.Won && v.Node(node).Role == catalog.Leader && (s.Heartbeats || e.Since() == v.Now())
	if !e.Open() && !won {
		return tally{}
	}
	kind, title := narrate.RequestKind(e), "votes "
	if kind == catalog.PreVoteRPC {
		title = "pre-votes "
	}
	return tally{narrate.BallotOf(v, e, kind), title, v.Timeline().At(e.BornEvent() + 1).Voters(node), won}
}

// draw draws a sign for each voter, in the order of the rows, and how many the node needs. It returns the column for what
// follows, or x if there is no room before end.
func (t *tally) draw(c grid.Canvas, x, y, end int, node string) int {
	if len(t.voters) == 0 || x+len(t.title)+len(t.voters) > end {
		return x
	}
	x = c.Text(x, y, theme.Ink, t.title)
	for _, name := range t.voters {
		switch {
		case name == node || slices.Contains(t.Granted, name):
			x = c.Rune(x, y, theme.Good|grid.Strong, theme.Done)
		case slices.Contains(t.Denied, name) || slices.Contains(t.Silent, name):
			x = c.Rune(x, y, theme.Bad, theme.Failed)
		default:
			x = c.Rune(x, y, theme.Soft, theme.Waiting)
		}
	}
	if needs := " needs "; !t.won && x+len(needs)+len(t.Needs()) <= end {
		x = c.Text(c.Text(x, y, theme.Soft, needs), y, theme.Soft, t.Needs())
	}
	return x + 2
}
