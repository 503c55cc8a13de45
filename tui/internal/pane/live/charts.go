package live

import (
	"math"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// labels are the words next to the charts. The figures are those of the headline's period, so the two always agree.
type labels struct {
	inFlight, writes, p50, p99 string
	reads                      string    // empty without any
	failed                     [2]string // with their own time: in full, and for a narrow screen
	mainWait                   string    // empty if nothing stands out
}

func labelsOf(s *pane.Scene) labels {
	f := s.Traffic
	now := &f.Present
	l := labels{inFlight: f.Table.CellsOf(now).InFlight, writes: human.Thousands(perSecond(now.PerSecond(now.OK))), p50: "–", p99: "–"}
	if now.OK > 0 {
		l.p50 = human.Duration(now.Median())
		l.p99 = human.Duration(now.P99())
	}
	if now.Reads > 0 {
		l.reads = human.Thousands(perSecond(now.PerSecond(now.Reads)))
	}

	failed, within := human.Thousands(f.Failed+f.Never), " in "+human.Lasting(time.Duration(f.Counted))
	l.failed = [2]string{failed + " failed" + within, failed + " " + string(theme.Failed) + within}
	if f.Never > 0 {
		l.failed[0] = failed + " failed or unanswered" + within
	}
	if f.MainWait.Percent > 0 {
		l.mainWait = "most: " + s.Shown(f.MainWait.Name())
	}
	return l
}

// perSecond rounds a rate. It is only 0 if nothing has happened.
func perSecond(rate float64) int { return int(max(math.Round(rate), min(1, math.Ceil(rate)))) }

// drawCharts draws the charts above each other, so that they share the axis of time.
func (p *Pane) drawCharts(c grid.Canvas) {
	f, l := p.figures, &p.layout
	p.series = f.Series(l.points)
	chart := func(i int) grid.Canvas { return c.Rows(l.stackH+i*l.chartH, l.chartH) }

	p.drawInFlight(c.Rows(0, l.stackH))
	p.drawFailed(c.Rows(l.stackH-1, 1))

	drawFigure(chart(0), "writes/s", p.labels.writes)
	ok := func(x health.Point) float64 { return float64(x.OK) }
	if peak := p.drawChart(chart(0), ok, 0, math.Inf(1)); peak > 0 {
		charted := peak * float64(l.points) * 1e9 / float64(health.TrafficSpan)
		p.drawPeak(chart(0), human.Thousands(perSecond(max(charted, f.Present.PerSecond(f.Present.OK)))))
	}
	if p.labels.reads != "" {
		p.drawSide(chart(0), "reads/s", p.labels.reads)
	}

	drawFigure(chart(1), "p50", p.labels.p50)
	p.drawLatency(chart(1), f.Present.Median(), func(x health.Point) float64 { return float64(x.P50) })
	if l.charts > 2 {
		drawFigure(chart(2), "p99", p.labels.p99)
		p.drawLatency(chart(2), f.Present.P99(), func(x health.Point) float64 { return float64(x.P99) })
	} else {
		p.drawSide(chart(1), "p99", p.labels.p99)
	}

	if l.axis {
		p.drawTimes(c.Sub(grid.Rect{X: pictureAt, Y: l.stackH + l.charts*l.chartH, W: l.points * l.pointW, H: 1}))
	}
}

func (p *Pane) drawLatency(c grid.Canvas, now sm.Time, value func(health.Point) float64) {
	slow := float64(p.figures.Slow())
	if peak := p.drawChart(c, value, slow, slow); peak > 0 {
		p.drawPeak(c, human.Duration(max(now, sm.Time(peak)))) // the chart ends a little earlier
	}
}

// lastRow returns the row of a chart that has its words.
func lastRow(c grid.Canvas) int {
	_, h := c.Size()
	return h - 1
}

func drawFigure(c grid.Canvas, name, figure string) {
	c.Text(labelAt, lastRow(c), theme.Soft, name)
	c.Right(figureEnd, lastRow(c), theme.Strong, figure)
}

func (p *Pane) drawPeak(c grid.Canvas, figure string) {
	if l := &p.layout; l.peakAt > 0 {
		c.Text(c.Text(l.peakAt, lastRow(c), theme.Soft, "peak "), lastRow(c), theme.Soft, figure)
	}
}

func (p *Pane) drawSide(c grid.Canvas, name, figure string) {
	const width = 15
	l := &p.layout
	x := c.Text(l.sideAt, lastRow(c), theme.Soft, name)
	c.Text(max(x+1, min(l.sideAt+width, l.w)-grid.Width(figure)), lastRow(c), theme.Strong, figure)
}

// drawFailed counts the failed writes next to the writes in flight. Their peak is short, so the count may use some of its room.
func (p *Pane) drawFailed(c grid.Canvas) {
	l := &p.layout
	least := l.sideAt
	if l.peakAt > 0 {
		least = l.peakAt + len("peak 1,000 ")
	}
	text, style := p.labels.failed[0], theme.Soft
	if !grid.Fits(text, l.w-least) {
		text = p.labels.failed[1]
	}
	if p.figures.Failed+p.figures.Never > 0 {
		style = theme.Strong
	}
	x := max(least, min(l.sideAt, l.w-1-grid.Width(text)))
	c.Cut(x, 0, l.w-x, style, text)
}

// drawChart draws a column for each point, and returns the highest value. The scale begins at zero and reaches at least
// to least, so that what is normal looks low. Values from high on stand out.
func (p *Pane) drawChart(c grid.Canvas, value func(health.Point) float64, least, high float64) (peak float64) {
	l := &p.layout
	for _, x := range p.series.Points {
		peak = max(peak, value(x))
	}
	steps := len(theme.Levels)
	levels := float64(l.chartH*steps - l.chartH - 1) // a little room to the chart above
	for i, x := range p.series.Points {
		if x.Unknown {
			continue
		}
		if x.OK == 0 {
			c.Fill(pictureAt+i*l.pointW, l.chartH-1, l.pointW, theme.Line, theme.Waiting)
			continue
		}
		style := theme.Chart
		if value(x) >= high {
			style = theme.Spike
		}
		level := max(1, int(math.Round(value(x)/max(peak, least, 1)*levels)))
		for y := l.chartH - 1; y >= 0 && level > 0; y, level = y-1, level-steps {
			c.Fill(pictureAt+i*l.pointW, y, l.pointW, style, theme.Levels[min(level, steps)-1])
		}
	}
	return peak
}

// drawTimes draws the axis below the charts, with the failures and the user's faults.
func (p *Pane) drawTimes(c grid.Canvas) {
	w, _ := c.Size()
	for i, x := range p.series.Points {
		if x.Failed > 0 {
			c.Rune(i*p.layout.pointW, 0, theme.Bad, theme.Failed)
		}
	}
	v := p.figures.View
	for _, event := range slices.Backward(v.Faults()) {
		since := v.Timeline().Event(int(event)).At - (p.series.End - health.TrafficSpan)
		if since < 0 {
			break
		}
		c.Rune(min(int(since/(health.TrafficSpan/sm.Time(w))), w-1), 0, theme.Strong, theme.Fault)
	}
	for i, text := range [...]string{"−30 s", "−20 s", "−10 s", "now"} {
		x := min(i*w/3, w-grid.Width(text))
		if c.HasOnly(x-1, 0, grid.Width(text)+2, ' ', 0) && (i%3 == 0 || w >= health.TrafficSlots/2) {
			c.Text(x, 0, theme.Soft, text)
		}
	}
}
