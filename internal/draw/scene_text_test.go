package draw

import (
	"math"
	"slices"
	"strings"
	"testing"
)

func TestCut(t *testing.T) {
	bold, plain := Style{Size: 12, Bold: true}, Style{Size: 12}
	for _, text := range []string{"stores entries 4–6", "日本語 and more", "\xff\xfe\xfd broken", strings.Repeat("x", 1<<20)} {
		for width := 0.0; width < 120; width += 3 {
			got := bold.Cut(text, width)
			begin, cut := strings.CutSuffix(got, "…")
			if bold.Width(got) > width || !strings.HasPrefix(text, begin) || !cut && got != "" && got != text {
				t.Errorf("%.20q cut at %v is %q, %v wide", text, width, got, bold.Width(got))
			}
		}
	}
	if text := "stores 4–6"; plain.Cut(text, plain.Width(text)) != text {
		t.Error("a text that just fits is cut")
	}
	if got := plain.Cut("stores entries 4–6", 50); got != "stores…" {
		t.Errorf("got %q, expected no space before the ellipsis", got)
	}
}

func TestWrap(t *testing.T) {
	style := Style{Size: 10}
	got := style.Wrap("  one two\nthree incomprehensibilities four", 50)
	if want := []string{"one two", "three", "incomprehensibilities", "four"}; !slices.Equal(got, want) {
		t.Errorf("got %q, expected %q", got, want)
	}
	if got := style.Wrap(" ", 50); got != nil {
		t.Errorf("got %q for no words", got)
	}
}

// TestWidth compares with the widths of Arial, which all readers have or replace by a font with the
// same widths.
func TestWidth(t *testing.T) {
	for _, c := range []struct {
		text string
		bold bool
		want float64 // in 1/2048 of the size
	}{
		{"node", false, 1139 + 1139 + 1139 + 1139}, {"node", true, 1251 + 1251 + 1251 + 1139},
		{"日本🚀", false, 3 * 2048}, {"", false, 0},
	} {
		if got := (Style{Size: 2048, Bold: c.bold}).Width(c.text); math.Abs(got-c.want) > 1 {
			t.Errorf("%q, bold %v: got %.1f, expected %.0f", c.text, c.bold, got, c.want)
		}
	}
}

// TestTouches turns one text around its beginning, next to a level one.
func TestTouches(t *testing.T) {
	level := newText(100, 100, "entries 4–6", Style{Size: 12})
	for _, c := range []struct {
		at      Point
		degrees float64
		want    bool
	}{
		{Point{100, 100}, 0, true},
		{Point{100, 112}, 0, false}, // the next line
		{Point{100, 109}, 0, true},
		{Point{105, 116}, 0, false},
		{Point{105, 116}, -20, true},  // turned up into it
		{Point{105, 116}, 20, false},  // turned away
		{Point{60, 50}, 20, false},    // their upright boxes overlap, but they do not
		{Point{60, 70}, 45, true},     // goes through it
		{Point{90, 60}, 90, false},    // goes down, to the left of it
		{Point{130, 60}, 90, true},    // goes down, through it
		{Point{300, 100}, 180, false}, // goes left, but not far enough
		{Point{200, 100}, 180, true},
	} {
		turned := newText(c.at.X, c.at.Y, "would you vote for me?", Style{Size: 12, Turn: c.degrees * math.Pi / 180})
		if level.Touches(&turned) != c.want || turned.Touches(&level) != c.want {
			t.Errorf("a text at %v, turned by %v degrees: expected that they touch: %v", c.at, c.degrees, c.want)
		}
	}
}
