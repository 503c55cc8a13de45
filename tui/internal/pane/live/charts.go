package live

import (
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// charts share the axis of time. Successes grow up from a line and failures hang down from it, and an outage is a band through all:
//
//	ok/s           0  ▆▇▆▆▇▆▆▇▆▒▒▒▒  peak 280
//	failed/s     216           ▒▒█▀  263 failed in 30 s
//	in flight     24  ▁▁▁▁▁▁▁▁▁▃▇▒▒  peak 72
//	p50            –  ▃▃▃▃▃▃▃▃▃▒▒▒▒  peak 12.0 ms
//	                  −15 s    ◆ now
type charts struct {
	*Pane
	c      grid.Canvas
	series health.TrafficSeries
	span   sm.Time // of the series
}

func (p *Pane) drawCharts(c grid.Canvas) {
	f := p.figures
	all := charts{p, c, f.Series(p.layout.chartW), health.TrafficSpan}
	if isYoung := f.View.Now() < all.span/2; isYoung {
		all.span /= 2
		all.series = f.Series(2 * p.layout.chartW)
		all.series.DropOlderHalf()
	}

	all.drawOutages()
	all.drawSuccesses()
	all.drawFailures()
	all.drawInFlight()
	all.drawLatencies()
	all.drawUnloaded()
	all.drawTimes()
}

// drawUnloaded marks the time that a long run has not loaded. Blank columns would look like an idle cluster.
func (all *charts) drawUnloaded() {
	_, base := all.area(okChart)
	for i, x := range all.series.Points {
		if x.Unknown {
			all.column(base, i).Text(0, 0, theme.Soft, pane.NotLoaded)
		}
	}
}

// area returns the rows of a part, and the last one of them, which usually has its words.
func (all *charts) area(of paneSection) (rows, last grid.Canvas) {
	h := all.layout.rows[of]
	rows = all.c.Rows(all.layout.top(of), h)
	return rows, rows.Rows(max(0, h-1), min(h, 1))
}

// column returns the cells of a point in some rows.
func (all *charts) column(rows grid.Canvas, i int) grid.Canvas {
	_, h := rows.Size()
	w := all.layout.chartW / len(all.series.Points)
	return rows.Sub(grid.Rect{X: pictureAt + i*w, W: min(w, all.layout.chartW+1-i*w), H: h})
}

// peak returns the highest value of the complete points.
func (all *charts) peak(value func(health.TrafficPoint) float64) (peak float64) {
	for _, x := range all.series.Points {
		peak = max(peak, value(x))
	}
	return peak
}

func (all *charts) drawOutages() {
	rows := all.c.Rows(0, all.layout.top(timeAxis))
	for i, isOutage := range all.series.Outages {
		if isOutage {
			drawBand(all.column(rows, i))
		}
	}
}

func (all *charts) drawSuccesses() {
	rows, words := all.area(okChart)
	most := all.peak(func(x health.TrafficPoint) float64 { return float64(x.OK) })
	for i, x := range all.series.Points {
		if all.showsSuccesses(i) {
			drawRising(all.column(rows, i), theme.Chart, float64(x.OK)/most)
		}
	}

	drawFigure(words, "ok/s", theme.Strong, all.labels.ok)
	now := &all.figures.Rated
	charted := most * float64(len(all.series.Points)) * 1e9 / float64(all.span)
	peak := "peak " + rate(max(charted, now.PerSecond(now.OK)))
	all.drawSide(words, theme.Soft, peak+"   "+all.labels.reads, all.labels.reads)
}

// showsSuccesses reports whether a point has any to draw. Those at the edge of an outage would hide a short one.
func (all *charts) showsSuccesses(i int) bool {
	x := all.series.Points[i]
	return x.OK > 0 && !x.Unknown && !all.series.Outages[i]
}

// drawFailures has at least the scale of the successes, so that a few failures look like few.
func (all *charts) drawFailures() {
	rows, _ := all.area(failedChart)
	most := all.peak(func(x health.TrafficPoint) float64 { return float64(max(x.OK, x.Failed, all.series.Rest.Failed)) })
	for i := range all.series.Stacks {
		if x := all.series.At(i); x.Failed > 0 {
			drawHanging(all.column(rows, i), float64(x.Failed)/most)
		}
	}

	style := theme.Soft
	if all.figures.Failed+all.figures.Never > 0 {
		style = theme.Strong
	}
	drawFigure(rows, "failed/s", style, all.labels.failed)
	all.drawSide(rows, style, all.labels.allFailed[:]...)
}

// drawInFlight gives each column the color of what most of its writes wait for.
func (all *charts) drawInFlight() {
	rows, words := all.area(inFlightChart)
	most := 0.0
	for _, s := range all.series.Stacks {
		most = max(most, s.Total())
	}

	for i, s := range all.series.Stacks {
		share := s.Total() / max(most, 1) // so that an idle cluster looks low
		onlyDentsBand := all.series.Outages[i] && share < 0.1
		if share == 0 || onlyDentsBand || all.series.At(i).Unknown {
			continue
		}
		style := pane.BarStyles[s.Main()]
		if s.Main() == latency.Waiting { // the gray of the bars would hide the worst stalls
			style = theme.Spike
		}
		drawRising(all.column(rows, i), style, share)
	}

	drawFigure(words, "in flight", theme.Strong, all.labels.inFlight)
	all.drawMainWait(rows, max(most, all.figures.Present.InFlight()))
}

// drawMainWait writes the peak of the writes in flight and what they waited for most, as far as these fit.
func (all *charts) drawMainWait(rows grid.Canvas, most float64) {
	l := &all.layout
	peak := "peak " + strconv.FormatFloat(most, 'f', 1, 64)
	if most >= 100 {
		peak = "peak " + rate(most)
	}

	texts := []string{peak}
	if wait := all.labels.mainWait; wait != "" {
		texts = []string{peak + ", main wait: " + wait, "main wait: " + wait, peak}
	}
	for _, text := range texts {
		lines := grid.Wrap(text, l.w-l.sideAt-1, 0)
		if spare := l.rows[inFlightChart] - len(lines); spare >= 0 {
			rows.Lines(l.sideAt, spare, theme.Soft, lines)
			return
		}
	}
}

func (all *charts) drawLatencies() {
	now := &all.figures.Rated
	_, words := all.area(p50Chart)
	peak := all.drawLatency(p50Chart, now.Median(), func(x health.TrafficPoint) float64 { return float64(x.P50) })
	drawFigure(words, "p50", theme.Strong, all.labels.p50)
	if all.layout.rows[p99Chart] == 0 {
		all.drawSide(words, theme.Soft, "p99 "+all.labels.p99)
		return
	}
	all.drawSide(words, theme.Soft, peak)

	_, words = all.area(p99Chart)
	peak = all.drawLatency(p99Chart, now.P99(), func(x health.TrafficPoint) float64 { return float64(x.P99) })
	drawFigure(words, "p99", theme.Strong, all.labels.p99)
	all.drawSide(words, theme.Soft, peak)
}

// drawLatency returns the words for its peak, if it has one. The scale reaches at least to a slow write, so that what is normal looks low.
func (all *charts) drawLatency(chart paneSection, now sm.Time, value func(health.TrafficPoint) float64) string {
	rows, _ := all.area(chart)
	slow := float64(all.figures.Slow())
	most := all.peak(value)
	if most == 0 {
		return ""
	}

	for i, x := range all.series.Points {
		style := theme.Down
		if value(x) >= slow {
			style = theme.Spike
		}
		if all.showsSuccesses(i) {
			drawRising(all.column(rows, i), style, value(x)/max(most, slow))
		}
	}
	return "peak " + human.Duration(max(now, sm.Time(most))) // the chart ends a little earlier
}

func drawFigure(row grid.Canvas, name string, style grid.Style, figure string) {
	row.Text(labelAt, 0, theme.Soft, name)
	row.Right(figureEnd, 0, style, figure)
}

// drawSide writes the first text that fits to the right of a chart, or else a part of the last one.
func (all *charts) drawSide(row grid.Canvas, style grid.Style, texts ...string) {
	room := all.layout.w - all.layout.sideAt
	for len(texts) > 1 && !grid.Fits(texts[0], room) {
		texts = texts[1:]
	}
	row.Cut(all.layout.sideAt, 0, room, style, texts[0])
}

// drawTimes draws the axis, with the user's faults, and names the band.
func (all *charts) drawTimes() {
	row, _ := all.area(timeAxis)
	w := all.layout.chartW
	v := all.figures.View
	for _, event := range slices.Backward(v.Faults()) {
		since := v.Timeline().Event(int(event)).At - (all.series.End - all.span)
		if since < 0 {
			break
		}
		row.Rune(pictureAt+min(int(since/(all.span/sm.Time(w))), w), 0, theme.Strong, theme.Fault)
	}

	ticks := [...]string{"−30 s", "−20 s", "−10 s", "now"}
	if all.span < health.TrafficSpan {
		ticks = [...]string{"−15 s", "−10 s", "−5 s", "now"}
	}
	for i, text := range ticks {
		x := pictureAt + min(i*w/3, w+1-grid.Width(text))
		if row.HasOnly(x-1, 0, grid.Width(text)+2, ' ', 0) && (i%3 == 0 || w >= health.TrafficSlots/2) {
			row.Text(x, 0, theme.Soft, text)
		}
	}

	if slices.Contains(all.series.Outages, true) {
		row.Text(row.Rune(all.layout.sideAt, 0, theme.Bad, theme.Outage)+1, 0, theme.Strong, "outage")
	}
}
