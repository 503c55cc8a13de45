package messages

import (
	"raftscope/tui/internal/grid"
)

// spotSet is a set of places in a row. Between two lanes there are three, from left to right: for the words of the left
// lane, for messages that arrive there, and for messages that arrive at the right lane.
type spotSet uint64

const (
	wordsSpot = iota
	leftSpot
	rightSpot
	spotsPerLane
)

func spot(lane, which int) spotSet { return 1 << (lane*spotsPerLane + which) }

// between returns all spots from one to another.
func between(fromLane, from, toLane, to int) spotSet {
	return spot(toLane, to)<<1 - spot(fromLane, from)
}

type lanesSet uint32

func (s lanesSet) has(lane int) bool { return s>>lane&1 != 0 }

// spots returns what a message takes on the row where it leaves or arrives.
func (l *messageArrow) spots(r rowRank) spotSet {
	switch {
	case r == leaves && l.right():
		return between(l.from, wordsSpot, l.to-1, rightSpot)
	case r == leaves:
		return between(l.to, leftSpot, l.from-1, rightSpot)
	case l.right():
		return spot(l.to-1, rightSpot)
	}
	return between(l.to, wordsSpot, l.to, leftSpot)
}

// fits reports whether there is room for a mark in a row.
func (p *sequenceDiagram) fits(n int, m rowItem) bool {
	r := &p.rows[n]
	if m.rank == happens {
		lane := p.lane(p.Notes[m.i].Node)
		return !r.words.has(lane) && (r.taken&spot(lane, wordsSpot) == 0 || r.hit.has(lane))
	}
	l := &p.lines[m.i]
	want := l.spots(m.rank)
	if r.taken&want != 0 || m.rank == arrives && l.sent == n {
		return false
	}
	for lane := range p.lanes {
		if want&spot(lane, wordsSpot) == 0 || !r.words.has(lane) {
			continue
		}
		own := lane == l.from && m.rank == leaves && p.hasRoom(r, lane, l.Text) || lane == l.to && m.rank == arrives
		if !own {
			return false
		}
	}
	return true
}

// hasRoom reports whether the words next to a lane and the label of a message fit between two lanes.
func (p *sequenceDiagram) hasRoom(r *diagramRow, lane int, label string) bool {
	const tracks, around = 4, 6
	return p.wordsWidth(r, lane)+grid.Width(label)+tracks+around <= p.pitch()
}

// wordsWidth returns how many columns the words next to a lane need in a row.
func (p *sequenceDiagram) wordsWidth(r *diagramRow, lane int) int {
	for _, i := range r.notes {
		if n := &p.Notes[i]; p.lane(n.Node) == lane {
			w := grid.Width(n.Text)
			if signs[n.Sign] != 0 {
				w += 2
			}
			return w
		}
	}
	return 0
}

// take puts a mark into a row.
func (p *sequenceDiagram) take(n int, m rowItem) {
	r := &p.rows[n]
	if m.rank == happens {
		r.words |= 1 << p.lane(p.Notes[m.i].Node)
		p.notes = append(p.notes, m.i)
		r.notes = p.notes[len(p.notes)-len(r.notes)-1:]
		return
	}
	l := &p.lines[m.i]
	r.taken |= l.spots(m.rank)
	if m.rank == leaves {
		l.sent = n
		return
	}
	l.arrives = n
	if !l.right() {
		r.hit |= 1 << l.to
	}
}
