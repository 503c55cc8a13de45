package live

import "raftscope/internal/explain/health"

// The charts and the lists share their first columns: a label, a figure, and then a picture.
const (
	labelAt   = 1
	figureEnd = 27
	pictureAt = figureEnd + 2
)

// layout depends only on the size of the pane and the number of fates, so nothing moves while the figures change.
type layout struct {
	w int

	points, pointW int  // of a chart, and the columns of each
	stackH         int  // rows of the chart of the writes in flight, with its legend
	charts, chartH int  // how many others are below it, and the rows of each
	axis           bool // there is a row for the times below the charts
	peakAt         int  // 0: no room
	sideAt         int

	barW, whyAt     int
	slowest, newest int // rows of the lists
	slowestY        int // of its header
	newestY         int
	fates, fatesY   int // the same for the failed writes
}

func arrange(w, h, fates int) layout {
	l := layout{w: w, points: health.TrafficSlots, pointW: 1, stackH: 1, charts: 2, chartH: 1, axis: h >= 9, barW: max(8, min((w-pictureAt)*2/5, 56))}
	const side, peak = 17, 14
	room := w - pictureAt - side
	for ; l.points > room && l.points%2 == 0; l.points /= 2 {
	}
	l.pointW = max(1, min((room-peak)/l.points, 2))
	l.sideAt = pictureAt + l.points*l.pointW + 2
	if room-l.points*l.pointW >= peak {
		l.peakAt, l.sideAt = l.sideAt, l.sideAt-1+peak
	}
	l.whyAt = pictureAt + l.barW + 3

	gap := 0
	switch {
	case h >= 13, h >= 10 && fates <= 1:
		l.stackH = max(3, min(h/4, 10))
	case h >= 9: // the lists need the row
		l.stackH = 2
	}
	if h >= 13 {
		gap = 1
		l.charts = 3
	}
	if h >= 24 {
		l.chartH = min(h/12, 3)
	}
	l.slowestY = l.stackH + l.charts*l.chartH
	if l.axis {
		l.slowestY++
	}
	l.slowestY += gap
	between := 0
	if h >= 17 {
		between = 1
	}
	if fates > 0 { // they matter more than the other lists, which keep at least one row
		room := h - l.slowestY - 1
		l.fates = max(0, min(fates, max(room-2, min(room-1, 1))))
		h, between = h-l.fates-min(l.fates, 1), 0
		l.fatesY = h
	}
	rows := h - l.slowestY - 2 - between
	if l.fates > 0 && (rows == 0 || rows == 1) { // only the slowest fit
		l.slowest = rows + 1
		return l
	}
	if rows < 2 { // only the newest fit, without a header
		l.newest, l.newestY = max(0, h-l.slowestY), l.slowestY-1
		return l
	}
	l.newest = min(rows/2, health.NewestMax)
	l.slowest = min(rows-l.newest, health.SlowestMax)
	l.newestY = l.slowestY + 1 + l.slowest + between
	l.fatesY = min(l.fatesY, l.newestY+l.newest+2)
	return l
}

// rowAt returns where a row of the lists is.
func (p *Pane) rowAt(i int) int {
	if i >= len(p.rows) {
		return p.layout.fatesY + 1 + i - len(p.rows)
	}
	if i < p.slowest {
		return p.layout.slowestY + 1 + i
	}
	return p.layout.newestY + 1 + i - p.slowest
}
