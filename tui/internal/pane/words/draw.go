package words

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Columns of the band.
const (
	labelAt = 3
	whenEnd = 11
	textAt  = 13
	textMax = 140 // the present wraps here, since longer lines are hard to read
)

// linesKey is everything that the lines depend on.
type linesKey struct {
	timeline *replay.Timeline
	alias    *pane.Aliases
	events   int
	isLast   bool // no later event is known
	refused  int  // number of refused commands
	now      sm.Time
	w, h     int
	earlier  int // rows above the present
	hurried  bool
	focused  bool        // the present then keeps its last clauses, even if the next step has no row
	stepped  sm.ID       // see pane.Scene.Stepped
	paused   replay.View // the moment, if a digest also tells its step
}

// Draw implements pane.Pane.
func (p *Pane) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	w, h := c.Size()
	if h == 0 {
		return
	}
	p.update(s, min(textMax, w-textAt-1), h, focused)
	p.unfold(focused)
	cursor := 0
	for i := range p.lines {
		l, style := &p.lines[i], theme.Soft
		y := l.y - p.top
		switch {
		case p.shown.hurried && l.when != nowLabel:
			style = theme.Ink
			c.Right(whenEnd, y, theme.Soft, l.when)
		case i == p.now:
			style = theme.Ink
			c.Rune(1, y, theme.Change, theme.Now)
			c.Text(labelAt, y, theme.Change, l.when)
		case l.when == nextLabel:
			c.Text(labelAt, y, style, l.when)
		default:
			c.Right(whenEnd, y, style, l.when)
		}
		if i == p.now+p.cursor {
			cursor = y
		}
		c.Lines(textAt, y, style, l.rows)
	}
	if focused {
		pane.MarkRow(c, cursor)
	}
}

// unfold wraps the line under the cursor, so that you can read all of it, and scrolls to it. It gives each line its row.
func (p *Pane) unfold(focused bool) {
	rows, now := 0, 0  // now: the end of the present
	begin, end := 0, 0 // of the line under the cursor
	for i := range p.lines {
		l, on := &p.lines[i], focused && i == p.now+p.cursor
		if (i != p.now || p.shown.hurried) && l.unfolded != on {
			l.unfolded, l.rows = on, []string{l.text}
			if on {
				l.rows = fit(l.text, p.shown.w, p.shown.h)
			}
		}

		l.y = max(rows, l.place)
		rows = l.y + len(l.rows)
		if i == p.now+p.cursor {
			begin, end = l.y, rows
		}
		if i == p.now {
			now = rows
		}
	}
	p.top = max(0, end-p.shown.h, min(begin, now-p.shown.h))
}

// update asks for the lines of another moment or size. At another moment, the cursor returns to the
// present.
func (p *Pane) update(s *pane.Scene, w, h int, focused bool) {
	v := s.View
	if s.Hurried && s.Traffic != nil {
		v = s.Traffic.View
	}
	var paused replay.View
	if s.Hurried && !s.Runs {
		paused = s.View
	}
	from := linesKey{v.Timeline(), s.Alias, v.Events(), v.Events() == s.Last.Events() && !s.Hurried, len(s.Refused), v.Now(), w, h, s.EarlierRows, s.Hurried, focused, s.Stepped(), paused}
	if p.shown == from {
		return
	}
	if !s.Hurried && (p.shown.events != from.events || p.shown.now != from.now) {
		p.cursor = 0
	}
	if p.shown.timeline != from.timeline || p.shown.alias != from.alias || p.shown.hurried != from.hurried || p.isFiltered {
		p.lines = nil
	}
	p.shown = from
	p.stops.Subject = from.stepped
	p.isFiltered = false
	if s.Hurried {
		p.lines = withStep(s, p.digest.lines(s, v, h, p.lines), h)
		p.now = max(0, len(p.lines)-1)
	} else {
		p.lines, p.now = p.story(s, w, h)
	}
	p.cursor = max(-p.now, min(p.cursor, len(p.lines)-1-p.now))
}
