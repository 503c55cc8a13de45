package live

import "raftscope/internal/explain/health"

// The charts and the lists share their first columns: a label, a figure, and then a picture or a write.
const (
	labelAt   = 1
	figureEnd = 27
	pictureAt = figureEnd + 2
)

// paneSection is some rows of the pane. The parts are in the order of the screen.
type paneSection int

const (
	okChart paneSection = iota
	failedChart
	inFlightChart
	p50Chart
	p99Chart
	timeAxis
	gapBelowCharts

	fatesHeader
	fatesList
	gapBelowFates
	slowestList
	newestList
	partsEnd
)

// chartRows says which part gets each further row above the lists.
var chartRows = [...]paneSection{
	okChart, failedChart, inFlightChart, p50Chart, timeAxis, inFlightChart, p99Chart, gapBelowCharts, okChart, failedChart,
	inFlightChart, okChart, failedChart, p50Chart, p99Chart,
	inFlightChart, okChart, failedChart, inFlightChart, okChart, failedChart, p50Chart, p99Chart, inFlightChart,
}

// sectionLayout depends only on the size of the pane and the number of fates, so nothing moves while the figures change. The charts do not even
// depend on the fates.
type sectionLayout struct {
	w      int
	chartW int // without the column of the point that is not complete yet
	sideAt int
	rows   [partsEnd]int
}

func arrange(w, h, fates int) sectionLayout {
	const sideMin, sideWide = 17, 40
	l := sectionLayout{w: w, chartW: health.TrafficSlots}
	if pictureAt+2*l.chartW+sideWide <= w {
		l.chartW *= 2
	}
	for pictureAt+l.chartW+sideMin > w && l.chartW%2 == 0 {
		l.chartW /= 2
	}
	l.sideAt = pictureAt + l.chartW + 2

	lists := min(h, max(1, h*2/5, h-len(chartRows)))
	for _, part := range chartRows[:h-lists] {
		l.rows[part]++
	}
	l.divideLists(lists, fates)
	return l
}

// divideLists hands out the rows below the charts, to the failed writes first.
func (l *sectionLayout) divideLists(left, fates int) {
	give := func(to paneSection, rows int) {
		rows = min(rows, left)
		l.rows[to] += rows
		left -= rows
	}

	if fates > 0 {
		give(fatesList, fates)
		give(fatesHeader, 1)
		give(slowestList, 1)
		give(newestList, 1)
		give(gapBelowFates, 1)
	} else {
		give(newestList, 1)
		give(slowestList, 1)
	}
	give(newestList, min(left/2, health.NewestMax-1))
	give(slowestList, health.SlowestMax-1)
}

// top returns the first row of a part.
func (l *sectionLayout) top(of paneSection) (y int) {
	for _, rows := range l.rows[:of] {
		y += rows
	}
	return y
}

// rowAt returns where a place of the cursor is.
func (p *Pane) rowAt(place int) int {
	switch i := place - len(p.fates); {
	case i < 0:
		return p.layout.top(fatesList) + place
	case i < p.slowest:
		return p.layout.top(slowestList) + i
	default:
		return p.layout.top(newestList) + i - p.slowest
	}
}
