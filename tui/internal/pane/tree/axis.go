package tree

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// axisRows returns how many rows the axis takes in a view of that height.
func axisRows(height int) int {
	if height < 3 {
		return 0
	}
	return 1
}

// timeAxis maps time to columns. All bars of a tree share one.
type timeAxis struct {
	from, to sm.Time
	zero     sm.Time // from which its labels count; never after from
	unit     human.Unit
	one      sm.Time // of the unit

	folding      axisFolds
	lacksHeading bool // the pane is too low for the row that has the unit

	// See fit.
	w   int // columns; one more is left for the mark at the end of a bar
	now int // the column of the moment on the screen, -1 if that is later than the axis
}

// axisMin and axisMax are the shortest and the longest time that an axis covers. As long as the first
// row is running, the shortest one is axisRunning, which is enough for most writes.
const (
	axisMin     = sm.Time(1e5)
	axisRunning = sm.Time(10e6)
	axisMax     = sm.Time(1e18)
)

// tenths are the round lengths between a power of ten and the next one. The first three are far apart.
var tenths = []sm.Time{10, 20, 50, 12, 15, 25, 30, 40, 60, 80}

// newAxis returns an axis for the life of the first row. It leaves room for what is still to come,
// and for what happens soon after.
func newAxis(v replay.View, rows []machineRow) timeAxis {
	root := rows[0]
	motion, took := latency.BarMotion(v, root.MachineView)
	took = min(took, axisMax)
	from := root.Born()
	end, most := from+took, from+took*3/2
	if motion == replay.Running {
		most = from + max(2*took, axisMin*10)
	}
	for i := range rows {
		if pane.IsWrite(root.MachineView) && rows[i].Kind().Model() == catalog.Entry {
			continue // a follower learns of the commit much later
		}
		if p, ok := v.PendingOf(rows[i].Machine); ok && p.Known() {
			end = max(end, min(p.Due, most))
		} else if _, took := v.Motion(rows[i].MachineView); rows[i].Born() < most {
			end = max(end, min(rows[i].Born()+took, most))
		}
	}
	length := round(max(end-from, axisMin), tenths)
	if motion == replay.Running { // it grows at every step, and its bars should not move each time
		least := axisRunning
		if v.Timeline().Traced() { // dqlite's operations often take microseconds
			least = axisMin
		}
		length = round(max(end-from, least), tenths[:3])
	}
	return axisOf(from, length)
}

// isAged reports whether a machine is an entry that is older than the axis. Its age is no duration of the root's work.
func isAged(m replay.MachineView, from sm.Time) bool {
	return m.Kind().Model() == catalog.Entry && m.Born() < from
}

// axisOf returns an axis for a time.
func axisOf(from, length sm.Time) timeAxis {
	a := timeAxis{from: from, to: from + length, zero: from, one: 1e6}
	if length >= 10e9 {
		a.one = 1e9
	}
	a.unit = human.UnitOf(a.one)
	return a
}

// fit spreads the axis over w columns.
func (a *timeAxis) fit(v replay.View, w int) {
	a.w = max(1, w-1)
	if a.folding.bursts != nil {
		a.fold(w)
	}
	a.now = -1
	if v.Now() <= a.to {
		a.now = a.column(v.Now())
	}
}

// has reports whether a time is on the axis.
func (a *timeAxis) has(at sm.Time) bool { return a.from <= at && at <= a.to }

// shows reports whether some of a machine's time is on the axis.
func (a *timeAxis) shows(v replay.View, m replay.MachineView) bool {
	_, took := latency.BarMotion(v, m)
	return m.Born() <= a.to && m.Born()+took >= a.from
}

// offset says where a machine is that the axis does not show: "at 510 ms", or "1.49 s earlier" than its start.
func (a *timeAxis) offset(v replay.View, m replay.MachineView) string {
	if m.Born() > a.to {
		return "at " + human.Duration(m.Born()-a.zero)
	}
	_, took := latency.BarMotion(v, m)
	return human.Duration(a.from-m.Born()-took) + " earlier"
}

// round returns the shortest round time that is not shorter than d. So the bars do not move at every step.
func round(d sm.Time, tenths []sm.Time) sm.Time {
	ten := sm.Time(1)
	for ten*10 < min(d, axisMax) {
		ten *= 10
	}
	best := ten * 10
	for _, t := range tenths {
		if at := ten * t / 10; at >= d {
			best = min(best, at)
		}
	}
	return best
}

// column returns the column of a time. Earlier times are in the first one, later ones in the last.
func (a *timeAxis) column(at sm.Time) int {
	at = min(max(at, a.from), a.to)
	if a.folding.isFolded() {
		return a.folding.column(at)
	}
	return int(float64(at-a.from) / float64(a.to-a.from) * float64(a.w))
}

// timeAt returns the first time in a column, or the end of the axis if there is none.
func (a *timeAxis) timeAt(column int) sm.Time {
	from, to := a.from, a.to
	for from < to {
		if middle := from + (to-from)/2; a.column(middle) < column {
			from = middle + 1
		} else {
			to = middle
		}
	}
	return from
}
