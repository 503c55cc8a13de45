package times

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// places returns the places of the cursor at which the fates and the writes begin, and the number of all. The periods come first.
func (p *Pane) places() (fates, writes, end int) {
	if p.opened == nil {
		fates = len(p.periods)
		writes = fates + len(p.fates)
	}
	return fates, writes, writes + len(p.writes())
}

// period returns the one under the cursor, or nil. So do fate and write.
func (p *Pane) period() *periods.Period {
	if fates, _, _ := p.places(); p.cursor < fates {
		return p.periods[p.cursor]
	}
	return nil
}

func (p *Pane) fate() *pane.FateRow {
	if fates, writes, _ := p.places(); fates <= p.cursor && p.cursor < writes {
		return &p.fates[p.cursor-fates]
	}
	return nil
}

func (p *Pane) write() *latency.WriteListItem {
	if _, writes, end := p.places(); writes <= p.cursor && p.cursor < end {
		return &p.writes()[p.cursor-writes]
	}
	return nil
}

// IsOnPeriod reports whether the cursor is on a row of the table.
func (p *Pane) IsOnPeriod() bool { return !p.addsUp() && p.period() != nil }

// selected returns the write that the cursor stands for. It is zero if there is none.
func (p *Pane) selected() pane.VisitSubject {
	if w := p.write(); w != nil {
		return pane.VisitSubject{Machine: w.ID, Event: w.Event}
	}
	if r := p.fate(); r != nil {
		return r.Newest
	}
	return pane.VisitSubject{}
}

// place returns the position of a write in the list, or -1.
func (p *Pane) place(id sm.ID) int {
	return slices.IndexFunc(p.writes(), func(w latency.WriteListItem) bool { return w.ID == id })
}

// cursorMark is what the cursor is on, in a form that outlives the figures.
type cursorMark struct {
	isFate bool
	write  sm.ID   // 0 for a period
	row    int     // among the fates or the writes
	middle sm.Time // of a period, whose borders can move
}

func (p *Pane) mark() cursorMark {
	fates, writes, _ := p.places()
	switch {
	case p.period() != nil:
		return cursorMark{middle: p.period().From + p.period().Took()/2}
	case p.fate() != nil:
		return cursorMark{isFate: true, write: p.selected().Machine, row: p.cursor - fates}
	}
	return cursorMark{write: p.selected().Machine, row: p.cursor - writes}
}

// restore puts the cursor on a mark, or as near to it as it can.
func (p *Pane) restore(m cursorMark) {
	fates, writes, end := p.places()
	switch {
	case !p.moved && p.worst != nil:
		p.cursor = slices.Index(p.periods, p.worst)
	case !p.moved:
		p.cursor = fates - 1
	case m.isFate:
		p.cursor = min(fates+m.row, writes-1)
	case m.write != 0 && p.place(m.write) >= 0:
		p.cursor = writes + p.place(m.write)
	case m.write != 0:
		p.cursor = writes + m.row
	default:
		after, _ := slices.BinarySearchFunc(p.periods, m.middle, func(x *periods.Period, at sm.Time) int { return cmp.Compare(x.To, at) })
		p.cursor = min(after, fates-1)
	}
	p.cursor = max(0, min(p.cursor, end-1))
}

// moveTo moves the cursor for the user.
func (p *Pane) moveTo(place int) {
	_, _, end := p.places()
	p.cursor = max(0, min(place, end-1))
	p.moved = true
	p.Touch()
}

// Do implements pane.Pane.
func (p *Pane) Do(v keys.Verb, s *pane.Scene) pane.Action {
	by := pane.Distance(v, p.height-1)
	switch {
	case p.addsUp(): // keys must not act on rows that are not shown
		return nil
	case by != 0:
		p.moveTo(p.cursor + by)
	case v != pane.Open:
	case p.period() != nil:
		p.open(p.period())
		p.Touch()
	case p.fate() != nil:
		return p.fate().Open()
	case p.write() != nil:
		return p.selected()
	}
	return p.Enter(s)
}

// Enter implements pane.Pane. A period selects nothing.
func (p *Pane) Enter(*pane.Scene) pane.Action {
	if _, _, end := p.places(); p.addsUp() || end == 0 {
		return nil
	}
	return pane.Select{Machine: p.selected().Machine}
}

// Click implements pane.Pane.
func (p *Pane) Click(_, y int, s *pane.Scene) (pane.Action, bool) {
	if y < 0 || y >= len(p.atRow) || p.atRow[y] < 0 {
		return nil, false
	}
	p.moveTo(p.atRow[y])
	return p.Enter(s), true
}

// Wheel implements pane.Pane.
func (p *Pane) Wheel(lines int, s *pane.Scene) pane.Action {
	if p.write() == nil {
		lines = max(-1, min(lines, 1))
	}
	p.moveTo(p.cursor + lines)
	return p.Enter(s)
}

// Copy implements pane.Pane.
func (p *Pane) Copy(*pane.Scene) string {
	switch w := p.write(); {
	case p.addsUp():
	case p.period() != nil:
		return p.table.Sentence(p.period())
	case p.fate() != nil:
		return p.fate().String()
	case w != nil && w.Error != "":
		return grid.Clean(fmt.Sprintf("%s  %s  %s  %s", w.Name, w.Command, human.Duration(w.Took), w.Error))
	case w != nil:
		return grid.Clean(fmt.Sprintf("%s  %s  %s", w.Name, cmp.Or(w.Label, w.Command), human.Duration(w.Took)))
	}
	return ""
}
