package draw

import (
	"fmt"
	"image"
	"image/draw"
	"image/png"
	"io"
	"math"
	"slices"

	"golang.org/x/image/vector"
)

// The parts of a dashed line.
const dashOn, dashOff = 5.0, 4.0

// pixelsMax limits the memory for a PNG to some 400 MB.
const pixelsMax = 100_000_000

// PNG writes the scene as PNG. At scale 2, it has twice as many pixels in each direction. It fails
// if the picture would be empty or too large, or as w does.
//
// It uses the shapes of the SVG and an embedded font, so it needs no browser and looks the same everywhere.
func (s *Scene) PNG(w io.Writer, theme Theme, scale float64) error {
	width, height := math.Ceil(s.W*scale), math.Ceil(s.H*scale)
	if !(width >= 1 && height >= 1 && width*height <= pixelsMax) { // also if the scale is not a number
		return fmt.Errorf("the PNG would have %.0fx%.0f pixels, expected 1 to %d in all: use another scale, or write an SVG", width, height, pixelsMax)
	}
	p := pngPainter{theme: theme, scale: scale, image: image.NewRGBA(image.Rect(0, 0, int(width), int(height)))}
	draw.Draw(p.image, p.image.Bounds(), image.NewUniform(theme.color(Paper)), image.Point{}, draw.Src)
	for i := range s.shapes {
		p.shape(&s.shapes[i])
	}
	encoder := png.Encoder{CompressionLevel: png.BestSpeed} // 3% larger than the default, in 60% of the time
	return encoder.Encode(w, p.image)
}

// pngPainter fills polygons.
type pngPainter struct {
	image  *image.RGBA
	theme  Theme
	scale  float64
	raster vector.Rasterizer
}

func (p *pngPainter) shape(x *sceneShape) {
	switch x.kind {
	case formBox:
		if x.fill != None {
			p.fill(x.fill, rounded(x.box, x.radius))
		}
		if x.edge != None { // the area between two boxes
			h := x.width / 2
			outer := Box{x.box.X - h, x.box.Y - h, x.box.W + x.width, x.box.H + x.width}
			inner := Box{x.box.X + h, x.box.Y + h, max(x.box.W-x.width, 0), max(x.box.H-x.width, 0)}
			hole := rounded(inner, max(x.radius-h, 0))
			slices.Reverse(hole) // drawn backwards, it cancels the outer one
			p.fill(x.edge, rounded(outer, x.radius+h), hole)
		}
	case formLine:
		p.line(x)
	case formPolygon:
		p.fill(x.fill, x.points)
	case formText:
		p.text(&x.text)
	}
}

func (p *pngPainter) text(t *Text) {
	if t.Halo != None {
		p.fill(t.Halo, t.corners[:])
		p.line(&sceneShape{edge: t.Halo, width: haloWidth, points: append(t.corners[:], t.corners[0])})
	}
	p.fill(t.Role, outlines(t)...)
	if t.Struck {
		b, y := t.box(), t.At.Y-t.Size*0.27
		p.line(&sceneShape{edge: t.Role, width: t.Size * 0.07, points: []Point{{b.X, y}, {b.X + b.W, y}}})
	}
}

// line fills a box for each part of a line.
func (p *pngPainter) line(x *sceneShape) {
	for i := 1; i < len(x.points); i++ {
		a, b := x.points[i-1], x.points[i]
		length := math.Hypot(b.X-a.X, b.Y-a.Y)
		if length == 0 {
			continue
		}
		ux, uy, h := (b.X-a.X)/length, (b.Y-a.Y)/length, x.width/2
		part := func(from, to float64) {
			p.fill(x.edge, []Point{
				{a.X + ux*from - uy*h, a.Y + uy*from + ux*h}, {a.X + ux*to - uy*h, a.Y + uy*to + ux*h},
				{a.X + ux*to + uy*h, a.Y + uy*to - ux*h}, {a.X + ux*from + uy*h, a.Y + uy*from - ux*h}})
		}
		switch {
		case x.dashed:
			for at := 0.0; at < length; at += dashOn + dashOff {
				part(at, min(at+dashOn, length))
			}
		case len(x.points) > 2:
			part(-h*0.6, length+h*0.6) // closes the gaps at the corners
		default:
			part(0, length)
		}
	}
}

// fill paints the area inside closed outlines.
func (p *pngPainter) fill(role Role, outlines ...[]Point) {
	lo, hi := Point{math.Inf(1), math.Inf(1)}, Point{math.Inf(-1), math.Inf(-1)}
	for _, outline := range outlines {
		for _, q := range outline {
			lo = Point{min(lo.X, q.X), min(lo.Y, q.Y)}
			hi = Point{max(hi.X, q.X), max(hi.Y, q.Y)}
		}
	}
	if lo.X > hi.X {
		return
	}
	area := image.Rect(int(math.Floor(lo.X*p.scale)), int(math.Floor(lo.Y*p.scale)), int(math.Ceil(hi.X*p.scale)), int(math.Ceil(hi.Y*p.scale))).Intersect(p.image.Bounds())
	if area.Empty() {
		return
	}
	p.raster.Reset(area.Dx(), area.Dy())
	for _, outline := range outlines {
		for i, q := range outline {
			x, y := float32(q.X*p.scale)-float32(area.Min.X), float32(q.Y*p.scale)-float32(area.Min.Y)
			if i == 0 {
				p.raster.MoveTo(x, y)
			} else {
				p.raster.LineTo(x, y)
			}
		}
		p.raster.ClosePath()
	}
	p.raster.Draw(p.image, area, image.NewUniform(p.theme.color(role)), image.Point{})
}

// rounded returns the outline of a box with rounded corners.
func rounded(b Box, radius float64) []Point {
	radius = min(radius, b.W/2, b.H/2)
	if radius <= 0 {
		return b.Corners()
	}
	const steps = 6 // in each corner
	outline := make([]Point, 0, 4*(steps+1))
	left, top, right, bottom := b.X+radius, b.Y+radius, b.X+b.W-radius, b.Y+b.H-radius
	for corner, center := range []Point{{right, top}, {right, bottom}, {left, bottom}, {left, top}} {
		for i := range steps + 1 {
			sin, cos := math.Sincos((float64(corner) - 1 + float64(i)/steps) * math.Pi / 2)
			outline = append(outline, Point{center.X + radius*cos, center.Y + radius*sin})
		}
	}
	return outline
}
