//go:build unix

package tuitest

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"
)

// Sizes in pixels: of a cell, from its top to the baseline of its text, and of the margin
// around the screen. Whole numbers keep lines sharp.
const (
	cellWidth, cellHeight = 8, 17
	baseline              = 13
	margin                = 12
)

// svgHead begins a picture. It lists the monospaced fonts that come with each system.
const svgHead = `<svg xmlns="http://www.w3.org/2000/svg" role="img" width="%[1]d" height="%[2]d" viewBox="-%[3]d -%[3]d %[1]d %[2]d" ` +
	`font-family="ui-monospace,SFMono-Regular,Menlo,Consolas,'DejaVu Sans Mono','Liberation Mono',monospace" font-size="13.3">
<title>%[4]s</title>
<rect x="-%[3]d" y="-%[3]d" width="%[1]d" height="%[2]d" rx="8" fill="%[5]s" stroke="#808080" stroke-opacity=".4" stroke-width="2"/>
`

// boxLines says where the horizontal and the vertical line of a character begin and end,
// in halves of its cell.
var boxLines = map[string]struct{ left, right, top, bottom int }{
	"─": {0, 2, 0, 0}, "│": {0, 0, 0, 2}, "┼": {0, 2, 0, 2},
	"┬": {0, 2, 1, 2}, "┴": {0, 2, 0, 1}, "├": {1, 2, 0, 2}, "┤": {0, 1, 0, 2},
	"┌": {1, 2, 1, 2}, "┐": {0, 1, 1, 2}, "└": {1, 2, 0, 1}, "┘": {0, 1, 0, 1},
}

// SVG returns the screen as a picture for a dark or a light page. The title is for screen
// readers. A color from the terminal's palette is an error, because each terminal has its
// own palette.
//
// Every reader has another font, and many fonts lack symbols or have them in another width.
// So SVG fits each run of text, and each symbol, to the width of its cells. It draws lines
// and blocks as shapes, so that they join.
func (s Screen) SVG(title string, light bool) ([]byte, error) {
	b := s.beginSVG(title, light)
	if err := s.drawSVG(b, light); err != nil {
		return nil, err
	}
	b.WriteString("</svg>\n")
	return b.Bytes(), nil
}

// filmStyle shows each frame for its share of the film. A viewer that does not animate shows the poster.
const filmStyle = `<style>@media (prefers-reduced-motion: no-preference) {
.frame { visibility: hidden; animation: show %[1]dms step-end infinite }
@keyframes show { 0%% { visibility: visible } %.3[2]f%% { visibility: hidden } }
}</style>
`

// Film is Screen.SVG for screens of one size that follow each other, and then begin again. Without animation, the picture
// is the frame with the index poster.
func Film(frames []Screen, poster int, title string, light bool) ([]byte, error) {
	const frameMS = 1600
	b := frames[0].beginSVG(title, light)
	fmt.Fprintf(b, filmStyle, frameMS*len(frames), 100/float64(len(frames)))
	for i, frame := range frames {
		visibility := "hidden"
		if i == poster {
			visibility = "visible"
		}
		fmt.Fprintf(b, "<g class=\"frame\" visibility=%q style=\"animation-delay:%dms\">\n", visibility, i*frameMS)
		if err := frame.drawSVG(b, light); err != nil {
			return nil, err
		}
		b.WriteString("</g>\n")
	}
	b.WriteString("</svg>\n")
	return b.Bytes(), nil
}

// pageColors returns the colors of plain text on a dark or a light page.
func pageColors(light bool) Style {
	if light {
		return Style{FG: "#1f2328", BG: "#ffffff"}
	}
	return Style{FG: "#e6edf3", BG: "#0d1117"}
}

func (s Screen) beginSVG(title string, light bool) *bytes.Buffer {
	var b bytes.Buffer
	fmt.Fprintf(&b, svgHead, s.Cols*cellWidth+2*margin, s.Rows*cellHeight+2*margin, margin, escaped(title), pageColors(light).BG)
	return &b
}

