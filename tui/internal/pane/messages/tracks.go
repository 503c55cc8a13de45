package messages

import "raftscope/tui/internal/grid"

// layTracks gives each message a column for its way down, in the gap before its receiver.
//
// Messages that are sent later run farther from the receiver than those still on their way. So two messages
// cross exactly if one overtakes the other.
func (p *sequenceDiagram) layTracks() {
	for i := range p.lines {
		l := &p.lines[i]
		from, to := p.gap(l)
		step := 1
		if from > to {
			step = -1
		}
		if l.stops() {
			l.arrives = l.sent
			if max(l.from-l.to, l.to-l.from) > 1 || l.right() {
				from += (to - from) / 4 // it does not reach its receiver
			}
		}
		l.track = from
		for k := range p.lines[:i] {
			if o := &p.lines[k]; o.to == l.to && o.right() == l.right() && o.overlaps(l) && !o.stops() && (o.track-l.track)*step >= 0 {
				l.track = o.track + step
			}
		}
		if (to-l.track)*step < 0 || !p.free(i, l.track) {
			l.track = p.firstFree(i, from, to, step)
		}
	}
}

// gap returns the columns for tracks to the receiver of a message, the nearest first. They leave room for the words
// next to the lane on the left.
func (p *sequenceDiagram) gap(l *messageArrow) (from, to int) {
	x, words := p.lanes[l.to].x, min(20, p.pitch()-10)
	if l.right() {
		return x - 2, x - p.pitch() + words + 2
	}
	from, to = x+words+2, x+p.pitch()-2
	if l.from == l.to+1 { // its label is between the same lanes
		from = min(from, to-grid.Width(l.Text)-2)
	}
	for r := max(0, l.sent); r <= min(l.arrives, len(p.rows)-1); r++ {
		from = max(from, x+p.wordsWidth(&p.rows[r], l.to)+4)
	}
	return min(from, to), to
}

func (p *sequenceDiagram) firstFree(i, from, to, step int) int {
	for x := from; x != to+step; x += step {
		if p.free(i, x) {
			return x
		}
	}
	return from // too many: they share a track
}

// free reports whether no earlier message uses a column at the same time.
func (p *sequenceDiagram) free(i, x int) bool {
	for k := range p.lines[:i] {
		if o := &p.lines[k]; o.track == x && o.overlaps(&p.lines[i]) {
			return false
		}
	}
	return true
}

// overlaps reports whether two messages are on their way on the same row.
func (l *messageArrow) overlaps(o *messageArrow) bool {
	return l.sent <= o.arrives && o.sent <= l.arrives
}
