package theme

import (
	"fmt"
	"image/color"
	"math"
	"testing"

	"charm.land/lipgloss/v2"
)

// luminance returns the relative luminance of a color like "#1f6f99", as defined by WCAG 2.
func luminance(t *testing.T, color string) float64 {
	t.Helper()
	var rgb [3]uint8
	if _, err := fmt.Sscanf(color, "#%02x%02x%02x", &rgb[0], &rgb[1], &rgb[2]); err != nil {
		t.Fatalf("%q: %v", color, err)
	}
	sum := 0.0
	for i, weight := range []float64{0.2126, 0.7152, 0.0722} {
		c := float64(rgb[i]) / 255
		if c <= 0.04045 {
			c /= 12.92
		} else {
			c = math.Pow((c+0.055)/1.055, 2.4)
		}
		sum += weight * c
	}
	return sum
}

// hex returns a color like "#1f6f99", or "" if a style has none.
func hex(c color.Color) string {
	if c == (lipgloss.NoColor{}) {
		return ""
	}
	r, g, b, _ := c.RGBA()
	return fmt.Sprintf("#%02x%02x%02x", r>>8, g>>8, b>>8)
}

// Text and bars are readable on the backgrounds of common terminals, and in a selected row.
func TestContrast(t *testing.T) {
	for _, theme := range []struct {
		name        string
		looks       *[stylesEnd]lipgloss.Style
		backgrounds []string
	}{
		{Dark, &darkLooks, []string{"#000000", "#0d1117", "#1e1e1e", "#282a36", darkPick, darkShade}},
		{Light, &lightLooks, []string{"#ffffff", "#fafafa", "#fdf6e3", lightPick, lightShade}},
	} {
		for s := Soft; s < stylesEnd; s++ {
			least := 4.5
			switch s {
			case Line, Pale, Found: // hairlines, what steps back, and a style without a color
				continue
			case Disk, CPU, Net, Bad, Good, Chart, Spike, Down: // bars, signs, and what should look dim
				least = 3
			}
			fg, own := hex(theme.looks[s].GetForeground()), hex(theme.looks[s].GetBackground())
			backgrounds := theme.backgrounds
			if own != "" {
				backgrounds = []string{own}
			}
			for _, bg := range backgrounds {
				a, b := luminance(t, fg), luminance(t, bg)
				if got := (max(a, b) + 0.05) / (min(a, b) + 0.05); got < least {
					t.Errorf("%s: style %d, %s on %s: contrast %.2f, expected at least %.1f", theme.name, s, fg, bg, got, least)
				}
			}
		}
	}
}
