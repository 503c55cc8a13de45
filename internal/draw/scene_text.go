package draw

import (
	"math"
	"strings"
)

// Align says which part of a text is at its point.
type Align uint8

const (
	Left Align = iota
	Center
	Right
)

// Style says how a text looks.
type Style struct {
	Size   float64
	Bold   bool
	Role   Role // None means Ink
	Align  Align
	Struck bool
	Halo   Role    // the color behind the text, drawn around it so that no line runs through
	Turn   float64 // clockwise around the text's point, in radians
}

// Text is a text on one line.
type Text struct {
	Style
	At      Point // on the baseline
	Text    string
	corners [4]Point // of its box, in order
}

// newText returns a text at a point, without drawing it.
func newText(x, y float64, text string, style Style) Text {
	if style.Role == None {
		style.Role = Ink
	}
	t := Text{Style: style, At: Point{x, y}, Text: text}
	for i, p := range t.box().Corners() {
		t.corners[i] = turn(p, t.At, t.Turn)
	}
	return t
}

// How far the letters reach from the baseline, in parts of their size.
const (
	ascent  = 0.74
	descent = 0.22
)

// haloWidth is the width of the line around a text with a halo. Half of it is outside of the text.
const haloWidth = 4.0

// box returns the box around the text, as if it were not turned.
func (t *Text) box() Box {
	w := t.Width(t.Text)
	return Box{t.At.X - w*[...]float64{Left: 0, Center: 0.5, Right: 1}[t.Align], t.At.Y - ascent*t.Size, w, (ascent + descent) * t.Size}
}

func turn(p, around Point, angle float64) Point {
	if angle == 0 {
		return p
	}
	sin, cos := math.Sincos(angle)
	x, y := p.X-around.X, p.Y-around.Y
	return Point{around.X + x*cos - y*sin, around.Y + x*sin + y*cos}
}

// Touches reports whether the boxes of two texts overlap. Two convex shapes are apart if there is
// a side of one of them with the other shape on its far side.
func (t *Text) Touches(u *Text) bool {
	return !apart(t.corners, u.corners) && !apart(u.corners, t.corners)
}

// IsCrossed reports whether a line runs through the text.
func (t *Text) IsCrossed(from, to Point) bool {
	c := &t.corners
	return cross(from, to, c[0], c[2]) || cross(from, to, c[1], c[3])
}

// cross reports whether the line from a to b crosses the one from c to d.
func cross(a, b, c, d Point) bool {
	side := func(p, q, r Point) bool { return (q.X-p.X)*(r.Y-p.Y) > (q.Y-p.Y)*(r.X-p.X) }
	return side(a, b, c) != side(a, b, d) && side(c, d, a) != side(c, d, b)
}

func apart(a, b [4]Point) bool {
	for i := range a {
		j := (i + 1) % 4
		across := Point{a[j].Y - a[i].Y, a[i].X - a[j].X}
		a0, a1 := shadow(a, across)
		b0, b1 := shadow(b, across)
		if a1 <= b0 || b1 <= a0 {
			return true
		}
	}
	return false
}

// shadow returns the range that a shape covers in a direction.
func shadow(shape [4]Point, along Point) (lo, hi float64) {
	lo, hi = math.Inf(1), math.Inf(-1)
	for _, p := range shape {
		d := p.X*along.X + p.Y*along.Y
		lo, hi = min(lo, d), max(hi, d)
	}
	return lo, hi
}

// Cut returns text if it is at most width wide. Otherwise it returns the beginning that fits with an
// ellipsis. That is nothing if not even the ellipsis fits.
func (s Style) Cut(text string, width float64) string {
	f, used, end := faceOf(s.Bold), 0.0, -1
	for i, r := range text {
		if (used+f.width('…'))*s.Size <= width {
			end = i
		}
		used += f.width(r)
		if used*s.Size <= width {
			continue
		}
		if end < 0 {
			return ""
		}
		return strings.TrimRight(text[:end], " ") + "…"
	}
	return text
}

// Wrap divides text into lines that are at most width wide, except for longer words.
func (s Style) Wrap(text string, width float64) (lines []string) {
	used := 0.0 // the width of the last line
	for word := range strings.FieldsSeq(text) {
		w := s.Width(word)
		if with := used + s.Width(" ") + w; lines != nil && with <= width {
			lines[len(lines)-1] += " " + word
			used = with
		} else {
			lines, used = append(lines, word), w
		}
	}
	return lines
}
