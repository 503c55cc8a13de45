package logs

import (
	"time"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// View is the logs view. It implements pane.View.
type View struct {
	pane.Base
	cursor  logCursor
	moved   bool   // the user has chosen an entry or a truncation, so it stays on the screen
	top     uint64 // the first entry on the screen; 0: the newest ones are
	winners winnersTable

	unreadable bool // reading old entries has failed

	// Of the last drawing:
	focused bool
	logs    pane.NodeLogs
	facts   []factRow
	peers   map[string]replay.PeerProgress // what the leader knows of the others
	lay     gridLayout

	lostSpots []lostSpot
}

// New returns the view. It shows the newest entries until one is chosen.
func New() *View { return &View{logs: pane.NodeLogs{Recalls: true}} }

// Move implements pane.TimelineMover.
func (p *View) Move(*replay.Timeline) {
	p.logs, p.facts, p.peers = pane.NodeLogs{Recalls: true, Old: p.logs.Old}, nil, nil
	p.winners = winnersTable{asked: p.winners.asked, picked: p.winners.picked}
}

func (p *View) read(s *pane.Scene) {
	p.logs.Read(s)
	p.winners.read(s)

	if _, ok := p.chosenRemoval(s); ok { // a breakpoint can select it while this view is open
		p.moved = true
	}
}

// FullWidth implements pane.Sized. The logs make room for an explanation.
func (*View) FullWidth() int { return 0 }

// GoodHeight implements pane.Sized. Who can win only matters more than the narration while the user looks at it.
func (p *View) GoodHeight(*pane.Scene) int {
	if p.winners.picked == "" {
		return 0
	}
	return p.logRows() + winnersLayout{rows: len(p.winners.rows), prose: proseRows}.height()
}

// Draw implements pane.Pane.
func (p *View) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	w, h := c.Size()
	if w <= 0 || h <= 0 {
		return
	}
	p.focused = focused
	p.lostSpots = p.lostSpots[:0]
	p.read(s)
	p.readFacts(s)
	at := p.at(s)
	p.arrange(w, h, &at)
	p.cursor = at

	above := c.Rows(0, h-p.lay.ballot.height())
	inLogs := focused && p.winners.picked == ""
	p.drawHeader(above, at, inLogs)
	p.drawEntries(above, s, at, inLogs)
	p.lay.ballot.top = p.drawFacts(above) + p.lay.ballot.gap
	p.drawBallot(c, focused)
}

// Headline implements pane.View. It says who can win, or else how the logs differ.
func (p *View) Headline(s *pane.Scene) narrate.Headline {
	p.read(s)
	if p.winners.isShown() {
		return p.winners.outlook.Headline()
	}
	return p.logs.HeadlineIn(s)
}

// Busy implements pane.Worker. Until an entry is chosen, the view shows the newest entries. What is selected
// may have no row anymore, but keys must act on what the cursor is on.
func (p *View) Busy(s *pane.Scene) bool {
	if !p.focused || p.moved || p.lay.to == 0 || p.winners.picked != "" {
		return false
	}
	p.read(s)
	return p.at(s).index+p.lay.to-p.lay.from < p.logs.Last
}

// Work implements pane.Worker. It moves the cursor to the newest entry.
func (p *View) Work(s *pane.Scene, _ time.Duration) pane.Action {
	if !p.Busy(s) {
		return nil
	}
	return p.pick(logCursor{p.at(s).node, p.logs.Last})
}
