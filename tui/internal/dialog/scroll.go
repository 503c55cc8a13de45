package dialog

import (
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// motionKeys move through the lines of any dialog.
var motionKeys = []keys.Binding{
	{Verb: pane.Down, Keys: []string{"j", "down"}},
	{Verb: pane.Up, Keys: []string{"k", "up"}},
	{Verb: pane.PageDown, Keys: []string{"pgdown", "ctrl+d"}},
	{Verb: pane.PageUp, Keys: []string{"pgup", "ctrl+u"}},
	{Verb: pane.Top, Keys: []string{"g", "home"}},
	{Verb: pane.Bottom, Keys: []string{"G", "end"}},
}

// scrollKeys move through the lines of a dialog that has no cursor.
var scrollKeys = append([]keys.Binding{{Verb: pane.PageDown, Keys: []string{"space"}}}, motionKeys...)

// scroll is the visible part of such lines.
type scroll struct {
	keysOnly
	top   int // it can be out of range until the next fit
	shown int // lines that had room at the last fit
}

// move scrolls if the verb is one of scrollKeys.
func (s *scroll) move(v keys.Verb) {
	s.top = max(0, min(s.top+pane.Distance(v, s.shown-1), pane.Far))
}

// Wheel implements Dialog.
func (s *scroll) Wheel(lines int) Result {
	s.top += lines
	return Result{}
}

// fit is called before drawing, with the number of lines and how many of them have room.
func (s *scroll) fit(length, shown int) {
	s.shown = shown
	s.top = max(0, min(s.top, length-shown))
}
