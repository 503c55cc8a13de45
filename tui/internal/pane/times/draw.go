package times

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Columns of the screen.
const (
	barAt       = 24 // the bars of the averages
	barCells    = 28 // the longest of them, if there is room
	numberEnd   = barAt + barCells + 9
	moreEnd     = numberEnd + labelMax + 3 // the parts of one write
	histogramAt = moreEnd + 5
)

// Draw implements pane.Pane.
func (p *Pane) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	p.height, p.focused = 0, focused
	if p.addsUp() {
		return
	}
	_, h := c.Size()
	y := p.drawTroubles(c, s)
	p.drawFigures(c.Rows(y, h-y), s, focused)
	p.top += y
}

// figuresMin is how many rows the sentences about troubles leave for the figures.
const figuresMin = 12

// drawTroubles draws what else happened, as far as there is room, and returns its height.
func (p *Pane) drawTroubles(c grid.Canvas, s *pane.Scene) int {
	w, h := c.Size()
	var lines []string
	for _, text := range p.troubles {
		lines = append(lines, s.Alias.In(text))
	}
	room := max(0, (h-figuresMin+1)/2)
	for i := 0; i < min(len(lines), room); i++ { // a sentence that cannot be shown in full is cut instead
		if rows := human.Wrap(lines[i], w-2); len(rows) > 1 && i+len(rows) <= room {
			lines = slices.Replace(lines, i, i+1, rows...)
			i += len(rows) - 1
		}
	}
	lines = lines[:min(len(lines), room)]
	for y, line := range lines {
		c.Line(1, y, theme.Ink, grid.Clean(line))
	}
	if len(lines) > 0 && h-len(lines) > figuresMin {
		return len(lines) + 1
	}
	return len(lines)
}

// tableMin is how many rows the failed writes leave for the table, once they have one.
const tableMin = 4

func (p *Pane) drawFigures(c grid.Canvas, s *pane.Scene, focused bool) {
	w, h := c.Size()
	t := p.table(s, w > moreEnd)
	gap, list := 0, min(len(p.slowest), 2)
	if h <= figuresMin && p.failed.Len() > 0 { // the failed writes need these rows
		list = min(list, 1)
	} else if h >= 10 {
		gap = 1
	}
	if len(p.slowest) > 0 {
		list += gap + 1 // a header
	}
	slow := p.summary.Slow[:min(len(p.summary.Slow), max(0, (h-4)/4))]
	if len(slow) > 0 {
		list += gap + 1 + len(slow)
	}
	p.fates = pane.FateRows(&p.failed, max(1, h-list-1-tableMin), s.Alias)
	p.above = min(p.above, len(p.fates))
	failed := len(p.fates) + min(len(p.fates), 1) // with their header
	hasHistogram := w >= histogramAt+24
	if !hasHistogram && len(p.summary.Histogram) > 0 {
		if t.period += ", p99 " + human.Duration(p.summary.P99); p.summary.Rough {
			t.period += " ±1%"
		}
	}
	t.fold(h - list - failed)
	y := t.draw(c, min(numberEnd, w-1))
	if len(slow) > 0 {
		y += gap
		y += p.drawSlow(c.Sub(grid.Rect{Y: y, W: min(w, histogramAt-1), H: h - y}), s, slow, min(numberEnd, w-1))
	}
	if hasHistogram {
		p.histogram(c.Sub(grid.Rect{X: histogramAt, W: min(w-histogramAt-1, 60), H: h}))
	}
	if len(p.slowest) > 0 {
		if y > 0 {
			y += gap
		}
		p.drawFates(c.Sub(grid.Rect{Y: y, W: min(moreEnd+1, w), H: failed}), focused)
		y += failed
		p.top, p.height = y+1, max(0, h-y-1)
		p.drawSlowest(c, s, min(moreEnd, w-1), focused && p.above == 0)
	}
}

