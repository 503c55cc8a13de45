package prompt

import "strings"

// LineLayout is a line on the screen, broken into rows.
type LineLayout struct {
	Rows   []string // clean, and at most as wide as requested
	X, Y   int      // the cursor; X is less than the width
	places []charPosition
}

// charPosition is the position of a character on the screen.
type charPosition struct{ rune, x, y, width int }

// Layout breaks the line into rows of some width. It returns at most rows of them: those
// around the cursor.
func (l *Line) Layout(width, rows int) LineLayout {
	width, rows = max(1, width), max(1, rows)
	all, at := 0, 0
	l.lay(width, func(i int, p charPosition) {
		all = p.y + 1
		if i == l.cursor {
			at = p.y
		}
	})
	top := max(0, min(at-rows/2, all-rows))
	out := LineLayout{Rows: make([]string, min(rows, all))}
	texts := make([]strings.Builder, len(out.Rows))
	l.lay(width, func(i int, p charPosition) {
		if p.y -= top; p.y < 0 || p.y >= len(out.Rows) {
			return
		}
		if i == l.cursor {
			out.X, out.Y = p.x, p.y
		}
		out.places = append(out.places, p)
		switch {
		case i == len(l.cells):
		case p.width > width:
			texts[p.y].WriteString(strings.Repeat(".", width))
		default:
			texts[p.y].WriteString(l.cells[i].shown)
		}
	})
	for y := range texts {
		out.Rows[y] = texts[y].String()
	}
	return out
}

// lay calls f with the place of each character, and of the end.
func (l *Line) lay(width int, f func(i int, p charPosition)) {
	x, y := 0, 0
	for i := range len(l.cells) + 1 {
		p := charPosition{rune: l.runes(i), width: 1}
		if i < len(l.cells) {
			p.width = l.cells[i].width
		}
		if x > 0 && x+p.width > width {
			x, y = 0, y+1
		}
		p.x, p.y = x, y
		f(i, p)
		x += p.width
	}
}

// Place returns where a rune of the line is shown, from 0, and how wide it is. ok is false
// if it is hidden or after the end.
func (l LineLayout) Place(rune int) (x, y, width int, ok bool) {
	for i, p := range l.places {
		if p.rune == rune || p.rune < rune && i+1 < len(l.places) && l.places[i+1].rune > rune {
			return p.x, p.y, p.width, true
		}
	}
	return 0, 0, 0, false
}

// Rune returns the position in the line of what is shown at x, y, in runes from 0. Right of a
// row, that is the row's last character. Below the last row, it is the end.
func (l LineLayout) Rune(x, y int) int {
	at := 0
	for _, p := range l.places {
		if p.y > y || p.y == y && p.x > x {
			break
		}
		at = p.rune
	}
	return at
}

// GoTo puts the cursor before the character at a position in runes, from 0, or after the
// last one.
func (l *Line) GoTo(runes int) {
	l.cursor = len(l.cells)
	for i := range l.cells {
		if runes < l.runes(i+1) {
			l.cursor = i
			return
		}
	}
}
