package live

import (
	"math"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// layers are the parts of a stack, from the bottom up. A class keeps its sign and its place, whatever happens in the run.
var layers = [len(health.Stack{})]struct {
	class latency.Class
	name  string
	sign  rune
	style grid.Style
}{
	{latency.Disk, "disk", theme.Layers[0], theme.Disk},
	{latency.Network, "network", theme.Layers[1], theme.Net},
	{latency.Computing, "code", theme.Layers[2], theme.CPU},
	{latency.Waiting, "other", theme.Layers[3], theme.Spike}, // the gray of the bars would hide the worst stalls
}

// drawInFlight draws the writes in flight over time, stacked by what they wait for. Its last column is the point that is not complete yet.
func (p *Pane) drawInFlight(c grid.Canvas) {
	l := &p.layout
	var peak float64
	for _, s := range p.series.Stacks {
		peak = max(peak, s.Total())
	}
	full := max(peak, 1) // so that an idle cluster looks low

	top := 0
	drawColumn := drawLevel
	if l.stackH > 1 {
		p.drawLegend(c)
		top = 1
		drawColumn = drawStack
	}

	for i, s := range p.series.Stacks {
		w := l.pointW
		if i == len(p.series.Points) {
			w = 1
		} else if p.series.Points[i].Unknown {
			continue
		}
		drawColumn(c.Sub(grid.Rect{X: pictureAt + i*l.pointW, Y: top, W: w, H: l.stackH - top}), s, full)
	}

	drawFigure(c, "in flight", p.labels.inFlight)
	switch peak = max(peak, p.figures.Present.InFlight()); {
	case peak >= 100:
		p.drawPeak(c, human.Thousands(int(math.Round(peak))))
	case peak > 0:
		p.drawPeak(c, strconv.FormatFloat(peak, 'f', 1, 64))
	}
}

// drawLegend explains the signs in the first row, and names the longest wait of the chart's time if there is room.
func (p *Pane) drawLegend(c grid.Canvas) {
	if !p.figures.Table.HasCauses {
		return
	}

	x := c.Text(labelAt, 0, theme.Soft, "waits:")
	for _, layer := range layers {
		x = c.Rune(x+2, 0, layer.style, layer.sign)
		x = c.Text(x+1, 0, theme.Ink, layer.name)
	}

	x += 3
	if grid.Fits(p.labels.mainWait, p.layout.w-x) {
		c.Text(x, 0, theme.Soft, p.labels.mainWait)
	}
}

// drawLevel is drawStack for a single row without a legend. It only shows the total.
func drawLevel(c grid.Canvas, s health.Stack, full float64) {
	if w, _ := c.Size(); s.Total() > 0 {
		c.Fill(0, 0, w, theme.Chart, theme.Levels[int(s.Total()/full*float64(len(theme.Levels)-1))])
	}
}

// drawStack draws a column, whose whole height stands for full writes.
func drawStack(c grid.Canvas, s health.Stack, full float64) {
	w, h := c.Size()
	if s.Total() > 0 { // this stays if they are too few for a cell
		c.Fill(0, h-1, w, theme.Soft, theme.Levels[0])
	}

	cells := cellsOf(s, float64(h)/full)
	for _, layer := range layers {
		for range cells[layer.class] {
			h--
			c.Fill(0, h, w, layer.style, layer.sign)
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
