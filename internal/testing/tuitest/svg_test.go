//go:build unix

package tuitest

import (
	"io"
	"strings"
	"testing"
)

// TestSVG draws one row of a terminal and looks at what is in the picture.
func TestSVG(t *testing.T) {
	tests := []struct {
		name, in string
		light    bool
		want     string // a part of the picture, or of the error
	}{
		{name: "the title is escaped", want: "<title>a &amp; b</title>"},
		{name: "text is escaped", in: "<&>", want: `textLength="24" lengthAdjust="spacingAndGlyphs">&lt;&amp;&gt;</text>`},
		{name: "spaces stay", in: "  a   b  ", want: `<text x="16" y="13" textLength="40" lengthAdjust="spacingAndGlyphs">a ` + "\u00a0" + ` b</text>`},
		{name: "a symbol stands alone", in: "a★b", want: `<text x="8" y="13" textLength="8" lengthAdjust="spacingAndGlyphs">★</text>`},
		{name: "a wide character has two cells", in: "日b", want: `<text x="0" y="13" textLength="16" lengthAdjust="spacingAndGlyphs">日</text>`},
		{name: "no emoji", in: "▶", want: "▶\uFE0E</text>"},
		{name: "lines join", in: "──┬│", want: `d="M0 8h16v1h-16zM16 8h8v1h-8zM20 8h1v9h-1zM28 0h1v17h-1z"`},
		{name: "blocks", in: "▁█", want: `d="M0 15h8v2h-8zM8 0h8v17h-8z"`},
		{name: "colors and attributes", in: "\x1b[1;4;38;2;1;2;3mx", want: `<g fill="#010203" font-weight="bold" text-decoration="underline">`},
		{name: "a background", in: "\x1b[48;2;1;2;3m  ", want: `<path fill="#010203" d="M0 0h16v17h-16z"/>`},
		{name: "reversed", in: "\x1b[7m ", light: true, want: `<path fill="#1f2328" d="M0 0h8v17h-8z"/>`},
		{name: "a color of the palette", in: " \x1b[31mx", want: "column 2 of row 1 is fg=1, expected colors such as #1f2328"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			e := NewEmulator(10, 2, Features{}, io.Discard)
			io.WriteString(e, "above\r\n"+tt.in)
			svg, err := e.Screen().Part(2, 2).SVG("a & b", tt.light)
			got := string(svg)
			if err != nil {
				got = err.Error()
			}
			if !strings.Contains(got, tt.want) || strings.Contains(got, "above") {
				t.Errorf("got %s\nexpected %s", got, tt.want)
			}
		})
	}
}
