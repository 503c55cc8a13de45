package recap

import (
	"slices"

	"raftscope/replay/grammar"
	"raftscope/tui/internal/pane"
)

// Keep implements pane.PlaceKeeper. It does not count notes, because the new one gets a row too.
func (p *Pane) Keep(_ *pane.Scene, place *grammar.Place) {
	if len(p.rows) == 0 {
		return
	}

	place.Line = grammar.Instant{At: p.selected().at, IsCut: true}
	for _, r := range p.rows[:p.list.At+1] {
		if r.countsAt(place.Line) {
			place.Line.Events++
		}
	}
}

// Resume implements pane.PlaceKeeper.
func (p *Pane) Resume(_ *pane.Scene, place grammar.Place) {
	p.kept = place.Line
	p.setRows(p.rows)
}

func (r outcomeRow) countsAt(line grammar.Instant) bool {
	return r.at == line.At && r.place.Note.Text == ""
}

// keptRow returns the row that Resume has asked for, or -1.
func (p *Pane) keptRow() int {
	if p.kept == (grammar.Instant{}) {
		return -1
	}

	seen := 0
	return slices.IndexFunc(p.rows, func(r outcomeRow) bool {
		if r.countsAt(p.kept) {
			seen++
		}
		return r.at == p.kept.At && seen >= p.kept.Events
	})
}
