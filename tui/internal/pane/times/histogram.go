package times

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// histogramFits reports whether there is a histogram, and all of it has room.
func (p *Pane) histogramFits(w, h int) bool {
	const widthMin, otherRows = 24, 4
	bars := len(p.summary.Histogram)
	return bars > 0 && w >= widthMin && h >= bars+otherRows
}

// histogram draws how many writes of the whole run took how long.
func (p *Pane) histogram(c grid.Canvas) {
	bars := p.summary.Histogram
	w, _ := c.Size()
	unit, median := human.UnitOf(p.summary.Median), p.summary.Median
	limits, label, most := make([]string, len(bars)), len(unit.Name), 0
	for i, b := range bars {
		limits[i] = unit.Range(b.From, b.To)
		label, most = max(label, grid.Width(limits[i])), max(most, b.Writes)
	}
	label += 3
	c.Text(0, 0, theme.Soft, unit.Name)
	c.Text(label, 0, theme.Soft, "writes")
	room := w - label - 1 - len(human.Thousands(most))
	for i, b := range bars {
		style := theme.Soft
		if b.From <= median && (median < b.To || b.To == 0) {
			style = theme.Strong
		}
		c.Text(0, i+1, style, limits[i])
		x := label
		if b.Writes > 0 {
			cells := max(1, int(int64(room)*int64(b.Writes)/int64(most)))
			c.Fill(x, i+1, cells, theme.Soft, theme.DiskLane)
			x += cells + 1
		}
		c.Text(x, i+1, theme.Ink, human.Thousands(b.Writes))
	}
	c.Text(0, len(bars)+2, theme.Soft, "median "+human.Duration(median)+", p99 "+human.Duration(p.summary.P99))
	if p.summary.Rough {
		c.Text(0, len(bars)+3, theme.Soft, "both "+latency.Roughness)
	}
}
