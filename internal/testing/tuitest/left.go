//go:build unix

package tuitest

import (
	"fmt"
	"image/color"
	"slices"
	"time"

	uv "github.com/charmbracelet/ultraviolet"
	"github.com/charmbracelet/x/ansi"
)

// leftovers are what a program must switch off before it ends.
type leftovers struct {
	modes     map[ansi.DECMode]bool // those that are not as in the beginning
	keyboards [2][]int              // kitty keyboard flags of the main and the alternate screen
	otherKeys int                   // modifyOtherKeys
	cursor    int                   // its shape
	region    bool                  // not all rows scroll
	heights   map[int]bool          // all that the terminal had
	colors    [3]color.Color        // the terminal's own, in the beginning
	pen       uv.Style              // how text is drawn
}

// modes are those that programs may use, and what is said of one that is left.
var modes = map[ansi.DECMode]string{
	1:    "cursor keys in application mode",
	6:    "origin mode on",
	7:    "autowrap off",
	25:   "the cursor off",
	66:   "the keypad in application mode",
	1000: "the mouse (1000) on",
	1002: "the mouse (1002) on",
	1003: "the mouse (1003) on",
	1004: "focus reports on",
	1006: "the mouse's SGR form on",
	1049: "the alternate screen on",
	2004: "bracketed paste on",
	2026: "a frame that is held back on",
	2027: "grapheme clusters on",
}

// setMode notes that the program switched a mode on or off.
func (e *Emulator) setMode(mode ansi.Mode, on bool) {
	m, _ := mode.(ansi.DECMode)
	if modes[m] == "" && on {
		e.invalid(fmt.Sprintf("mode %d", mode))
	}
	e.left.modes[m] = on != (m == ansi.ModeAutoWrap || m == ansi.ModeTextCursorEnable)
	if m == ansi.ModeSynchronizedOutput {
		e.frozen = nil
		if on {
			s := e.screen()
			e.frozen, e.frozenAt = &s, time.Now()
		}
	}
}

// colors returns the terminal's own colors, which programs can set.
func (e *Emulator) colors() [3]color.Color {
	return [3]color.Color{e.vt.ForegroundColor(), e.vt.BackgroundColor(), e.vt.CursorColor()}
}

// Left returns what a program left behind when it ended, in words; a sane
// terminal has nothing.
func (e *Emulator) Left() []string {
	e.mu.Lock()
	defer e.mu.Unlock()
	var left []string
	note := func(is bool, what string, args ...any) {
		if is {
			left = append(left, fmt.Sprintf(what, args...))
		}
	}
	l := &e.left
	for mode, what := range modes {
		note(l.modes[mode], "%s", what)
	}
	for i, screen := range []string{"main", "alternate"} {
		note(len(l.keyboards[i]) > 0, "kitty keyboard flags %v of the %s screen", l.keyboards[i], screen)
	}
	note(l.otherKeys != 0, "modifyOtherKeys %d", l.otherKeys)
	note(l.cursor != 0, "the cursor's shape %d", l.cursor)
	note(l.region, "a scrolling region")
	note(l.colors != e.colors(), "the terminal's colors changed")
	note(!l.pen.IsZero(), "text drawn %s", styleOf(l.pen))
	slices.Sort(left)
	return left
}
