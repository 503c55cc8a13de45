package draw

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// wonElection is an election that was won at the moment of a panel. The zero value is none.
type wonElection struct {
	text   string   // "n3 wins term 3"
	voters []string // the other nodes whose votes have counted
}

// victoryAt returns the election that was won in the last instant of a view.
func victoryAt(v replay.View) (won wonElection) {
	leader := v.Node(v.NewestLeader())
	life := v.Newest(catalog.Node, leader.Name)
	if leader.Name == "" || !life.Known() {
		return won
	}
	if event, _, ok := life.Entered(catalog.NodeLeader); !ok || v.Timeline().EndOfInstant(event) < v.Events() {
		return won
	}

	won.text = clean(leader.Name) + " wins " + termText(leader.Term)
	if election := v.Newest(catalog.Election, leader.Name); election.Known() && facts.HasAllRequests(v, election) {
		won.voters = facts.BallotOf(v, election).Peers(facts.Granted)
	}
	return won
}

// caption returns what stands above a panel: "at 3.410 s: n3 wins term 3".
func (l *logsPanel) caption() string {
	if l.won.text == "" {
		return "at " + l.time
	}
	return "at " + l.time + ": " + l.won.text
}

// vote marks a node that has voted for the winner.
func (p *logsPicture) vote(l *logsPanel, node string, at Point) {
	if slices.Contains(l.won.voters, node) {
		p.marks.voted = true
		p.checkMark(at)
	}
}

func (p *logsPicture) checkMark(at Point) {
	p.Line(Ink, 2, Pt(at.X-5, at.Y), Pt(at.X-1.5, at.Y+4), Pt(at.X+5, at.Y-5))
}
