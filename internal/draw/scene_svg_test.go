package draw

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"math"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
)

// every returns a scene with all shapes, whose texts and tips contain text.
func every(text string) *Scene {
	s := &Scene{W: 300}
	s.H, s.Title, s.Desc = 120, "A title"+text, "A description"+text
	s.Fill(Box{10, 10, 80, 16}, 2, Disk, "a bar"+text)
	s.Outline(Box{100, 10, 80, 16}, 4, Pale(3), Edge, "a box that waits"+text)
	s.Line(Ink, 1.5, Point{10, 40}, Point{50, 50}, Point{90, 40})
	s.Dashed(Bad, 1, Point{100, 40}, Point{180, 40})
	s.Arrow(Network, 1.6, Point{190, 20}, Point{280, 40})
	s.Check(Good, Point{200, 60}, 6)
	s.Cross(Bad, Point{220, 60}, 6)
	s.Star(Client, Point{240, 60}, 6)
	s.Text(16, 22, "writing"+text, Style{Size: 12, Role: OnDisk})
	s.Text(290, 80, "took 2.81 ms"+text, Style{Size: 12, Role: Ink, Align: Right, Bold: true})
	s.Text(60, 100, "removed"+text, Style{Size: 12, Role: Bad, Align: Center, Struck: true})
	s.Text(190, 15, "entries 4–6"+text, Style{Size: 12, Role: Soft, Halo: Paper, Turn: math.Atan2(20, 90)})
	return s
}

func TestSVG(t *testing.T) {
	golden.Same(t, "testdata/every.svg", string(every("").SVG(Auto)))
}

// elements returns the names of a picture's elements and attributes, in order, and its texts.
func elements(t *testing.T, svg []byte) (names, texts []string) {
	t.Helper()
	for d := xml.NewDecoder(bytes.NewReader(svg)); ; {
		token, err := d.Token()
		switch token := token.(type) {
		case xml.StartElement:
			names = append(names, token.Name.Local)
			for _, a := range token.Attr {
				names = append(names, a.Name.Local)
			}
		case xml.CharData:
			texts = append(texts, string(token))
		}
		if errors.Is(err, io.EOF) {
			return names, texts
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// TestHostileSVG checks that texts cannot add anything to a picture but text.
func TestHostileSVG(t *testing.T) {
	tier.Slow(t)
	want, _ := elements(t, every("").SVG(Auto))
	for _, text := range []string{
		`</text></title><script>alert(1)</script><a href="javascript:alert(1)">`,
		`"/><image href='https://example.com/x'/> onload="alert(1)" &lt; &x; ]]> <!-- <![CDATA[`,
		"\x00\x1b]8;;https://example.com\x07\x7f\u0085\ufffe\xff\xc0\xaf\ud7ff\r\n\t",
		"\u202egnirts\u2066\u200f",
		strings.Repeat("<日本語>", 50_000),
	} {
		got, texts := elements(t, every(text).SVG(Auto))
		if !slices.Equal(got, want) {
			t.Errorf("%.40q changes the elements of the picture", text)
		}
		if all := strings.Join(texts, ""); strings.HasPrefix(text, "<") && strings.Count(all, text) != 8 {
			t.Errorf("%.40q is %d times in the picture, expected 8", text, strings.Count(all, text))
		}
	}
}
