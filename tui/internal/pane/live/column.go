package live

import (
	"math"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// drawRising fills a share of a column from below. The smallest share is still visible, and the largest stays clear of the chart above.
func drawRising(c grid.Canvas, style grid.Style, share float64) {
	const steps = len(theme.Levels)
	w, h := c.Size()
	level := max(1, int(math.Round(share*float64(h*steps-h-1))))
	for y := h - 1; y >= 0 && level > 0; y-- {
		c.Fill(0, y, w, style, theme.Levels[min(level, steps)-1])
		level -= steps
	}
}

// drawHanging fills a share of a column from above, in half cells. The smallest share is still visible.
func drawHanging(c grid.Canvas, share float64) {
	w, h := c.Size()
	halves := max(1, int(math.Round(share*float64(2*h))))
	for y := range halves / 2 {
		c.Fill(0, y, w, theme.Bad, theme.Levels[len(theme.Levels)-1])
	}
	if halves%2 == 1 {
		c.Fill(0, halves/2, w, theme.Bad, theme.Hanging)
	}
}

// drawBand fills a column with a sign rather than a background, so that it also stands out without colors.
func drawBand(c grid.Canvas) {
	w, h := c.Size()
	for y := range h {
		c.Fill(0, y, w, theme.Bad, theme.Outage)
	}
}
