package grid

import (
	"slices"
	"strconv"
	"unicode/utf8"
)

// Rect is a rectangle of cells.
type Rect struct{ X, Y, W, H int }

// Empty reports whether the rectangle has no cells.
func (r Rect) Empty() bool { return r.W <= 0 || r.H <= 0 }

// Contains reports whether a cell is in the rectangle.
func (r Rect) Contains(x, y int) bool {
	return x >= r.X && y >= r.Y && x < r.X+r.W && y < r.Y+r.H
}

// Canvas is a part of a grid. Its coordinates start at its upper left corner. Drawing
// outside of it has no effect.
type Canvas struct {
	g *Grid
	r Rect
}

// Size returns the number of columns and lines.
func (c Canvas) Size() (w, h int) { return c.r.W, c.r.H }

// Sub returns the part of c inside r. It may be smaller than r.
func (c Canvas) Sub(r Rect) Canvas {
	x0, y0 := max(0, r.X), max(0, r.Y)
	x1, y1 := min(c.r.W, r.X+r.W), min(c.r.H, r.Y+r.H)
	return Canvas{c.g, Rect{c.r.X + x0, c.r.Y + y0, max(0, x1-x0), max(0, y1-y0)}}
}

// Rows returns the h rows from y on.
func (c Canvas) Rows(y, h int) Canvas { return c.Sub(Rect{Y: y, W: c.r.W, H: h}) }

// Rune draws one character and returns the next column. A wide character that does not fit
// becomes a blank.
func (c Canvas) Rune(x, y int, s Style, r rune) int {
	w := RuneWidth(r)
	if w == 0 {
		return x
	}
	if y < 0 || y >= c.r.H || x < 0 || x >= c.r.W {
		return x + w
	}
	line := c.g.cells[(c.r.Y+y)*c.g.w : (c.r.Y+y+1)*c.g.w]
	i := c.r.X + x
	if w == 2 && x+1 >= c.r.W {
		r, w = ' ', 1
	}
	clearWide(line, i)
	line[i] = cell{r, s}
	if w == 2 {
		clearWide(line, i+1)
		line[i+1] = cell{0, s}
		return x + 2
	}
	return x + 1
}

// At returns the character of a cell: 0 in the second column of a wide one, and outside of the canvas.
func (c Canvas) At(x, y int) rune {
	if row := c.cells(x, y, 1); row != nil {
		return row[0].r
	}
	return 0
}

// HasOnly reports whether each of w cells has one of some characters, as At returns them.
func (c Canvas) HasOnly(x, y, w int, some ...rune) bool {
	for i := range w {
		if !slices.Contains(some, c.At(x+i, y)) {
			return false
		}
	}
	return true
}

// clearWide replaces the rest of a wide character with a blank, after half of it was
// overwritten.
func clearWide(line []cell, i int) {
	if line[i].r == 0 && i > 0 {
		line[i-1].r = ' '
	}
	if i+1 < len(line) && line[i+1].r == 0 {
		line[i+1].r = ' '
	}
}

// Text draws a clean text and returns the next column, which may be outside of the canvas.
// See Clean.
func (c Canvas) Text(x, y int, s Style, text string) int {
	for _, r := range text {
		x = c.Rune(x, y, s, r)
	}
	return x
}

// Cut draws a clean text in at most w columns and returns the next column. A text that is
// too long ends with an ellipsis.
func (c Canvas) Cut(x, y, w int, s Style, text string) int {
	if w <= 0 {
		return x
	}
	used := 0
	for i, r := range text {
		rw := RuneWidth(r)
		if used+rw > w || used+rw == w && !Fits(text[i+utf8.RuneLen(r):], 0) {
			return c.Rune(x+used, y, s, Ellipsis)
		}
		c.Rune(x+used, y, s, r)
		used += rw
	}
	return x + used
}

// Line is Cut for the rest of a row. The last column stays free.
func (c Canvas) Line(x, y int, s Style, text string) int { return c.Cut(x, y, c.r.W-x-1, s, text) }

// Lines draws a Line in each row from y on, and returns the next row.
func (c Canvas) Lines(x, y int, s Style, lines []string) int {
	for i, line := range lines {
		c.Line(x, y+i, s, line)
	}
	return y + len(lines)
}

// Right draws a clean text that ends before column x, and returns its first column.
func (c Canvas) Right(x, y int, s Style, text string) int {
	x -= Width(text)
	c.Text(x, y, s, text)
	return x
}

// Number draws a number and returns the next column.
func (c Canvas) Number(x, y int, s Style, n uint64) int {
	var b [20]byte
	for _, d := range strconv.AppendUint(b[:0], n, 10) {
		x = c.Rune(x, y, s, rune(d))
	}
	return x
}

// Fill draws r in w cells, starting at x.
func (c Canvas) Fill(x, y, w int, s Style, r rune) {
	for i := range max(0, w) {
		c.Rune(x+i, y, s, r)
	}
}

// cells returns w cells of a row, as far as they are in the canvas.
func (c Canvas) cells(x, y, w int) []cell {
	r := c.Sub(Rect{x, y, w, 1}).r
	if r.Empty() {
		return nil
	}
	return c.g.cells[r.Y*c.g.w+r.X:][:r.W]
}

// Mark changes the style of w cells, or adds marks to it. It keeps the characters.
func (c Canvas) Mark(x, y, w int, s Style) {
	row := c.cells(x, y, w)
	for i := range row {
		if s&^Marks != 0 {
			row[i].style &= Marks
		}
		row[i].style |= s
	}
}

// Repaint gives w cells a style, without marks. It keeps the characters.
func (c Canvas) Repaint(x, y, w int, s Style) {
	row := c.cells(x, y, w)
	for i := range row {
		row[i].style = s
	}
}

// Clear makes all cells blank.
func (c Canvas) Clear() {
	for y := range c.r.H {
		row := c.cells(0, y, c.r.W)
		for x := range row {
			row[x] = cell{r: ' '}
		}
	}
}