func (p *Pane) drawFates(c grid.Canvas, focused bool) {
	pane.DrawFates(c, 1, barAt, 0, p.fates)
	if w, h := c.Size(); focused && p.above > 0 {
		pane.MarkChoice(c, 0, h-p.above, w)
	}
}

func (p *Pane) histogram(c grid.Canvas) {
	bars := p.summary.Histogram
	if len(bars) == 0 {
		return
	}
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

// drawSlow draws what the slow writes of real servers waited for, and returns its height. The numbers end before column end.
func (p *Pane) drawSlow(c grid.Canvas, s *pane.Scene, slow []latency.Slow, end int) int {
	c.Text(1, 0, theme.Soft, "slower than "+latency.Round(p.summary.Limit))
	at := barAt
	for _, x := range slow {
		x.Node = s.Alias.Of(x.Node)
		at = max(at, grid.Width(x.Name())+3)
	}
	w, _ := c.Size()
	wider := max(0, min(at-barAt, w-1-end))
	at, end = barAt+wider, end+wider
	c.Text(at, 0, theme.Soft, "when")
	c.Right(end-9, 0, theme.Soft, "writes")
	c.Right(end, 0, theme.Soft, "average")
	for i, x := range slow {
		x.Node = s.Alias.Of(x.Node)
		c.Cut(1, i+1, at-2, theme.Ink, x.Name())
		c.Cut(at, i+1, end-at-16, theme.Ink, when(x.Bursts))
		c.Right(end-9, i+1, theme.Ink, human.Thousands(x.Writes))
		c.Right(end, i+1, theme.Ink, human.Duration(x.Average()))
	}
	return 1 + len(slow)
}

// when returns the time of the worst burst, and how many others there are.
func when(b latency.Bursts) string {
	if b.Count > 1 {
		return fmt.Sprintf("%s and %d more", human.Rounded(b.Worst.From, 1), b.Count-1)
	}
	return human.Rounded(b.Worst.From, 1)
}

// drawSlowest draws the list of the slowest writes, and its header above it. The numbers end before
// column end.
func (p *Pane) drawSlowest(c grid.Canvas, s *pane.Scene, end int, focused bool) {
	if !p.moved {
		p.list.Top = 0
	}
	p.list.Fit(len(p.slowest), p.height)
	unit := human.UnitOf(cmp.Or(p.summary.Took, p.slowest[0].Took))
	header := p.top - 1
	title := "the slowest"
	if p.skips() {
		title = fmt.Sprintf("slowest and no. %d", p.list.At+1)
	} else if p.list.Top > 0 {
		title = fmt.Sprintf("slowest %d–%d of %d", p.list.Top+1, p.list.Top+p.height, len(p.slowest))
	}
	c.Text(1, header, theme.Soft, title)
	c.Text(barAt, header, theme.Soft, "longest part")
	c.Right(end, header, theme.Soft, unit.Name)
	for i := range min(p.height, len(p.slowest)-p.list.Top) {
		y, w := p.top+i, &p.slowest[p.inRow(i)]
		c.Cut(1, y, barAt-4, theme.Ink, grid.Clean(cmp.Or(w.Command, w.Name)))
		if w.Answer == latency.Failed || w.Answer == latency.Unknown {
			c.Rune(barAt-2, y, theme.Bad, theme.Failed)
		}
		if name, took := w.Longest(s.Alias.Of); took > 0 {
			c.Cut(barAt, y, end-barAt-15, theme.Ink, name)
			c.Right(end-9, y, theme.Soft, unit.Text(took))
		}
		c.Right(end, y, theme.Ink, unit.Text(w.Took))
		if focused && p.inRow(i) == p.list.At {
			pane.MarkChoice(c, 0, y, end+1)
		}
	}
}

// total returns the sum of durations.
func total(all []sm.Time) (sum sm.Time) {
	for _, d := range all {
		sum += d
	}
	return sum
}
