package dialog

import (
	"raftscope/tui/internal/prompt"
)

// edit handles the usual keys of shells. It returns false for other keys.
func edit(l *prompt.Line, key string) bool {
	switch key {
	case "left", "ctrl+b":
		l.Left()
	case "right", "ctrl+f":
		l.Right()
	case "alt+b", "ctrl+left", "alt+left":
		l.WordLeft()
	case "alt+f", "ctrl+right", "alt+right":
		l.WordRight()
	case "home", "ctrl+a":
		l.Home()
	case "end", "ctrl+e":
		l.End()
	case "backspace", "ctrl+h":
		l.Backspace()
	case "delete", "ctrl+d":
		l.Delete()
	case "ctrl+w", "alt+backspace":
		l.KillWord()
	case "alt+d", "ctrl+delete":
		l.KillWordRight()
	case "ctrl+u":
		l.KillToStart()
	case "ctrl+k":
		l.KillToEnd()
	case "ctrl+y":
		l.Yank()
	default:
		return false
	}
	return true
}
