package draw

import (
	"bytes"
	"encoding/xml"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
)

// SVG returns the scene as SVG. The same scene and theme give the same bytes. Texts stay texts, so
// readers can search and copy them. They have their measured widths, so nothing overlaps if the
// reader's machine uses another font.
func (s *Scene) SVG(theme Theme) []byte {
	w := svgWriter{theme: theme, dark: make(map[string]string)}
	w.begin(s, `aria-labelledby="title desc"`)
	w.WriteString(`<title id="title">` + escape(s.Title) + `</title>` + "\n" + `<desc id="desc">` + escape(s.Desc) + "</desc>\n")
	w.shapes(s)
	if theme == Auto { // this also works inside an <img>
		w.WriteString("<style>@media (prefers-color-scheme:dark){")
		for _, class := range slices.Sorted(maps.Keys(w.dark)) {
			w.WriteString("." + class + "{" + w.dark[class] + "}")
		}
		w.WriteString("}</style>\n")
	}
	w.WriteString("</svg>\n")
	return w.Bytes()
}

// Inline returns the scene as an element of an HTML page. It has no ids and no style sheet, so a page can have many. It is light,
// unless the page has the [Theme.Rules] of another theme.
func (s *Scene) Inline() []byte {
	w := svgWriter{theme: Auto, dark: make(map[string]string)}
	w.begin(s, `aria-label="`+escape(s.Title)+`"`)
	w.WriteString("<desc>" + escape(s.Desc) + "</desc>\n")
	w.shapes(s)
	w.WriteString("</svg>")
	return w.Bytes()
}

// Rules returns the CSS that gives the results of [Scene.Inline] the colors of a theme.
func (t Theme) Rules() string {
	var b strings.Builder
	for r := Paper; r < roles; r++ {
		for _, attribute := range [...]string{"fill", "stroke"} {
			b.WriteString("." + classOf(attribute, r) + "{" + attribute + ":" + t.Hex(r) + "}")
		}
	}
	return b.String()
}

func classOf(attribute string, r Role) string { return attribute[:1] + strconv.Itoa(int(r)) }

type svgWriter struct {
	bytes.Buffer
	theme Theme
	dark  map[string]string // the dark colors of the classes, for readers who prefer dark pages
}

// begin writes the opening tag. label is the attribute that names the picture.
func (w *svgWriter) begin(s *Scene, label string) {
	w.WriteString(`<svg xmlns="http://www.w3.org/2000/svg"`)
	w.numbers("width height", s.W, s.H)
	w.WriteString(` viewBox="0 0 ` + number(s.W) + " " + number(s.H) + `" role="img" ` + label + ` font-family="Liberation Sans, Arimo, Arial, Helvetica, sans-serif">` + "\n")
}

// shapes writes the paper, and all that is on it.
func (w *svgWriter) shapes(s *Scene) {
	w.WriteString(`<rect width="100%" height="100%"`)
	w.paint(Paper, None)
	w.WriteString("/>\n")
	for i := range s.shapes {
		w.shape(&s.shapes[i])
	}
}

// numbers writes attributes with these names and values.
func (w *svgWriter) numbers(names string, values ...float64) {
	for i, name := range strings.Fields(names) {
		w.WriteString(" " + name + `="` + number(values[i]) + `"`)
	}
}

// paint writes the colors of a shape's inside and its edge.
func (w *svgWriter) paint(fill, edge Role) {
	if fill == None {
		w.WriteString(` fill="none"`)
	}
	classes := w.color("fill", fill) + w.color("stroke", edge)
	if w.theme == Auto && classes != "" {
		w.WriteString(` class="` + classes[1:] + `"`)
	}
}

// color writes one color of a shape, if it has that. It returns a space and the class.
func (w *svgWriter) color(attribute string, role Role) string {
	if role == None {
		return ""
	}
	w.WriteString(" " + attribute + `="` + w.theme.Hex(role) + `"`)
	class := classOf(attribute, role)
	if w.dark[class] == "" {
		w.dark[class] = attribute + ":" + Dark.Hex(role)
	}
	return " " + class
}

func (w *svgWriter) shape(x *sceneShape) {
	switch x.kind {
	case formBox:
		w.WriteString("<rect")
		w.numbers("x y width height", x.box.X, x.box.Y, x.box.W, x.box.H)
		if x.radius > 0 {
			w.numbers("rx", x.radius)
		}
		w.paint(x.fill, x.edge)
		if x.tip != "" {
			if x.fill == None {
				w.WriteString(` pointer-events="all"`) // the reader can point at the box, though it is not drawn
			}
			w.WriteString("><title>" + escape(x.tip) + "</title></rect>\n")
			return
		}
	case formLine:
		w.WriteString("<polyline")
		w.points(x.points)
		w.paint(None, x.edge)
		w.numbers("stroke-width", x.width)
		if x.dashed {
			w.WriteString(` stroke-dasharray="` + number(dashOn) + " " + number(dashOff) + `"`)
		}
	case formPolygon:
		w.WriteString("<polygon")
		w.points(x.points)
		w.paint(x.fill, None)
	case formText:
		w.label(&x.text)
		return
	}
	w.WriteString("/>\n")
}

func (w *svgWriter) points(all []Point) {
	w.WriteString(` points="`)
	for i, p := range all {
		if i > 0 {
			w.WriteString(" ")
		}
		w.WriteString(number(p.X) + "," + number(p.Y))
	}
	w.WriteString(`"`)
}

func (w *svgWriter) label(t *Text) {
	w.WriteString("<text")
	w.numbers("x y font-size textLength", t.At.X, t.At.Y, t.Size, t.Width(t.Text))
	w.WriteString(` lengthAdjust="spacingAndGlyphs"`)
	w.paint(t.Role, t.Halo)
	if t.Halo != None {
		w.numbers("stroke-width", haloWidth)
		w.WriteString(` stroke-linejoin="round" paint-order="stroke"`)
	}
	if t.Turn != 0 {
		w.WriteString(` transform="rotate(` + number(t.Turn*180/math.Pi) + " " + number(t.At.X) + " " + number(t.At.Y) + `)"`)
	}
	if t.Bold {
		w.WriteString(` font-weight="bold"`)
	}
	if t.Align != Left {
		w.WriteString(` text-anchor="` + [...]string{Center: "middle", Right: "end"}[t.Align] + `"`)
	}
	if t.Struck {
		w.WriteString(` text-decoration="line-through"`)
	}
	w.WriteString(">" + escape(t.Text) + "</text>\n")
}

// number returns a length with at most two decimals.
func number(f float64) string {
	s := strconv.FormatFloat(f, 'f', 2, 64)
	s = strings.TrimSuffix(strings.TrimRight(s, "0"), ".")
	if s == "-0" {
		return "0"
	}
	return s
}

// escape makes a text from a user or a recording harmless. Characters that XML forbids become
// U+FFFD.
func escape(s string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(s)) // a strings.Builder never fails
	return b.String()
}
