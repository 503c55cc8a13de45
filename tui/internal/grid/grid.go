package grid

import (
	"strings"
	"unicode/utf8"
)

// Style is an index into a Palette, combined with marks.
type Style uint16

// Marks of a style.
const (
	Selected  Style = 1 << (8 + iota) // selected by the user
	Underline                         // an error
	Strong                            // bold
	Struck                            // removed from a log
	Shaded                            // an area that stands apart: a table, or a pause on an axis
	marksEnd

	// Marks combines all marks.
	Marks = Selected | Underline | Strong | Struck | Shaded
)

// stylesMax is the number of styles, including marks.
const stylesMax = int(marksEnd)

// Palette has the escape sequence for the start of each style. It is empty for plain text.
type Palette [stylesMax]string

// reset ends every style.
const reset = "\x1b[m"

// cell is one column of a line. The rune 0 means the second column of a wide character.
type cell struct {
	r     rune
	style Style
}

// Grid is a screen of cells.
type Grid struct {
	w, h  int
	cells []cell
	buf   []byte // reused by String

	// ASCII makes String replace all other characters: the ones in the table as it
	// says, and the rest by question marks. nil replaces nothing.
	ASCII map[rune]byte
}

// New returns an empty grid. Negative sizes count as zero.
func New(w, h int) *Grid {
	g := &Grid{}
	g.Resize(w, h)
	return g
}

// Size returns the number of columns and lines.
func (g *Grid) Size() (w, h int) { return g.w, g.h }

// Resize changes the size and clears the grid.
func (g *Grid) Resize(w, h int) {
	g.w, g.h = max(0, w), max(0, h)
	if n := g.w * g.h; n <= cap(g.cells) {
		g.cells = g.cells[:n]
	} else {
		g.cells = make([]cell, n)
	}
	g.Clear()
}

// Clear makes all cells blank.
func (g *Grid) Clear() {
	for i := range g.cells {
		g.cells[i] = cell{r: ' '}
	}
}

// All returns a canvas of the whole grid.
func (g *Grid) All() Canvas { return Canvas{g: g, r: Rect{W: g.w, H: g.h}} }

// String returns the screen. All lines are as wide as the grid, and the last one has no
// line break.
func (g *Grid) String(p *Palette) string {
	g.buf = g.buf[:0]
	for y := range g.h {
		if y > 0 {
			g.buf = append(g.buf, '\n')
		}
		g.buf = appendLine(g.buf, g.cells[y*g.w:(y+1)*g.w], p, g.ASCII)
	}
	return string(g.buf)
}

func appendLine(b []byte, line []cell, p *Palette, ascii map[rune]byte) []byte {
	open := ""
	for i := range line {
		c := &line[i]
		if c.r == 0 {
			continue
		}
		if want := p[int(c.style)%stylesMax]; want != open {
			if open != "" {
				b = append(b, reset...)
			}
			b = append(b, want...)
			open = want
		}
		switch {
		case c.r < utf8.RuneSelf:
			b = append(b, byte(c.r))
		case ascii != nil && ascii[c.r] != 0:
			b = append(b, ascii[c.r])
		case ascii != nil:
			b = append(b, "??"[:RuneWidth(c.r)]...)
		default:
			b = utf8.AppendRune(b, c.r)
		}
	}
	if open != "" {
		b = append(b, reset...)
	}
	return b
}

// Plain returns the screen as text without styles and without blanks at the ends of lines.
func (g *Grid) Plain() string {
	var b strings.Builder
	var colorless Palette // too large to allocate for each row
	for y := range g.h {
		line := appendLine(nil, g.cells[y*g.w:(y+1)*g.w], &colorless, g.ASCII)
		b.WriteString(strings.TrimRight(string(line), " "))
		b.WriteByte('\n')
	}
	return b.String()
}

// At returns the character and style of a cell. The character is 0 in the second column of
// a wide one, and outside of the grid.
func (g *Grid) At(x, y int) (rune, Style) {
	if x < 0 || y < 0 || x >= g.w || y >= g.h {
		return 0, 0
	}
	c := g.cells[y*g.w+x]
	return c.r, c.style
}

// Copy copies src into g, with its upper left corner at x, y.
func (g *Grid) Copy(src *Grid, x, y int) {
	for sy := range src.h {
		if y+sy < 0 || y+sy >= g.h {
			continue
		}
		from, to := max(0, -x), min(src.w, g.w-x)
		if from < to {
			copy(g.cells[(y+sy)*g.w+x+from:], src.cells[sy*src.w+from:sy*src.w+to])
		}
	}
}