// drawSVG writes the elements of the cells.
func (s Screen) drawSVG(b *bytes.Buffer, light bool) error {
	own := pageColors(light)
	fills, shapes, texts := map[string]string{}, map[string]string{}, map[string]string{} // by their look
	for row := 1; row <= s.Rows; row++ {
		for col := 1; col <= s.Cols; {
			text, cols := s.run(col, row)
			style := s.Cell(col, row).Style
			fg, bg := cmp.Or(style.FG, own.FG), cmp.Or(style.BG, own.BG)
			if fg[0] != '#' || bg[0] != '#' {
				return fmt.Errorf("column %d of row %d is %s, expected colors such as #1f2328", col, row, style)
			}
			if style.Attr&Reverse != 0 {
				fg, bg = bg, fg
			}
			x, y := (col-1)*cellWidth, (row-1)*cellHeight
			if bg != own.BG {
				fills[look(bg, 0)] += rect(x, y, cols*cellWidth, cellHeight)
			}
			if shape := outline(text, x, y, cols); shape != "" {
				shapes[look(fg, 0)] += shape
			} else if strings.Trim(text, " ") != "" {
				texts[look(fg, style.Attr)] += element(text, x, y, cols)
			}
			col += cols
		}
	}
	write := func(format string, all map[string]string) {
		for _, look := range slices.Sorted(maps.Keys(all)) {
			fmt.Fprintf(b, format, look, all[look])
		}
	}
	write("<path %s d=\"%s\"/>\n", fills)
	write("<path %s d=\"%s\"/>\n", shapes)
	write("<g %s>\n%s</g>\n", texts)
	return nil
}

// run returns the text that is drawn as one piece, from a cell to the right, and its width
// in columns.
func (s Screen) run(col, row int) (text string, cols int) {
	first := s.Cell(col, row)
	text, cols = first.Text, max(1, first.Width)
	for ; col+cols <= s.Cols; cols++ {
		next := s.Cell(col+cols, row)
		if next.Style != first.Style || !(isPlain(first.Text) && isPlain(next.Text)) && first.Text+next.Text != "──" {
			break
		}
		text += next.Text
	}
	return text, cols
}

// isPlain says whether all fonts have a character, in the same width as the letters.
func isPlain(char string) bool {
	r, size := utf8.DecodeRuneInString(char)
	return size == len(char) && r < 0x100
}

// look returns a color and a text's attributes as SVG has them.
func look(color string, attr Attr) string {
	look := `fill="` + color + `"`
	for _, a := range []struct {
		attr Attr
		svg  string
	}{
		{Bold, ` font-weight="bold"`}, {Faint, ` opacity=".6"`}, {Italic, ` font-style="italic"`},
		{Underline, ` text-decoration="underline"`}, {Strike, ` style="text-decoration:line-through"`},
	} {
		if attr&a.attr != 0 {
			look += a.svg
		}
	}
	return look
}

// outline returns the shape of lines and blocks. It returns "" for text.
func outline(text string, x, y, cols int) string {
	r, size := utf8.DecodeRuneInString(text)
	if r >= '▁' && r <= '█' {
		height := cellHeight * int(r-'▁'+1) / 8
		return rect(x, y+cellHeight-height, cols*cellWidth, height)
	}
	l := boxLines[text[:size]]
	across := rect(x+l.left*cellWidth/2, y+cellHeight/2, (l.right-l.left)*cols*cellWidth/2, 1)
	top, bottom := l.top*cellHeight/2, l.bottom*cellHeight/2
	return across + rect(x+cellWidth/2, y+top, 1, bottom-top)
}

// rect returns a rectangle as part of a path, "" if it is empty.
func rect(x, y, width, height int) string {
	if width == 0 || height == 0 {
		return ""
	}
	return fmt.Sprintf("M%d %dh%dv%dh-%[3]dz", x, y, width, height)
}

// element returns the SVG element of a text, without the spaces around it.
func element(text string, x, y, cols int) string {
	left, right := strings.TrimLeft(text, " "), strings.TrimRight(text, " ")
	before, after := len(text)-len(left), len(text)-len(right)
	text = escaped(strings.Trim(text, " "))
	text = strings.ReplaceAll(text, "  ", " \u00a0") // browsers merge two spaces into one
	if strings.Contains("‼▶☠✂", text) {
		text += "\uFE0E" // asks for text, because phones draw these as emoji
	}
	return fmt.Sprintf("<text x=\"%d\" y=\"%d\" textLength=\"%d\" lengthAdjust=\"spacingAndGlyphs\">%s</text>\n",
		x+before*cellWidth, y+baseline, (cols-before-after)*cellWidth, text)
}

func escaped(text string) string {
	var b strings.Builder
	xml.EscapeText(&b, []byte(text))
	return b.String()
}
