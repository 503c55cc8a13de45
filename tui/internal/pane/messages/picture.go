package messages

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/sequence"
	"raftscope/replay"
	"raftscope/sm"
)

// sequenceDiagram is a sequence as rows, with a column for each lane.
//
// Every row shows one instant. What happens less than rowSpan later goes into the same row if there is room. A message
// leaves on one row and arrives on a later one. In between, it runs down a column of its own, its track.
type sequenceDiagram struct {
	*sequence.Sequence
	lanes []nodeLane
	rows  []diagramRow
	lines []messageArrow
	notes []int // positions in Notes, in the order of the rows
	now   int   // the row of the moment shown; -1: it is not in the picture
	past  int   // number of rows that do not show the time to come
}

// rowSpan is the longest time that one row covers. Nobody sees such a difference.
const rowSpan = 50_000 // 50 µs

// diagramRow is a row of the picture.
type diagramRow struct {
	first, last sm.Time         // of what it shows
	machine     *replay.Machine // what it is mostly about; may be nil
	rank        rowRank         // of machine
	taken       spotSet
	words       lanesSet // lanes with words
	hit         lanesSet // lanes that a message from the right reaches
	notes       []int    // positions in Notes; a part of sequenceDiagram.notes
}

// messageArrow is a message in the picture.
type messageArrow struct {
	*sequence.Message
	from, to int // lanes
	sent     int // row; -1: above the picture
	arrives  int // row; len(rows) or more: below the picture
	track    int // column
}

// id returns the machine that the row is about, or 0.
func (r *diagramRow) id() sm.ID {
	if r.machine == nil {
		return 0
	}
	return r.machine.ID()
}

// right reports whether the message goes to the right.
func (l *messageArrow) right() bool { return l.from < l.to }

// stops reports whether the message ends on the row where it was sent.
func (l *messageArrow) stops() bool {
	return l.Fate == sequence.Lost || l.Fate == sequence.Held || l.Fate == sequence.Unseen
}

// underway reports whether faults can still hit the message.
func (l *messageArrow) underway() bool { return l.Fate == sequence.Flying || l.Fate == sequence.Held }

// rowRank says what a row is mostly about. It also orders what happens at the same time.
type rowRank uint8

const (
	none rowRank = iota
	leaves
	arrives
	happens
)

// rowItem is something that needs a place in a row.
type rowItem struct {
	at   sm.Time
	rank rowRank
	i    int // position in Notes or in lines
}

// newSequenceDiagram lays out a sequence. now is the moment shown.
func newSequenceDiagram(s *sequence.Sequence, lanes []nodeLane, now sm.Time) *sequenceDiagram {
	p := &sequenceDiagram{Sequence: s, lanes: lanes, now: -1}
	marks := p.marks()
	p.notes = make([]int, 0, len(p.Notes))
	p.rows = make([]diagramRow, 0, len(marks)+1)
	i := 0
	for ; i < len(marks) && marks[i].at <= now; i++ {
		p.place(marks[i])
	}
	if p.past = len(p.rows); s.To >= now {
		p.placeNow(now)
		for ; i < len(marks); i++ {
			p.place(marks[i])
		}
	}
	p.layTracks()
	return p
}

// marks returns everything that needs a place, by time. A message arrives before it has effects.
func (p *sequenceDiagram) marks() []rowItem {
	all := make([]rowItem, 0, len(p.Notes)+2*len(p.Messages))
	for i := range p.Notes {
		if p.lane(p.Notes[i].Node) >= 0 {
			all = append(all, rowItem{p.Notes[i].At, happens, i})
		}
	}
	p.lines = make([]messageArrow, 0, len(p.Messages))
	for i := range p.Messages {
		m := &p.Messages[i]
		l := messageArrow{Message: m, from: p.lane(m.From), to: p.lane(m.To), sent: -1, arrives: below}
		if l.from < 0 || l.to < 0 || l.from == l.to {
			continue
		}
		if m.Sent >= p.From {
			all = append(all, rowItem{m.Sent, leaves, len(p.lines)})
		}
		if m.Arrives > 0 && (m.Arrives <= p.To || m.Fate == sequence.Flying) {
			all = append(all, rowItem{max(m.Arrives, m.Sent+1), arrives, len(p.lines)})
		}
		p.lines = append(p.lines, l)
	}
	slices.SortStableFunc(all, func(a, b rowItem) int { return cmp.Or(cmp.Compare(a.at, b.at), order[a.rank]-order[b.rank]) })
	return all
}

// below is the row of what happens after the end of the picture.
const below = 1 << 30

var order = [...]int{arrives: 0, happens: 1, leaves: 2}

// lane returns the position of a node's lane, or -1.
func (p *sequenceDiagram) lane(node string) int {
	return slices.IndexFunc(p.lanes, func(l nodeLane) bool { return l.node == node })
}

// place puts a mark into the last row, or into a new one.
func (p *sequenceDiagram) place(m rowItem) {
	n := len(p.rows) - 1
	if n < 0 || n < p.past || m.at-p.rows[n].first > rowSpan || !p.fits(n, m) {
		p.rows = append(p.rows, diagramRow{first: m.at})
		n++
	}
	r := &p.rows[n]
	r.last = m.at
	p.take(n, m)
	if m.rank > r.rank || m.rank == leaves && r.rank == leaves && p.lines[m.i].underway() {
		r.rank, r.machine = m.rank, p.machine(m)
	}
}

// placeNow finds the row of the moment shown. If nothing happens then, it gets an empty one.
func (p *sequenceDiagram) placeNow(now sm.Time) {
	n := len(p.rows)
	for p.now = n; p.now > 0 && p.rows[p.now-1].last >= now; {
		p.now--
	}
	switch {
	case p.now < n:
	case n > 0 && now-p.rows[n-1].last <= rowSpan:
		p.now--
	default:
		p.rows = append(p.rows, diagramRow{first: now, last: now})
	}
	p.past = len(p.rows)
	p.rows[p.past-1].last = now
}

func (p *sequenceDiagram) machine(m rowItem) *replay.Machine {
	if m.rank == happens {
		return p.Notes[m.i].Machine
	}
	return p.lines[m.i].Machine
}

// leaving returns the messages that leave in a row, by their receivers from left to right.
func (p *sequenceDiagram) leaving(row int) (all []*messageArrow) {
	for i := range p.lines {
		if l := &p.lines[i]; l.sent == row && l.Machine != nil {
			all = append(all, l)
		}
	}
	slices.SortFunc(all, func(a, b *messageArrow) int { return a.to - b.to })
	return all
}

// pitch returns the number of columns from one lane to the next.
func (p *sequenceDiagram) pitch() int {
	if len(p.lanes) < 2 {
		return pitchMax
	}
	return p.lanes[1].x - p.lanes[0].x
}
