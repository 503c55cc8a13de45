package logs

import (
	"raftscope/internal/explain/facts"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// logCursor is a place in a log. There may be no entry.
type logCursor struct {
	node  string
	index uint64
}

// chosen returns the place of what is selected. It reports false if that has none here.
func (p *View) chosen(s *pane.Scene) (at logCursor, ok bool) {
	if at, ok := p.chosenRemoval(s); ok {
		return at, true
	}

	m := s.Machine()
	if m.Known() && m.Kind().Ordinary() == catalog.Exec {
		m = s.View.Of(s.View.Outcome(m.Machine).Entry)
	}
	if !m.Known() || m.Kind().Ordinary() != catalog.Entry || p.logs.Find(m.Node()) == nil {
		return logCursor{}, false
	}
	_, index, _ := m.Position()
	return logCursor{m.Node(), min(index, p.logs.Last)}, true
}

// chosenRemoval returns the place of the first entry that a selected truncation removes. It reports false if none is selected.
func (p *View) chosenRemoval(s *pane.Scene) (at logCursor, ok bool) {
	m := s.Machine()
	if !facts.IsKind(m, catalog.Truncate) || p.logs.Find(m.Node()) == nil {
		return logCursor{}, false
	}
	first, _, ok := m.Range()
	return logCursor{m.Node(), min(first, p.logs.Last)}, ok && first > 0
}

// at returns where the cursor is: on what is selected, if that has a place here.
func (p *View) at(s *pane.Scene) logCursor {
	if at, ok := p.chosen(s); ok {
		return at
	}
	l, at := &p.logs, p.cursor
	if s.Node != "" {
		at.node = s.Node
	}
	if best := l.Best(); best != nil && l.Find(at.node) == nil {
		at.node = best.Name
	}
	if at.index == 0 || at.index > l.Last {
		at.index = l.Last
	}
	return at
}

// Enter implements pane.Pane. It scrolls to what is selected.
func (p *View) Enter(s *pane.Scene) pane.Action {
	p.read(s)
	if p.winners.picked != "" && p.winners.picked == s.Node {
		return p.pickRow(s, p.winners.row())
	}

	p.winners.asked = false
	if lost := p.chosenLost(s); lost != nil {
		return p.pickLost(lost)
	}
	_, p.moved = p.chosen(s)
	return p.pick(p.at(s))
}

// Do implements pane.Pane.
func (p *View) Do(v keys.Verb, s *pane.Scene) pane.Action {
	p.read(s)
	at := p.cursor
	if p.logs.Find(at.node) == nil {
		at = p.at(s)
	}
	if a, ok := p.doInBallot(v, s, at); ok {
		return a
	}
	if a, ok := p.doOnLost(v, s, at); ok {
		return a
	}

	switch v {
	case pane.Up, pane.Down, pane.PageUp, pane.PageDown:
		at = p.entry(at, pane.Distance(v, p.lay.rows-2))
	case pane.Top:
		at.index = max(1, p.logs.First)
	case pane.Bottom:
		at.index, p.top = p.logs.Last, 0
	case pane.Fold:
		at.node = p.logs.Next(at.node, -1)
	case pane.Unfold:
		at.node = p.logs.Next(at.node, 1)
	case pane.Open:
		if open := p.logs.OpenForgotten(at.node, at.index); open != nil {
			return open
		}
		if a, ok := p.pick(at).(pane.Select); ok && a.Machine != 0 {
			return pane.OpenSubject{Machine: a.Machine}
		}
		return nil
	default:
		return nil
	}
	p.moved = v != pane.Bottom
	return p.pick(at)
}

// entry returns the cursor on an entry further down, or up if by is negative.
func (p *View) entry(at logCursor, by int) logCursor {
	if by < 0 {
		at.index -= min(at.index, uint64(-by))
		at.index = max(at.index, p.logs.First, 1)
	} else {
		at.index += min(uint64(by), p.logs.Last-min(at.index, p.logs.Last))
	}
	return at
}

// pick moves the cursor. It selects the entry there, or the node if there is none.
func (p *View) pick(at logCursor) pane.Action {
	if at.node == "" {
		return nil
	}
	p.cursor = at
	p.winners.picked = ""
	p.Touch()
	return p.logs.Select(at.node, at.index)
}

// Click implements pane.Pane.
func (p *View) Click(x, y int, s *pane.Scene) (pane.Action, bool) {
	lay := &p.lay
	p.read(s)
	if row := y - lay.ballot.top - 1; p.winners.isShown() && 0 <= row && row < lay.ballot.rows {
		return p.pickRow(s, lay.ballot.first+row), true
	}

	for _, spot := range p.lostSpots {
		if entry := s.View.Machine(spot.entry); spot.Contains(x, y) && entry.Known() {
			return p.pickLost(entry.Machine), true
		}
	}

	at := p.at(s)
	if i := lay.first + (x-lay.cells)/max(1, lay.cellW); x >= lay.cells && i < min(lay.more, len(p.logs.Nodes)) {
		at.node = p.logs.Nodes[i].Name
	}
	for index := lay.from; index > 0 && index <= lay.to; index++ {
		if lay.y(index) == y {
			at.index, p.moved = index, true
			return p.pick(at), true
		}
	}
	return nil, false
}

// Wheel implements pane.Pane. The cursor moves too, so that it stays on the screen.
func (p *View) Wheel(lines int, s *pane.Scene) pane.Action {
	p.read(s)
	p.moved = true
	return p.pick(p.entry(p.at(s), lines))
}

// Copy implements pane.Pane. It returns "n1 2/5 set x=1 stored", or the explanation of a candidate.
func (p *View) Copy(s *pane.Scene) string {
	if row := p.winners.row(); row >= 0 {
		return grid.Clean(p.winners.outlook.Explain(p.winners.rows[row]))
	}
	if lost := p.chosenLost(s); lost != nil {
		return pane.EntryText(s.View.Of(lost))
	}
	if e := s.View.Machine(p.logs.Select(p.Cell(s)).Machine); e.Known() {
		return pane.EntryText(e)
	}
	return ""
}

// Cell implements pane.LogPane.
func (p *View) Cell(s *pane.Scene) (node string, index uint64) {
	p.read(s)
	if p.winners.picked != "" {
		return p.winners.picked, 0
	}
	at := p.at(s)
	return at.node, at.index
}
