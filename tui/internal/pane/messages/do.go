package messages

import (
	"slices"
	"strings"

	"raftscope/internal/explain/sequence"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// Do implements pane.Pane.
func (p *Pane) Do(v keys.Verb, s *pane.Scene) pane.Action {
	switch v {
	case pane.Up, pane.Down, pane.PageUp, pane.PageDown:
		return p.Wheel(pane.Distance(v, p.h-2), s)
	case pane.Top:
		p.moved, p.cursor = true, cursorPosition{}
		return p.to(s, p.layout(s), 0)
	case pane.Bottom:
		p.moved = false
		p.Touch()
		return p.Enter(s)
	case pane.Fold:
		return p.sideways(s, -1)
	case pane.Unfold:
		return p.sideways(s, 1)
	case pane.Open:
		if m := p.machine(p.layout(s)); m != nil {
			return pane.OpenSubject{Machine: m.ID()}
		}
	case verbGo:
		if pic := p.layout(s); len(pic.rows) > 0 {
			r := &pic.rows[p.row(pic)]
			return pane.GoTo{Events: s.View.Timeline().AtTime(r.last).Events()}
		}
	}
	return nil
}

// to puts the cursor on a row. On the moment shown, it follows that again.
func (p *Pane) to(s *pane.Scene, pic *sequenceDiagram, i int) pane.Action {
	if len(pic.rows) == 0 {
		return nil
	}
	i = max(0, min(i, len(pic.rows)-1))
	r := &pic.rows[i]
	p.moved, p.cursor = i != pic.now, cursorPosition{machine: r.id(), at: r.first}
	p.Touch()
	return p.choose(s, pic, i)
}

// message returns the message that the cursor selects in a row, or nil if the row is about something else.
func (p *Pane) message(pic *sequenceDiagram, row int) (first *messageArrow) {
	for _, l := range pic.leaving(row) {
		if l.Machine.ID() == p.chosen {
			return l
		}
		if l.Machine == pic.rows[row].machine {
			first = l
		}
	}
	return first
}

// machine returns what the cursor is on, or nil.
func (p *Pane) machine(pic *sequenceDiagram) *replay.Machine {
	if len(pic.rows) == 0 {
		return nil
	}
	row := p.row(pic)
	if l := p.message(pic, row); l != nil {
		return l.Machine
	}
	return pic.rows[row].machine
}

// choose selects what a row is about. A message stays selected, whatever a fault does to it.
func (p *Pane) choose(s *pane.Scene, pic *sequenceDiagram, row int) pane.Action {
	m := pic.rows[row].machine
	if l := p.message(pic, row); l != nil {
		m, p.chosen = l.Machine, l.Machine.ID()
	}
	if m == nil {
		return nil
	}
	return pane.SelectMachine(s.View, m)
}

// sideways selects the next message in the row of the cursor. After the last one, it scrolls.
func (p *Pane) sideways(s *pane.Scene, by int) pane.Action {
	pic := p.layout(s)
	row := p.row(pic)
	all := pic.leaving(row)
	to := slices.Index(all, p.message(pic, row)) + by
	if len(all) < 2 || to == -1 || to == len(all) {
		return p.scroll(s, by)
	}
	p.chosen = all[max(0, to)].Machine.ID()
	p.Touch()
	return p.choose(s, pic, row)
}

// scroll moves sideways if there are more nodes than fit.
func (p *Pane) scroll(s *pane.Scene, by int) pane.Action {
	if all := len(s.View.Roster()); len(lanes(s, p.w, p.scrolled)) < all {
		p.scrolled = (p.scrolled + by + all) % all
		p.Touch()
	}
	return nil
}

// Enter implements pane.Pane.
func (p *Pane) Enter(s *pane.Scene) pane.Action {
	pic := p.layout(s)
	if len(pic.rows) == 0 {
		return nil
	}
	return p.choose(s, pic, p.row(pic))
}

// Click implements pane.Pane.
func (p *Pane) Click(_, y int, s *pane.Scene) (pane.Action, bool) {
	pic := p.layout(s)
	if y < 1 {
		return nil, false
	}
	row := p.top(pic, p.row(pic)) + y - 1
	return p.to(s, pic, row), row < len(pic.rows)
}

// Wheel implements pane.Pane. It moves the cursor.
func (p *Pane) Wheel(lines int, s *pane.Scene) pane.Action {
	pic := p.layout(s)
	return p.to(s, pic, p.row(pic)+lines)
}

// Copy implements pane.Pane. It returns what happens in the row of the cursor.
func (p *Pane) Copy(s *pane.Scene) string {
	pic := p.layout(s)
	if len(pic.rows) == 0 {
		return ""
	}
	row := p.row(pic)
	var all []string
	for _, i := range pic.rows[row].notes {
		n := &pic.Notes[i]
		all = append(all, n.Node+" "+n.Text)
	}
	for i := range pic.lines {
		l := &pic.lines[i]
		switch {
		case l.sent == row && l.Fate == sequence.Lost:
			all = append(all, l.From+" to "+l.To+": "+l.Text+", lost")
		case l.sent == row:
			all = append(all, l.From+" to "+l.To+": "+l.Text)
		case l.arrives == row:
			all = append(all, l.To+" gets from "+l.From+": "+l.Text)
		}
	}
	return grid.Clean(strings.Join(all, "; "))
}
