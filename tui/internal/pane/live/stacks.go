package live

import (
	"math"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// drawInFlight draws the writes in flight over time, stacked by what they wait for. Its last column is the point that is not complete yet.
func (p *Pane) drawInFlight(c grid.Canvas) {
	l := &p.layout
	var peak float64
	for _, s := range p.series.Stacks {
		peak = max(peak, s.Total())
	}
	full := max(peak, 1) // so that an idle cluster looks low

	named := p.drawLegend(c)
	for i, s := range p.series.Stacks {
		w := l.pointW
		if i == len(p.series.Points) {
			w = 1
		} else if p.series.Points[i].Unknown {
			continue
		}
		p.drawStack(c.Sub(grid.Rect{X: pictureAt + i*l.pointW, W: w, H: l.stackH}), withLayers(s, named), full)
	}

	drawFigure(c, "in flight", p.labels.inFlight)
	switch peak = max(peak, p.figures.Present.InFlight()); {
	case peak >= 100:
		p.drawPeak(c, human.Thousands(int(math.Round(peak))))
	case peak > 0:
		p.drawPeak(c, strconv.FormatFloat(peak, 'f', 1, 64))
	}
}

// drawLegend names the layers above the chart's label, in their order. It returns how many have room.
func (p *Pane) drawLegend(c grid.Canvas) (named int) {
	label := lastRow(c)
	named = min(len(p.labels.layers), label)
	entry := func(x, y, w, layer int, name string) {
		c.Rune(x, y, p.layerStyle(layer), theme.Layers[layer])
		c.Cut(x+2, y, w-2, theme.Ink, name)
	}
	for i, name := range p.labels.layers[:named] {
		entry(labelAt, label-1-i, figureEnd, i, name)
	}

	switch {
	case named == 0:
	case named < label:
		entry(labelAt, label-1-named, figureEnd, health.LayersMax, "other waits")
	default:
		entry(p.layout.sideAt, 0, p.layout.w-p.layout.sideAt, health.LayersMax, "other waits")
	}
	return named
}

// layerStyle returns the color that the bars have for the same cause. Their gray for waiting would hide the worst stalls.
func (p *Pane) layerStyle(layer int) grid.Style {
	if layer == health.LayersMax {
		return theme.Soft
	}
	class := latency.Cause{Resource: p.figures.Layers[layer].Resource}.Class()
	if class == latency.Waiting {
		return theme.Spike
	}
	return pane.BarStyles[class]
}

// withLayers returns a stack that only tells its first layers apart.
func withLayers(s health.Stack, layers int) health.Stack {
	for i := layers; i < health.LayersMax; i++ {
		s[health.LayersMax] += s[i]
		s[i] = 0
	}
	return s
}

// drawStack draws a column, whose whole height stands for full writes. A single row has no room for causes, so it only shows the level.
func (p *Pane) drawStack(c grid.Canvas, s health.Stack, full float64) {
	w, h := c.Size()
	cells := cellsOf(s, float64(h)/full)
	switch {
	case s.Total() == 0:
	case h == 1:
		c.Fill(0, 0, w, theme.Chart, theme.Levels[int(s.Total()/full*float64(len(theme.Levels)-1))])
	case cells == [len(s)]int{}:
		c.Fill(0, h-1, w, theme.Soft, theme.Levels[0])
	default:
		for layer, n := range cells {
			for range n {
				h--
				c.Fill(0, h, w, p.layerStyle(layer), theme.Layers[layer])
			}
		}
	}
}

// cellsOf returns the height of each layer. The heights add up to the rounded total, so each cell goes to the layer that lacks most.
func cellsOf(s health.Stack, perWrite float64) (cells [len(health.Stack{})]int) {
	lacks := func(layer int) float64 { return s[layer]*perWrite - float64(cells[layer]) }
	for range int(math.Round(s.Total() * perWrite)) {
		most := 0
		for layer := range cells {
			if lacks(layer) > lacks(most) {
				most = layer
			}
		}
		cells[most]++
	}
	return cells
}
