package messages

import (
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// The size of a view that was never drawn.
const (
	usualWidth  = 120
	usualHeight = 36
)

// Part returns the part of the run that is on the screen, or that would be if the view were shown. If
// not all nodes fit, it names those that do.
func (p *Pane) Part(s *pane.Scene) (from, to sm.Time, nodes []string) {
	if p.h == 0 {
		p.w, p.h = usualWidth, usualHeight
	}
	pic := p.layout(s)
	if len(pic.lanes) < len(s.View.Roster()) {
		for _, l := range pic.lanes {
			nodes = append(nodes, l.node)
		}
	}
	first := p.top(pic, p.row(pic))
	last := min(first+max(1, p.h-1), pic.past) // without the time to come
	if first < last {
		from, to = pic.rows[first].first, pic.rows[last-1].last
	}
	return from, to, nodes
}
