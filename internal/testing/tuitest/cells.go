//go:build unix

package tuitest

import (
	"fmt"
	"image/color"

	uv "github.com/charmbracelet/ultraviolet"
	"github.com/charmbracelet/x/ansi"
)

// screen reads the cells out of the library.
func (e *Emulator) screen() Screen {
	cursor := e.vt.CursorPosition()
	s := Screen{Cols: e.vt.Width(), Rows: e.vt.Height(), Column: cursor.X + 1, Row: cursor.Y + 1, CursorShown: !e.left.modes[ansi.ModeTextCursorEnable]}
	s.cells = make([]Cell, 0, s.Cols*s.Rows)
	var pen uv.Style // the last one, and what it is here: most cells are like the one before
	var style Style
	for y := range s.Rows {
		var before Cell
		for x := range s.Cols {
			c := e.vt.CellAt(x, y)
			if c.Style != pen {
				pen, style = c.Style, styleOf(c.Style)
			}
			cell := Cell{Text: c.Content, Width: c.Width, Style: style}
			switch {
			case c.Width == 0 && before.Width == 2: // its right half
				cell = Cell{Style: before.Style}
			case c.Width == 0: // a combining character alone
				cell.Text, cell.Width = " ", 1
			}
			s.cells = append(s.cells, cell)
			before = cell
		}
	}
	return s
}

func styleOf(s uv.Style) Style {
	style := Style{FG: colorName(s.Fg), BG: colorName(s.Bg), Attr: Attr(s.Attrs)}
	if s.Underline != uv.UnderlineNone {
		style.Attr |= Underline
	}
	return style
}

// colorName returns a color as [Style] has it.
func colorName(c color.Color) string {
	switch c := c.(type) {
	case nil:
		return ""
	case ansi.BasicColor, ansi.IndexedColor:
		return fmt.Sprintf("%d", c)
	}
	r, g, b, _ := c.RGBA()
	return fmt.Sprintf("#%02x%02x%02x", r>>8, g>>8, b>>8)
}
