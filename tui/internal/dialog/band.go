package dialog

import (
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

const (
	hiddenWidth = 12 // of the usual number of hidden rows, at the right end of the hairline

	bandAbove = 2 // rows at the top that no band covers: the header and the timeline
	indent    = 2 // of everything in a band, so that it is below the title. The cursor is to the left
)

// HeightTall is the height of a screen from which blank rows separate its regions.
const HeightTall = 30

// bandMax returns the largest number of rows of a band, on a screen of height sh.
func bandMax(sh int) int {
	if sh >= HeightTall {
		sh-- // a blank row above the keys
	}
	return sh - bandAbove - 2
}

// drawEmptyBand draws an empty band above the row of keys: a hairline with the title, and h rows, or
// fewer if the screen is too small. about follows the title. It returns the rows, and their
// position on the screen.
func drawEmptyBand(c grid.Canvas, title, about string, h int) (grid.Canvas, grid.Rect) {
	sw, sh := c.Size()
	room := sw - 6
	if h > bandMax(sh) {
		room -= hiddenWidth
	}
	h = max(0, min(h, bandMax(sh)))
	r := grid.Rect{X: 1, Y: bandAbove + 1 + bandMax(sh) - h, W: max(0, sw-2), H: h}
	c.Rows(r.Y-1, sh-r.Y).Clear()
	c.Fill(0, r.Y-1, sw, theme.Line, theme.Shaft)
	c.Rune(indent, r.Y-1, theme.Line, ' ')
	x := c.Cut(indent+1, r.Y-1, room, theme.Strong, title)
	if about != "" {
		c.Text(x, r.Y-1, theme.Line, "  ")
		x = c.Cut(x+2, r.Y-1, room-x+indent-1, theme.Soft, about)
	}
	c.Rune(x, r.Y-1, theme.Line, ' ')
	return c.Sub(r), r
}

// BandTop returns the row of the hairline of the band that was drawn last.
func BandTop(c grid.Canvas) int {
	_, h := c.Size()
	y := h - 2
	for y > bandAbove && c.At(0, y) != theme.Shaft { // nothing else in a band uses the first column
		y--
	}
	return y
}

// drawHiddenCount says in the hairline of a band how many rows are hidden. The band shows rows from
// top on, and all is the total number.
func drawHiddenCount(c grid.Canvas, band grid.Rect, top, shown, all int) {
	pane.DrawHidden(c, band.X+band.W-1, band.Y-1, top, all-top-shown)
}
