package live

import (
	"math"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// charts is how many there are: the rate, p50 and p99.
const charts = 3

// drawCharts draws the charts above each other, so that they share the axis of time.
func (p *Pane) drawCharts(c grid.Canvas) {
	f, l := p.figures, &p.layout
	p.series = f.Series(l.points)
	chart := func(i int) grid.Canvas { return c.Rows(i*l.chartH, l.chartH) }

	p.drawFigure(chart(0), "writes/s", human.Thousands(f.Writes))
	ok := func(x health.Point) float64 { return float64(x.OK) }
	if peak := p.drawChart(chart(0), ok, 0, math.Inf(1)); peak > 0 {
		p.drawPeak(chart(0), human.Thousands(max(f.Writes, int(peak)*l.points/int(health.TrafficSpan/1e9))))
	}
	p.drawLatency(chart(1), "p50", f.P50, func(x health.Point) float64 { return float64(x.P50) })
	p.drawLatency(chart(2), "p99", f.P99, func(x health.Point) float64 { return float64(x.P99) })

	p.drawCount(chart(0), "in flight", f.InFlight)
	p.drawCount(chart(1), "failed", f.Failed)
	if f.Reads > 0 {
		p.drawCount(chart(2), "reads/s", f.Reads)
	}
	if l.axis {
		p.drawTimes(c.Sub(grid.Rect{X: pictureAt, Y: charts * l.chartH, W: l.points * l.pointW, H: 1}))
	}
}

func (p *Pane) drawLatency(c grid.Canvas, name string, now sm.Time, value func(health.Point) float64) {
	figure := "–"
	if now > 0 {
		figure = human.Duration(now)
	}
	p.drawFigure(c, name, figure)
	slow := float64(p.figures.Slow())
	if peak := p.drawChart(c, value, slow, slow); peak > 0 {
		p.drawPeak(c, human.Duration(max(now, sm.Time(peak)))) // the chart ends a little earlier
	}
}

func (p *Pane) drawFigure(c grid.Canvas, name, figure string) {
	c.Text(labelAt, p.layout.chartH-1, theme.Soft, name)
	c.Right(figureEnd, p.layout.chartH-1, theme.Strong, figure)
}

func (p *Pane) drawPeak(c grid.Canvas, figure string) {
	if l := &p.layout; l.peakAt > 0 {
		c.Text(c.Text(l.peakAt, l.chartH-1, theme.Soft, "peak "), l.chartH-1, theme.Soft, figure)
	}
}

func (p *Pane) drawCount(c grid.Canvas, name string, n int) {
	const width = 15
	l, figure := &p.layout, human.Thousands(n)
	x := c.Text(l.sideAt, l.chartH-1, theme.Soft, name)
	c.Text(max(x+1, min(l.sideAt+width, l.w)-len(figure)), l.chartH-1, theme.Strong, figure)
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
