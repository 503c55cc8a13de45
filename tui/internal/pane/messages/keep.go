package messages

import (
	"raftscope/replay/grammar"
	"raftscope/tui/internal/pane"
)

// Keep implements pane.PlaceKeeper. The rows follow the cursor, so only the lanes are scrolled.
func (p *Pane) Keep(s *pane.Scene, kept *grammar.Place) {
	kept.Top = p.scrolled
	pic := p.layout(s)
	if !p.moved || len(pic.rows) == 0 {
		return
	}

	row := p.row(pic)
	kept.Line = grammar.Instant{At: pic.rows[row].first, IsCut: true}
	for i := range row + 1 {
		if pic.rows[i].first == kept.Line.At {
			kept.Line.Events++
		}
	}
}

// Resume implements pane.PlaceKeeper.
func (p *Pane) Resume(s *pane.Scene, kept grammar.Place) {
	p.scrolled = kept.Top % max(1, len(s.View.Roster()))
	p.chosen = s.Selected
	p.moved = kept.Line != grammar.Instant{}
	p.cursor = cursorPosition{machine: s.Selected, at: kept.Line.At, nth: kept.Line.Events}
}

// nthRow returns the row of a place that counts the rows of its time, or -1.
func (pic *sequenceDiagram) nthRow(at cursorPosition) int {
	seen := 0
	for i := range pic.rows {
		if pic.rows[i].first != at.at {
			continue
		}
		if seen++; seen == at.nth {
			return i
		}
	}
	return -1
}
