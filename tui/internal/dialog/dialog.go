package dialog

import (
	"slices"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Dialog receives all keys while it is the uppermost dialog.
type Dialog interface {
	// Key handles a key. key is its name ("esc", "enter", "a"), and text the
	// characters that it types, if any.
	Key(key, text string) Result
	// Paste handles pasted text, which may contain anything.
	Paste(text string) Result
	// Click handles a click at a position on the screen. Wheel scrolls, down if
	// lines is positive.
	Click(x, y int) Result
	Wheel(lines int)
	// Draw draws the dialog as a band at the bottom of the screen c. If cursor is
	// true, the terminal's cursor belongs at x, y.
	Draw(c grid.Canvas) (x, y int, cursor bool)
	// Keys returns the keys of the dialog, for the footer.
	Keys() *keys.Map
}

// Result is the effect of a key, a click or pasted text.
type Result struct {
	Close  bool        // close the dialog
	Action pane.Action // to carry out after that, or nil
	Marked bool        // a click has only marked a row. The dialog is an Opener
}

// Opener is a dialog in which a click can mark a row without opening it.
type Opener interface {
	// Open opens the marked row.
	Open() Result
}

// keysOnly ignores pasted text and the mouse. A dialog embeds it, and replaces the methods that it has a use for.
type keysOnly struct{}

func (keysOnly) Paste(string) Result   { return Result{} }
func (keysOnly) Click(int, int) Result { return Result{} }
func (keysOnly) Wheel(int)             {}

// keyMap returns the keys that a dialog shares with others, followed by its own.
func keyMap(name string, shared []keys.Binding, own ...keys.Binding) keys.Map {
	return keys.Map{Name: name, Bindings: slices.Concat(shared, own)}
}

// bind gives a verb its keys. The footer shows the first one with the hint, unless that is empty.
func bind(v keys.Verb, hint string, names ...string) keys.Binding {
	return keys.Binding{Verb: v, Keys: names, Short: hint}
}

const (
	lineKeep   keys.Verb = "keep"
	lineCancel keys.Verb = "cancel"
)

// lineKeys returns the keys that end the editing of a line, with a hint for each way.
func lineKeys(name, keep, cancel string) keys.Map {
	return keyMap(name, nil, bind(lineKeep, keep, "enter", "ctrl+j"), bind(lineCancel, cancel, "esc", "ctrl+c", "ctrl+g"))
}

const (
	hiddenWidth = 12 // of the usual number of hidden rows, at the right end of the hairline

	bandAbove = 2 // rows at the top that no band covers: the header and the timeline
	indent    = 2 // of everything in a band, so that it is below the title. The cursor is to the left
)

// HeightTall is the height of a screen from which blank rows separate its regions.
const HeightTall = 30

// bandMax returns the largest number of rows of a band, on a screen of height sh.
func bandMax(sh int) int {
	if sh >= HeightTall {
		sh-- // a blank row above the keys
	}
	return sh - bandAbove - 2
}

// drawEmptyBand draws an empty band above the row of keys: a hairline with the title, and h rows, or
// fewer if the screen is too small. about follows the title. It returns the rows, and their
// position on the screen.
func drawEmptyBand(c grid.Canvas, title, about string, h int) (grid.Canvas, grid.Rect) {
	sw, sh := c.Size()
	room := sw - 6
	if h > bandMax(sh) {
		room -= hiddenWidth
	}
	h = max(0, min(h, bandMax(sh)))
	r := grid.Rect{X: 1, Y: bandAbove + 1 + bandMax(sh) - h, W: max(0, sw-2), H: h}
	c.Rows(r.Y-1, sh-r.Y).Clear()
	c.Fill(0, r.Y-1, sw, theme.Line, theme.Shaft)
	c.Rune(indent, r.Y-1, theme.Line, ' ')
	x := c.Cut(indent+1, r.Y-1, room, theme.Strong, title)
	if about != "" {
		c.Text(x, r.Y-1, theme.Line, "  ")
		x = c.Cut(x+2, r.Y-1, room-x+indent-1, theme.Soft, about)
	}
	c.Rune(x, r.Y-1, theme.Line, ' ')
	return c.Sub(r), r
}

// BandTop returns the row of the hairline of the band that was drawn last.
func BandTop(c grid.Canvas) int {
	_, h := c.Size()
	y := h - 2
	for y > bandAbove && c.At(0, y) != theme.Shaft { // nothing else in a band uses the first column
		y--
	}
	return y
}

// drawHiddenCount says in the hairline of a band how many rows are hidden. The band shows rows from
// top on, and all is the total number.
func drawHiddenCount(c grid.Canvas, band grid.Rect, top, shown, all int) {
	pane.DrawHidden(c, band.X+band.W-1, band.Y-1, top, all-top-shown)
}

// motionKeys move through the lines of any dialog.
var motionKeys = []keys.Binding{
	bind(pane.Down, "", "j", "down"),
	bind(pane.Up, "", "k", "up"),
	bind(pane.PageDown, "", "pgdown", "ctrl+d"),
	bind(pane.PageUp, "", "pgup", "ctrl+u"),
	bind(pane.Top, "", "g", "home"),
	bind(pane.Bottom, "", "G", "end"),
}

// scrollKeys move through the lines of a dialog that has no cursor.
var scrollKeys = append([]keys.Binding{bind(pane.PageDown, "", "space")}, motionKeys...)

// scrollWindow is the visible part of the lines of a dialog.
type scrollWindow struct {
	keysOnly
	top   int // it can be out of range until the next fit
	shown int // lines that had room at the last fit
}

// move scrolls if the verb is one of scrollKeys.
func (s *scrollWindow) move(v keys.Verb) {
	s.top = max(0, min(s.top+pane.Distance(v, s.shown-1), pane.Far))
}

// Wheel implements Dialog.
func (s *scrollWindow) Wheel(lines int) {
	s.top += lines
}

// fit is called before drawing, with the number of lines and how many of them have room.
func (s *scrollWindow) fit(length, shown int) {
	s.shown = shown
	s.top = max(0, min(s.top, length-shown))
}
