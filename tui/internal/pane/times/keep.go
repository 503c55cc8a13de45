package times

import (
	"raftscope/replay/grammar"
	"raftscope/tui/internal/pane"
)

// Keep implements pane.PlaceKeeper. The place has the selected write already.
func (p *Pane) Keep(_ *pane.Scene, place *grammar.Place) {
	switch on := p.mark(); {
	case p.opened != nil:
		place.List = grammar.ListWrites
		place.Line.At = p.opened.period.From + p.opened.period.Took()/2
	case !p.moved:
	case on.isFate:
		place.Cursor = on.row + 1
	default:
		place.Line.At = on.middle
	}
}

// Resume implements pane.PlaceKeeper. The figures are still to come.
func (p *Pane) Resume(s *pane.Scene, place grammar.Place) {
	isOnWrite := pane.IsWrite(s.Machine()) && place.Row.Form != 0
	switch {
	case place.List == grammar.ListWrites:
		p.reopens = &cursorMark{middle: place.Line.At}
		p.wanted = cursorMark{write: s.Selected}
	case place.Cursor > 0:
		p.wanted = cursorMark{isFate: true, row: place.Cursor - 1}
	case place.Line.At > 0:
		p.wanted = cursorMark{middle: place.Line.At}
	case isOnWrite:
		p.wanted = cursorMark{write: s.Selected}
	default:
		return
	}
	p.moved = true
}

// reopen opens the period that Resume has asked for, and reports whether it has.
func (p *Pane) reopen() bool {
	if p.reopens == nil {
		return false
	}

	p.restore(*p.reopens)
	p.reopens = nil
	period := p.period()
	if period != nil {
		p.open(period)
	}
	return period != nil
}
