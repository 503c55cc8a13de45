package draw

import (
	"bytes"
	"image"
	"image/png"
	"io"
	"math"
	"testing"
)

func decode(t *testing.T, s *Scene, scale float64) image.Image {
	t.Helper()
	var b bytes.Buffer
	if err := s.PNG(&b, Light, scale); err != nil {
		t.Fatal(err)
	}
	picture, err := png.Decode(&b)
	if err != nil {
		t.Fatal(err)
	}
	return picture
}

// TestPNG checks the size of a picture, and that each text and shape colors a part of its own box and
// nothing outside it.
func TestPNG(t *testing.T) {
	const scale = 2
	for shape, want := range map[string]struct {
		draw func(*Scene)
		box  image.Rectangle // that the shape fills, at 100%
		part [2]float64      // of the box that has the color: at least, at most
	}{
		"box":       {func(s *Scene) { s.Fill(Box{20, 20, 40, 10}, 0, Ink, "") }, image.Rect(20, 20, 60, 30), [2]float64{1, 1}},
		"round box": {func(s *Scene) { s.Fill(Box{20, 20, 40, 10}, 5, Ink, "") }, image.Rect(20, 20, 60, 30), [2]float64{0.9, 0.97}},
		"edge":      {func(s *Scene) { s.Outline(Box{20, 20, 40, 10}, 0, None, Ink, "") }, image.Rect(20, 20, 60, 30), [2]float64{0.24, 0.25}},
		"line":      {func(s *Scene) { s.Line(Ink, 2, Point{20, 20}, Point{60, 20}) }, image.Rect(20, 19, 60, 21), [2]float64{1, 1}},
		"dashed":    {func(s *Scene) { s.Dashed(Ink, 2, Point{20, 20}, Point{60, 20}) }, image.Rect(20, 19, 60, 21), [2]float64{0.5, 0.65}},
		"text":      {func(s *Scene) { s.Text(20, 40, "HHHH", Style{Size: 20, Role: Ink}) }, image.Rect(20, 25, 78, 41), [2]float64{0.25, 0.5}},
		"right": {func(s *Scene) { s.Text(78, 40, "HHHH", Style{Size: 20, Role: Ink, Align: Right}) },
			image.Rect(20, 25, 78, 41), [2]float64{0.25, 0.5}},
		"turned": {func(s *Scene) { s.Text(20, 20, "HHHH", Style{Size: 20, Role: Ink, Turn: math.Pi / 2}) },
			image.Rect(19, 20, 35, 78), [2]float64{0.25, 0.5}},
	} {
		s := &Scene{W: 100}
		s.H = 80.2
		want.draw(s)
		picture := decode(t, s, scale)
		if size := picture.Bounds().Size(); size != image.Pt(200, 161) {
			t.Fatalf("got %v pixels, expected 200x161", size)
		}
		inside, outside := 0.0, 0.0 // how much ink, in pixels at 100%
		for y := range 161 {
			for x := range 200 {
				gray, _, _, _ := picture.At(x, y).RGBA()
				ink := (1 - float64(gray)/0xffff) / (1 - 0x1a/255.0) / (scale * scale)
				if image.Pt(x/scale, y/scale).In(want.box) {
					inside += ink
				} else {
					outside += ink
				}
			}
		}
		part := inside / float64(want.box.Dx()*want.box.Dy())
		if part < want.part[0]-0.005 || part > want.part[1]+0.005 || outside > 0.5 {
			t.Errorf("%s: %.3f of its box are ink, expected %v. Outside are %.1f pixels", shape, part, want.part, outside)
		}
	}
}

func TestPNGSizes(t *testing.T) {
	s := &Scene{W: 1000}
	s.H = 1000
	for _, scale := range []float64{0, -1, 11, 1e300, math.NaN(), math.Inf(1)} {
		if s.PNG(io.Discard, Light, scale) == nil {
			t.Errorf("scale %v: expected an error", scale)
		}
	}
}

func TestMissing(t *testing.T) {
	s := &Scene{W: 100}
	s.Text(0, 0, "n1 → n2: 4–6, 8 µs…", Style{Size: 10})
	s.Text(0, 0, "日本 日 ✓🚀", Style{Size: 10})
	if got, want := string(s.Missing()), "日本✓🚀"; got != want {
		t.Errorf("got %q, expected %q", got, want)
	}
}
