package draw

import (
	"fmt"
	"math"
	"testing"
)

// luminance is the relative luminance of a color, as WCAG 2 defines it.
func luminance(theme Theme, r Role) float64 {
	linear := func(channel uint8) float64 {
		c := float64(channel) / 255
		if c <= 0.04045 {
			return c / 12.92
		}
		return math.Pow((c+0.055)/1.055, 2.4)
	}
	c := theme.color(r)
	return 0.2126*linear(c.R) + 0.7152*linear(c.G) + 0.0722*linear(c.B)
}

func contrast(theme Theme, a, b Role) float64 {
	x, y := luminance(theme, a), luminance(theme, b)
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

// Mistakes says which texts have too little contrast to what is behind them, or leave their box.
func (s *Scene) Mistakes(theme Theme) (all []string) {
	boxes := []*sceneShape{{box: Box{W: s.W, H: s.H}, fill: Paper}} // so far
	for i := range s.shapes {
		x := &s.shapes[i]
		if x.kind == formBox && x.fill != None {
			boxes = append(boxes, x)
		}
		if x.kind != formText {
			continue
		}
		behind := x.text.Halo
		left, right := shadow(x.text.corners, Point{1, 0})
		top, bottom := shadow(x.text.corners, Point{0, 1})
		for _, b := range boxes {
			apart := right <= b.box.X || left >= b.box.X+b.box.W || bottom <= b.box.Y || top >= b.box.Y+b.box.H
			if apart || x.text.Halo != None {
				continue
			}
			behind = b.fill
			if x.text.Turn == 0 && (left < b.box.X || right > b.box.X+b.box.W) {
				all = append(all, fmt.Sprintf("%q is partly outside of its box", x.text.Text))
			}
		}
		if c := contrast(theme, x.text.Role, behind); c < 4.5 {
			all = append(all, fmt.Sprintf("%q in role %d on %d has contrast %.1f, expected 4.5", x.text.Text, x.text.Role, behind, c))
		}
	}
	return all
}

// TestContrast checks that people with weak eyes can read all words and see all marks. 4.5 and 3 are
// the limits of WCAG 2.
func TestContrast(t *testing.T) {
	check := func(least float64, on []Role, roles ...Role) {
		t.Helper()
		for _, theme := range []Theme{Light, Dark, Gray} {
			for _, behind := range on {
				for _, r := range roles {
					if c := contrast(theme, r, behind); c < least {
						t.Errorf("%s: role %d %s on %d %s has contrast %.2f, expected %.1f", theme, r, theme.Hex(r), behind, theme.Hex(behind), c, least)
					}
				}
			}
		}
	}
	var tinted, pale, strong []Role
	for term := range uint64(terms) {
		tinted, pale, strong = append(tinted, Tint(term)), append(pale, Pale(term)), append(strong, Strong(term))
	}
	page := []Role{Paper, Band}
	check(4.5, page, Ink, Soft, OnWait, Bad, Good, Client)
	check(4.5, []Role{Gone}, Ink, Bad)
	check(4.5, []Role{Disk}, OnDisk)
	check(4.5, []Role{Compute}, OnCompute)
	check(4.5, tinted, Ink)
	check(4.5, pale, Ink, Soft)
	check(3, page, Disk, Compute, Network, Edge)
	check(3, tinted, Disk, Bad, Good, Client)
	check(3, []Role{Paper}, strong...)
}

// TestTermsDifferInGray checks that neighboring terms look different on a printer without colors, and
// to people who see none.
func TestTermsDifferInGray(t *testing.T) {
	for _, theme := range []Theme{Light, Dark, Gray} {
		for term := range uint64(terms) {
			if c := contrast(theme, Tint(term), Tint(term+1)); c < 1.2 {
				t.Errorf("%s: terms %d and %d have contrast %.2f, expected 1.2", theme, term, term+1, c)
			}
		}
	}
}
