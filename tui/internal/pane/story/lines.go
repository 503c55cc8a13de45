package story

import (
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// lineList is the list of the lines of all servers. Its cursor is the moment.
type lineList struct {
	from    lineListKey
	all     []*replay.Machine // those that match the filter
	sourceW int               // of the longest source
	top     int
	height  int // when last drawn
}

// lineListKey is everything that the list depends on.
type lineListKey struct {
	events int
	filter string
}

// read returns the position of the newest line at the moment, or -1.
func (l *lineList) read(s *pane.Scene) (now int) {
	if from := (lineListKey{s.Last.Events(), s.Filter.String()}); from != l.from {
		t := s.Last.Timeline()
		l.from, l.all = from, s.Last.ByKind(catalog.LoggedLine)
		if !s.Filter.Empty() {
			l.all = slices.DeleteFunc(slices.Clone(l.all), func(m *replay.Machine) bool {
				_, text := m.Logged()
				return !s.Filter.Event(t, m.BornEvent()) && (text == "" || !s.Filter.Event(t, m.BornEvent()+1))
			})
		}
		for _, m := range l.all {
			l.sourceW = max(l.sourceW, len(m.Subject()))
		}
	}
	return sort.Search(len(l.all), func(i int) bool { return l.all[i].BornEvent() >= s.View.Events() }) - 1
}

// draw draws the lines around the moment. Those that show the finding stand out.
func (l *lineList) draw(c grid.Canvas, s *pane.Scene, finding *replay.Machine, focused bool) {
	w, h := c.Size()
	now := l.read(s)
	if len(l.all) == 0 {
		c.Text(3, 0, theme.Soft, "There are no such lines.")
		return
	}
	l.scroll(now, h)
	cols := columnsOf(s, w, l.sourceW)
	for y, m := range l.all[l.top:min(l.top+h, len(l.all))] {
		line, style := s.Last.Of(m), theme.Ink
		switch {
		case slices.ContainsFunc(line.Causes(), func(l replay.Link) bool { return l.Machine == finding }):
			style = theme.Strong
		case line.State() == catalog.LineRoutine, line.State() == catalog.LineGap:
			style = theme.Soft
		}
		cols.draw(c, y, s, line, style)
	}
	y := max(0, now-l.top)
	if now >= 0 {
		c.Rune(1, y, theme.Strong, theme.Now)
	}
	if focused {
		pane.MarkRow(c, y)
	}
}

// scroll keeps some lines before and after the moment on the screen. After a jump, the moment is in the middle.
func (l *lineList) scroll(now, h int) {
	if margin := h / 4; now < l.top || now >= l.top+h || h != l.height {
		l.top = now - h/2
	} else {
		l.top = max(now+margin+1-h, min(l.top, now-margin))
	}
	l.top, l.height = max(0, min(l.top, len(l.all)-h)), h
}

// move goes some lines down, or up.
func (l *lineList) move(s *pane.Scene, by int) pane.Action {
	if now := l.read(s); len(l.all) > 0 && by != 0 {
		return goTo(s, l.all[max(0, min(now+by, len(l.all)-1))])
	}
	return nil
}
