package inspector

import (
	"math"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// pageWriter is a canvas that is written from top to bottom.
type pageWriter struct {
	c     grid.Canvas
	s     *pane.Scene
	v     replay.View
	w     int // of the text. Two more columns are the margin
	y     int // the next line. It is negative as long as lines are scrolled away
	blank bool

	statesEnd int // the line after the column of the states, or noColumn

	isSummary bool // it leaves out how raft works, and which moves it allows
}

// noColumn lies above every line.
const noColumn = math.MinInt

func newPageWriter(c grid.Canvas, s *pane.Scene) pageWriter {
	w, _ := c.Size()
	p := pageWriter{c: c, s: s, v: s.View, w: w - 2, blank: true, statesEnd: noColumn}
	if s.Node != "" && s.Traffic != nil && s.Hurried { // the same moment as the node's row
		p.v = s.Traffic.View
	}
	return p
}

// drawPage writes everything about the selection, from line y on.
func drawPage(c grid.Canvas, s *pane.Scene, y int) pageWriter {
	p := newPageWriter(c, s)
	p.y = y
	p.write()
	return p
}

// gap leaves a line blank, unless the previous one is.
func (p *pageWriter) gap() {
	if !p.blank {
		p.y++
	}
	p.blank = true
}

// line ends a line.
func (p *pageWriter) line() {
	p.y++
	p.blank = false
}

// heading begins a part of the page.
func (p *pageWriter) heading(text, right string) {
	p.gap()
	p.pair(theme.Strong, text, theme.Soft, right)
}

// pairWidth is the width of a line with a text at each end. Wider ones are hard to read.
const pairWidth = 40

// pair writes a line with a text at each end. If there is no room for both, the right one is on a line
// of its own.
func (p *pageWriter) pair(left grid.Style, text string, right grid.Style, value string) {
	text, value = p.clean(text), p.clean(value)
	end := min(p.w, max(pairWidth, grid.Width(text)+2+grid.Width(value)))
	if grid.Width(text)+1+grid.Width(value) > end {
		p.text(left, text)
		text = ""
	}
	if grid.Width(value) > end {
		p.text(right, value)
		return
	}
	p.c.Text(0, p.y, left, text)
	p.c.Right(end, p.y, right, value)
	p.line()
}

// text writes a text in as many lines as necessary, and an empty one in none.
func (p *pageWriter) text(style grid.Style, text string) {
	if text == "" {
		return
	}
	var lines [16]string
	for _, line := range grid.WrapInto(lines[:], p.clean(text), p.w, 0) {
		p.c.Text(0, p.y, style, line)
		p.line()
	}
}

// textMax is the largest number of characters of one text.
const textMax = 5000

func (p *pageWriter) clean(text string) string { return p.s.Shown(human.Clip(text, textMax)) }
