package logs

import (
	"raftscope/replay/grammar"
	"raftscope/tui/internal/pane"
)

// Keep implements pane.PlaceKeeper. A cell without an entry selects its node, so the place needs its index too.
func (p *View) Keep(s *pane.Scene, place *grammar.Place) {
	p.read(s)
	place.Top = int(p.top)
	switch at := p.at(s); {
	case p.winners.picked != "":
		place.List = grammar.ListWinners
	case s.Node != "" && at.index != p.logs.Last:
		place.Cursor = int(at.index)
	}
}

// Resume implements pane.PlaceKeeper.
func (p *View) Resume(s *pane.Scene, place grammar.Place) {
	p.cursor.index = uint64(place.Cursor)
	p.Enter(s)
	p.top = uint64(place.Top)
	p.moved = p.moved || place.Cursor > 0
	if place.List == grammar.ListWinners {
		p.AskWhoCanWin(s, s.Node)
	}
}
