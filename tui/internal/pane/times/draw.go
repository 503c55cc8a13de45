package times

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Columns of the screen.
const (
	barAt       = 24 // the bars of the averages
	barCells    = 28 // the longest of them, if there is room
	numberEnd   = barAt + barCells + 9
	moreEnd     = numberEnd + labelMax + 3  // the parts of one write
	panelWidth  = moreEnd + 5               // of the bars, or of the slowest writes, with the gap after them
	rosterWidth = 110                       // the same for the writes of a period
	widthBeside = rosterWidth + moreEnd + 1 // from here on, the bars stand next to the list
)

// clickCanvas is a part of the pane that knows its first row, for clicks.
type clickCanvas struct {
	grid.Canvas
	top int
}

// below returns the rows from y on.
func (c clickCanvas) below(y int) clickCanvas {
	_, h := c.Size()
	return clickCanvas{c.Rows(y, max(0, h-y)), c.top + y}
}

// corner returns at most the first w columns and h rows.
func (c clickCanvas) corner(w, h int) clickCanvas {
	return clickCanvas{c.Sub(grid.Rect{W: w, H: max(0, h)}), c.top}
}

// offer makes a row a place for the cursor, and marks w cells of it if the cursor is there.
func (p *Pane) offer(c clickCanvas, y, w, place int) {
	if _, h := c.Size(); y >= h {
		return
	}
	p.atRow[c.top+y] = place
	if p.focused && place == p.cursor {
		pane.MarkChoice(c.Canvas, 0, y, w)
	}
}

// Draw implements pane.Pane.
func (p *Pane) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	_, h := c.Size()
	p.height = 0
	p.focused = focused
	p.atRow = p.atRow[:0]
	for range h {
		p.atRow = append(p.atRow, -1)
	}

	all := clickCanvas{Canvas: c}
	switch {
	case p.addsUp():
	case p.opened != nil:
		w, _ := c.Size()
		y := c.Lines(1, 0, theme.Ink, grid.Wrap(p.opened.title(), w-2, 2))
		p.drawDetails(all.below(y), s, rosterWidth)
	default:
		p.drawOverview(all.below(p.drawTroubles(c, s)), s)
	}
}

// figuresMin is how many rows the sentences about troubles leave for the figures.
const figuresMin = 12

// drawTroubles draws what else is wrong, as far as there is room, and returns its height.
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

// tight is the height below which the table and the lists cannot both have all that they need.
const tight = 10

// gapIn returns the number of empty rows between two parts of a pane of some height.
func gapIn(h int) int {
	if h < tight {
		return 0
	}
	return 1
}

// drawOverview draws the table, which gets all the room that the lists can spare.
func (p *Pane) drawOverview(c clickCanvas, s *pane.Scene) {
	_, h := c.Size()
	on := p.mark()
	p.fates = pane.FateRows(&p.failed, max(1, (h-6)/3), s.Alias)
	p.restore(on)

	lists := gapIn(h) + withHeader(len(p.fates)) + withHeader(min(len(p.slowest), max(1, h/6)))
	if h < tight && p.period() != nil { // they appear when the cursor gets there
		lists = 0
	}
	if y := p.drawPeriods(c, s, h-lists); y > 0 {
		c = c.below(y + gapIn(h))
	}
	p.drawDetails(c, s, panelWidth)
}

// withHeader returns the height of a list of some rows.
func withHeader(rows int) int { return rows + min(rows, 1) }

// drawDetails draws the lists in some columns. The bars and the histogram get the room that is left.
func (p *Pane) drawDetails(c clickCanvas, s *pane.Scene, width int) {
	w, h := c.Size()
	lists := c.corner(width-4, h)
	if _, hasRoom := lists.Size(); p.opened == nil && hasRoom >= withHeader(len(p.fates)) {
		lists = lists.below(p.drawFates(lists))
	}
	_, listH := lists.Size()

	var bars grid.Canvas
	histogramAt := width
	isBeside := w >= widthBeside
	if isBeside {
		bars = c.Sub(grid.Rect{X: width, W: moreEnd + 1, H: h})
		histogramAt += panelWidth
	} else {
		listH = p.heightAboveBars(listH)
		bars = c.below(lists.top-c.top+listH+min(listH, 1)).corner(moreEnd+1, h).Canvas
	}
	p.drawWrites(lists.corner(w, listH), s)

	hasHistogram := p.opened == nil && (p.isEven() || isBeside) && p.histogramFits(w-histogramAt, h)
	if hasHistogram {
		p.histogram(c.Sub(grid.Rect{X: histogramAt, W: min(w-histogramAt-1, 60), H: h}))
	}
	p.drawBars(bars, s, hasHistogram)
}

// heightAboveBars returns how many of some rows the list of writes keeps. It does not depend on the cursor, so nothing jumps.
// The bars of an even run are its main explanation. Otherwise they only appear if the list has enough.
func (p *Pane) heightAboveBars(h int) int {
	writes, bars := 2, 13
	if p.opened != nil {
		writes, bars = 12, 10
	} else if !p.isEven() {
		writes, bars = 4, 8
	}
	least := withHeader(min(len(p.writes()), writes))
	if h-least-1 < barsMin {
		return h
	}
	return min(withHeader(len(p.writes())), max(least, h-1-bars))
}
