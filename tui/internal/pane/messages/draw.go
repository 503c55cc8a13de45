package messages

import (
	"raftscope/internal/explain/sequence"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// diagramPainter draws the rows of a picture from top on.
type diagramPainter struct {
	*sequenceDiagram
	c    grid.Canvas // without the names above the lanes
	s    *pane.Scene
	top  int
	w, h int

	marked *messageArrow // the selected one of several messages in a row, or nil
}

func (d *diagramPainter) draw() {
	d.drawLanes()
	for i := range d.lines {
		d.drawLine(&d.lines[i])
	}
	for i := d.top; i < min(d.top+d.h, len(d.rows)); i++ {
		d.drawWords(i)
	}
	for i := range d.lines {
		d.drawEnds(&d.lines[i])
	}
	d.drawTimes()
}

// y returns the line of the screen for a row.
func (d *diagramPainter) y(row int) int { return row - d.top }

// style is how a row looks: the time to come steps back.
func (d *diagramPainter) style(row int, s grid.Style) grid.Style {
	if row >= d.past {
		return theme.Soft
	}
	return s
}

// drawLanes draws the role of each node, and when its disk worked.
func (d *diagramPainter) drawLanes() {
	roles := make([]sequence.RoleChange, len(d.lanes))
	next := 0
	for i := range min(d.past, d.top+d.h) {
		for ; next < len(d.Roles) && d.Roles[next].At <= d.rows[i].last; next++ {
			if lane := d.lane(d.Roles[next].Node); lane >= 0 {
				roles[lane] = d.Roles[next]
			}
		}
		for lane, r := range roles {
			d.c.Rune(d.lanes[lane].x, d.y(i), theme.Term(r.Term), laneSign(r.Role))
		}
	}
	for i := range d.Work {
		w := &d.Work[i]
		lane := d.lane(w.Node)
		for r := d.top; lane >= 0 && r < min(d.past, d.top+d.h); r++ {
			if at := &d.rows[r]; w.From <= at.last && (w.To == 0 || w.To > at.last || w.From >= at.first) {
				d.c.Rune(d.lanes[lane].x, d.y(r), theme.Disk, theme.DiskLane)
			}
		}
	}
}

func laneSign(role string) rune {
	switch role {
	case catalog.Leader:
		return theme.LeaderLane
	case catalog.Candidate:
		return theme.CandidateLane
	case "", catalog.Stopped, catalog.Crashed, catalog.Unseen:
		return ' '
	}
	return theme.Lane
}

// drawLine draws the way of a message without its ends: from its sender to its track, down, and to its receiver.
func (d *diagramPainter) drawLine(l *messageArrow) {
	turn, into := theme.DownRight, theme.IntoRight
	if !l.right() {
		turn, into = theme.DownLeft, theme.IntoLeft
	}
	d.shaft(l.sent, d.lanes[l.from].x, l.track)
	if l.stops() {
		return
	}
	d.put(l.track, l.sent, turn)
	end := min(l.arrives, d.top+d.h)
	if l.Arrives == 0 { // nobody knows when it arrives
		end = min(end, d.past)
	}
	for row := max(l.sent+1, d.top); row < end; row++ {
		d.put(l.track, row, theme.Lane)
	}
	if l.arrives < len(d.rows) {
		d.put(l.track, l.arrives, into)
		d.shaft(l.arrives, l.track, d.lanes[l.to].x)
	}
}

// shaft draws a line between two columns, without them. It runs behind the lanes.
func (d *diagramPainter) shaft(row, from, to int) {
	for x := min(from, to) + 1; x < max(from, to); x++ {
		if (x-timeWidth)%d.pitch() != 0 || d.c.At(x, d.y(row)) == ' ' {
			d.put(x, row, theme.Shaft)
		}
	}
}

// put draws a part of a message. Where another one runs, they cross.
func (d *diagramPainter) put(x, row int, r rune) {
	y := d.y(row)
	if was := d.c.At(x, y); was == theme.Shaft && r == theme.Lane || was == theme.Lane && r == theme.Shaft || was == theme.Crossing {
		r = theme.Crossing
	}
	d.c.Rune(x, y, d.style(row, theme.Net), r)
}

// signs are before the words of some notes.
var signs = [...]rune{sequence.Asks: theme.Asks, sequence.Answers: theme.Answers, sequence.Fault: theme.Fault, sequence.Will: 0}

// drawWords draws the words next to the lanes in a row.
func (d *diagramPainter) drawWords(i int) {
	y := d.y(i)
	for _, n := range d.rows[i].notes {
		n := &d.Notes[n]
		lane := d.lanes[d.lane(n.Node)].x
		x, style := lane+2, theme.Ink
		if n.Sign == sequence.Will {
			d.c.Rune(lane, y, theme.Disk, theme.NextBar)
			style = theme.Soft
		}
		end := x
		for r := d.c.At(end, y); r == ' ' || r == theme.Shaft; r = d.c.At(end, y) {
			end++
		}
		if end < d.w {
			end-- // a blank before a track
		}
		d.c.Rune(x-1, y, style, ' ')
		if sign := signs[n.Sign]; sign != 0 {
			x = d.c.Rune(x, y, theme.Soft, sign)
			x = d.c.Rune(x, y, style, ' ')
		}
		x = d.c.Cut(x, y, end-x, style, n.Text)
		if d.c.At(x, y) == theme.Shaft {
			d.c.Rune(x, y, style, ' ')
		}
	}
}

// drawEnds draws the label of a message, and its head or what stopped it.
func (d *diagramPainter) drawEnds(l *messageArrow) {
	d.drawLabel(l)
	switch {
	case l.Fate == sequence.Lost:
		d.c.Rune(l.track, d.y(l.sent), theme.Bad, theme.Failed)
	case l.Fate == sequence.Unseen:
		d.c.Rune(l.track, d.y(l.sent), theme.Soft, theme.Unknown)
	case l.Fate == sequence.Held:
		d.c.Rune(l.track, d.y(l.sent), theme.Strong, theme.Fault)
	case l.Fate == sequence.Flying, l.arrives >= len(d.rows):
	case l.right():
		d.c.Rune(d.lanes[l.to].x-1, d.y(l.arrives), d.style(l.arrives, theme.Net), theme.Head)
	default:
		x, y := d.lanes[l.to].x+1, d.y(l.arrives)
		for x < l.track-1 && d.c.At(x, y) != theme.Shaft { // after the words
			x++
		}
		d.c.Rune(x, y, d.style(l.arrives, theme.Net), theme.Back)
	}
}

// drawLabel writes what a message says on its line, as near to its sender as there is room.
func (d *diagramPainter) drawLabel(l *messageArrow) {
	y := d.y(l.sent)
	if y < 0 || y >= d.h {
		return
	}
	text := grid.Clean(l.Text)
	w := grid.Width(text)
	x, step, dash := d.lanes[l.from].x+2, 1, -1
	if !l.right() {
		x, step, dash = d.lanes[l.from].x-1-w, -1, w
	}
	for ; (l.track-x)*step > 0; x += step {
		if d.c.At(x+dash, y) == theme.Shaft && d.c.HasOnly(x, y, w, theme.Shaft) {
			d.label(l, x, text)
			return
		}
	}
	// The words of the receiver can leave the line too short. Then it begins on the other side of its sender.
	if x = d.lanes[l.from].x + 1; !l.right() && w+2 < d.pitch() && d.c.HasOnly(x, y, w+2, ' ') {
		d.put(x, l.sent, theme.Shaft)
		d.label(l, x+1, text)
	}
}

// label writes the label of a message from a column on.
func (d *diagramPainter) label(l *messageArrow, x int, text string) {
	if l == d.marked {
		d.c.Rune(x-1, d.y(l.sent), theme.Strong, theme.Cursor)
	}
	d.c.Text(x, d.y(l.sent), d.style(l.sent, theme.Ink), text)
}
