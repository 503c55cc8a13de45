package events

import (
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/tui/internal/pane"
)

// Keep implements pane.PlaceKeeper.
func (p *Events) Keep(s *pane.Scene, place *grammar.Place) {
	if p.follow(s); p.list.has() {
		place.Line = notes.InstantOf(p.list.t.At(p.list.at + 1))
		place.Cursor = p.list.row + 1
	}
}

// Resume implements pane.PlaceKeeper.
func (p *Events) Resume(s *pane.Scene, place grammar.Place) {
	event := -1 // the cursor stays on the moment
	if place.Line != (grammar.Instant{}) {
		event = notes.AtInstant(place.Line, s.Last).Events() - 1
	}
	p.Return(event, s)
	p.moved = false // the place has its own selection
	if place.Cursor > 0 {
		p.list.row = place.Cursor - 1
		p.list.height = place.Cursor // without one, the first drawing would choose the row
	}
}
