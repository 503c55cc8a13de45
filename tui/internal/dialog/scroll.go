package dialog

import (
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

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
