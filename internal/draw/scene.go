package draw

import "iter"

// Point is a place in a picture.
type Point struct{ X, Y float64 }

// Pt returns the point at x and y.
func Pt(x, y float64) Point { return Point{x, y} }

// Box is an upright rectangle. X and Y are its top left corner.
type Box struct{ X, Y, W, H float64 }

// rect returns the box with this top left corner, width and height.
func rect(x, y, w, h float64) Box { return Box{x, y, w, h} }

// Corners returns the corners clockwise, from the top left one.
func (b Box) Corners() []Point {
	return []Point{{b.X, b.Y}, {b.X + b.W, b.Y}, {b.X + b.W, b.Y + b.H}, {b.X, b.Y + b.H}}
}

// Scene is a picture. It needs a size before it is written.
type Scene struct {
	W, H   float64
	Title  string // the finding, in a sentence
	Desc   string // the whole picture in words, for those who cannot see it
	shapes []sceneShape
}

type shapeKind uint8

const (
	formBox shapeKind = iota
	formLine
	formPolygon
	formText
)

// sceneShape is any shape. Which fields count depends on its form.
type sceneShape struct {
	kind   shapeKind
	box    Box
	radius float64
	points []Point
	fill   Role
	edge   Role
	width  float64 // of the edge or the line
	dashed bool
	tip    string // shown when the reader points at the shape
	text   Text
}

// Fill draws a filled box with rounded corners. The tip is shown when the reader points at it.
func (s *Scene) Fill(b Box, radius float64, fill Role, tip string) {
	s.shapes = append(s.shapes, sceneShape{kind: formBox, box: b, radius: radius, fill: fill, tip: tip})
}

// Outline draws a box with an edge of 1, which lies inside the box.
func (s *Scene) Outline(b Box, radius float64, fill, edge Role, tip string) {
	inner := Box{b.X + 0.5, b.Y + 0.5, max(b.W-1, 0.1), max(b.H-1, 0.1)}
	s.shapes = append(s.shapes, sceneShape{kind: formBox, box: inner, radius: radius, fill: fill, edge: edge, width: 1, tip: tip})
}

// Line draws a line through the points.
func (s *Scene) Line(role Role, width float64, points ...Point) {
	s.shapes = append(s.shapes, sceneShape{kind: formLine, points: points, edge: role, width: width})
}

// Upright draws a line from the top down.
func (s *Scene) Upright(role Role, width, x, top, bottom float64) {
	s.Line(role, width, Pt(x, top), Pt(x, bottom))
}

// Dashed draws a dashed line through the points.
func (s *Scene) Dashed(role Role, width float64, points ...Point) {
	s.shapes = append(s.shapes, sceneShape{kind: formLine, points: points, edge: role, width: width, dashed: true})
}

// Polygon draws a filled polygon.
func (s *Scene) Polygon(fill Role, points ...Point) {
	s.shapes = append(s.shapes, sceneShape{kind: formPolygon, points: points, fill: fill})
}

// Text draws a text on one line, and returns where it ends. The point is on the baseline.
func (s *Scene) Text(x, y float64, text string, style Style) (end float64) {
	if text == "" {
		return x
	}
	t := newText(x, y, text, style)
	s.shapes = append(s.shapes, sceneShape{kind: formText, text: t})
	b := t.box()
	return b.X + b.W
}

// Texts yields the texts in the order in which they were drawn.
func (s *Scene) Texts() iter.Seq[Text] {
	return func(yield func(Text) bool) {
		for i := range s.shapes {
			if x := &s.shapes[i]; x.kind == formText && !yield(x.text) {
				return
			}
		}
	}
}
