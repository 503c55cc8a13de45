package messages

import (
	"strings"

	"raftscope/internal/explain/sequence"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// Do implements pane.Pane.
func (p *Pane) Do(v keys.Verb, s *pane.Scene) pane.Action {
	page := max(1, p.h-2)
	switch v {
	case pane.Up:
		return p.move(s, -1)
	case pane.Down:
		return p.move(s, 1)
	case pane.PageUp:
		return p.move(s, -page)
	case pane.PageDown:
		return p.move(s, page)
	case pane.Top:
		p.moved, p.cursor = true, place{}
		return p.to(s, p.layout(s), 0)
	case pane.Bottom:
		p.moved = false
		p.version++
		return p.Enter(s)
	case pane.Fold:
		return p.scroll(s, -1)
	case pane.Unfold:
		return p.scroll(s, 1)
	case pane.Open:
		if r := p.selected(p.layout(s)); r != nil && r.machine != nil {
			return pane.Subject{Machine: r.id()}
		}
	case verbGo:
		if r := p.selected(p.layout(s)); r != nil {
			return pane.GoTo{Events: s.View.Timeline().AtTime(r.last).Events()}
		}
	}
	return nil
}

// selected returns the row of the cursor, or nil if the picture is empty.
func (p *Pane) selected(pic *picture) *row {
	if len(pic.rows) == 0 {
		return nil
	}
	return &pic.rows[p.row(pic)]
}

// move moves the cursor by a number of rows.
func (p *Pane) move(s *pane.Scene, by int) pane.Action {
	pic := p.layout(s)
	return p.to(s, pic, p.row(pic)+by)
}

// to puts the cursor on a row. On the moment shown, it follows that again.
func (p *Pane) to(s *pane.Scene, pic *picture, i int) pane.Action {
	if len(pic.rows) == 0 {
		return nil
	}
	i = max(0, min(i, len(pic.rows)-1))
	r := &pic.rows[i]
	p.moved, p.cursor = i != pic.now, place{r.id(), r.first}
	p.version++
	return selectRow(s, r)
}

// selectRow selects what a row is about.
func selectRow(s *pane.Scene, r *row) pane.Action {
	if r == nil || r.machine == nil {
		return nil
	}
	return pane.SelectMachine(s.View, r.machine)
}

// scroll moves sideways if there are more nodes than fit.
func (p *Pane) scroll(s *pane.Scene, by int) pane.Action {
	if all := len(s.View.Roster()); len(lanes(s, p.w, p.scrolled)) < all {
		p.scrolled = (p.scrolled + by + all) % all
		p.version++
	}
	return nil
}

// Enter implements pane.Pane.
func (p *Pane) Enter(s *pane.Scene) pane.Action { return selectRow(s, p.selected(p.layout(s))) }

// Click implements pane.Pane.
func (p *Pane) Click(_, y int, s *pane.Scene) pane.Action {
	pic := p.layout(s)
	if y < 1 {
		return nil
	}
	return p.to(s, pic, p.top(pic, p.row(pic))+y-1)
}

// Wheel implements pane.Pane.
func (p *Pane) Wheel(lines int, s *pane.Scene) pane.Action { return p.move(s, lines) }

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
