package draw

import (
	"sync"

	"codeberg.org/go-fonts/liberation/liberationsansbold"
	"codeberg.org/go-fonts/liberation/liberationsansregular"
	"golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
)

// em is the size at which the font is read. Lengths are then divided by it.
const em = 1000

// fontFace is a font with the widths of its letters.
type fontFace struct {
	font   *sfnt.Font
	widths [0x2600]float64 // of one letter at size 1; the font has little after these
}

var regular = sync.OnceValue(func() *fontFace { return newFace(liberationsansregular.TTF) })
var bold = sync.OnceValue(func() *fontFace { return newFace(liberationsansbold.TTF) })

func newFace(ttf []byte) *fontFace {
	parsed, err := sfnt.Parse(ttf)
	if err != nil {
		panic("scene: the font is part of the program: " + err.Error())
	}
	f, buf := &fontFace{font: parsed}, new(sfnt.Buffer)
	for r := range f.widths {
		f.widths[r] = 1
		if glyph, _ := parsed.GlyphIndex(buf, rune(r)); glyph != 0 {
			width, _ := parsed.GlyphAdvance(buf, glyph, fixed.I(em), font.HintingNone)
			f.widths[r] = float64(width) / 64 / em
		}
	}
	return f
}

func faceOf(isBold bool) *fontFace {
	if isBold {
		return bold()
	}
	return regular()
}

// width returns the width of a letter at size 1. A letter that the font lacks counts as a square,
// because most of these are Chinese, Japanese, Korean or pictures.
func (f *fontFace) width(r rune) float64 {
	if int(r) < len(f.widths) {
		return f.widths[r]
	}
	return 1
}

// Width returns the width of a text.
func (s Style) Width(text string) (w float64) {
	f := faceOf(s.Bold)
	for _, r := range text {
		w += f.width(r)
	}
	return w * s.Size
}

// Missing returns the characters in the scene's texts that the font lacks, each once. A PNG shows
// them as boxes, and an SVG in one of the reader's fonts.
func (s *Scene) Missing() (all []rune) {
	var buf sfnt.Buffer
	seen := make(map[rune]bool)
	for t := range s.Texts() {
		for _, r := range t.Text {
			if seen[r] {
				continue
			}
			seen[r] = true
			if glyph, err := regular().font.GlyphIndex(&buf, r); err != nil || glyph == 0 {
				all = append(all, r)
			}
		}
	}
	return all
}

// outlines returns the closed outlines of a text's letters, each as a polygon. TrueType fonts only
// have lines and quadratic curves.
func outlines(t *Text) (all [][]Point) {
	var buf sfnt.Buffer
	f, x := faceOf(t.Bold), t.box().X
	place := func(p fixed.Point26_6) Point {
		return turn(Point{x + float64(p.X)/64/em*t.Size, t.At.Y + float64(p.Y)/64/em*t.Size}, t.At, t.Turn)
	}
	for _, r := range t.Text {
		glyph, _ := f.font.GlyphIndex(&buf, r)                         // 0 is the box for unknown letters
		segments, _ := f.font.LoadGlyph(&buf, glyph, fixed.I(em), nil) // a letter without an outline has none
		for _, s := range segments {
			last := len(all) - 1
			switch s.Op {
			case sfnt.SegmentOpMoveTo:
				all = append(all, []Point{place(s.Args[0])})
			case sfnt.SegmentOpLineTo:
				all[last] = append(all[last], place(s.Args[0]))
			case sfnt.SegmentOpQuadTo:
				all[last] = curve(all[last], place(s.Args[0]), place(s.Args[1]))
			}
		}
		x += f.width(r) * t.Size
	}
	return all
}

// curve adds a quadratic curve to a polygon: from its last point to the end, bent toward control.
func curve(outline []Point, control, end Point) []Point {
	const steps = 6
	start := outline[len(outline)-1]
	for i := 1; i <= steps; i++ {
		t := float64(i) / steps
		a, b, c := (1-t)*(1-t), 2*t*(1-t), t*t
		outline = append(outline, Point{a*start.X + b*control.X + c*end.X, a*start.Y + b*control.Y + c*end.Y})
	}
	return outline
}
