package times

import "raftscope/tui/internal/pane"

// Bookmark is what the pane shows, and where its cursor is. The zero value is the table, with the cursor on the worst period.
type Bookmark struct {
	opened *openedPeriod
	at     cursorMark
	moved  bool
}

// Bookmark returns that of the pane.
func (p *Pane) Bookmark() Bookmark { return Bookmark{p.opened, p.mark(), p.moved} }

// IsOnPageOf reports whether two bookmarks differ in no more than the cursor.
func (b Bookmark) IsOnPageOf(other Bookmark) bool { return b.opened == other.opened }

// Return goes to a bookmark. That can be about figures which are still to come.
func (p *Pane) Return(b Bookmark, s *pane.Scene) {
	if b == p.Bookmark() {
		return
	}

	p.opened = b.opened
	p.moved = b.moved
	p.list = pane.ListCursor{}
	p.restore(b.at)
	if p.Busy(s) {
		p.wanted = b.at
	}
	p.Touch()
}

// PeriodRange returns the time of the period under the cursor. It is the zero value elsewhere.
func (p *Pane) PeriodRange() pane.TimeRange {
	if !p.IsOnPeriod() {
		return pane.TimeRange{}
	}
	return pane.RangeAround(p.period().From, p.period().To)
}
