package dialog

import (
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/prompt"
)

// Verbs for editing a line.
const (
	lineLeft      keys.Verb = "left"
	lineRight     keys.Verb = "right"
	lineWordLeft  keys.Verb = "word left"
	lineWordRight keys.Verb = "word right"
	lineHome      keys.Verb = "line start"
	lineEnd       keys.Verb = "line end"
	lineRubout    keys.Verb = "rubout"
	lineDelete    keys.Verb = "delete"
	lineKillWord  keys.Verb = "kill word"
	lineKillRight keys.Verb = "kill word right"
	lineKillStart keys.Verb = "kill to start"
	lineKillEnd   keys.Verb = "kill to end"
	lineYank      keys.Verb = "yank"
)

// lineKeys are the usual keys of shells.
var lineKeys = keys.Map{Name: "line", Bindings: []keys.Binding{
	{Verb: lineLeft, Keys: []string{"left", "ctrl+b"}, Help: "move one character left"},
	{Verb: lineRight, Keys: []string{"right", "ctrl+f"}, Help: "move one character right"},
	{Verb: lineWordLeft, Keys: []string{"alt+b", "ctrl+left", "alt+left"}, Help: "move one word left"},
	{Verb: lineWordRight, Keys: []string{"alt+f", "ctrl+right", "alt+right"}, Help: "move one word right"},
	{Verb: lineHome, Keys: []string{"home", "ctrl+a"}, Help: "go to the beginning of the line"},
	{Verb: lineEnd, Keys: []string{"end", "ctrl+e"}, Help: "go to the end of the line"},
	{Verb: lineRubout, Keys: []string{"backspace", "ctrl+h"}, Help: "delete the character before the cursor"},
	{Verb: lineDelete, Keys: []string{"delete", "ctrl+d"}, Help: "delete the character at the cursor"},
	{Verb: lineKillWord, Keys: []string{"ctrl+w", "alt+backspace"}, Help: "delete the word before the cursor"},
	{Verb: lineKillRight, Keys: []string{"alt+d", "ctrl+delete"}, Help: "delete the word after the cursor"},
	{Verb: lineKillStart, Keys: []string{"ctrl+u"}, Help: "delete everything before the cursor"},
	{Verb: lineKillEnd, Keys: []string{"ctrl+k"}, Help: "delete everything after the cursor"},
	{Verb: lineYank, Keys: []string{"ctrl+y"}, Help: "insert the last deleted text"},
}}

// edit handles a key of lineKeys. It returns false for other keys.
func edit(l *prompt.Line, key string) bool {
	switch lineKeys.Verb(key) {
	case lineLeft:
		l.Left()
	case lineRight:
		l.Right()
	case lineWordLeft:
		l.WordLeft()
	case lineWordRight:
		l.WordRight()
	case lineHome:
		l.Home()
	case lineEnd:
		l.End()
	case lineRubout:
		l.Backspace()
	case lineDelete:
		l.Delete()
	case lineKillWord:
		l.KillWord()
	case lineKillRight:
		l.KillWordRight()
	case lineKillStart:
		l.KillToStart()
	case lineKillEnd:
		l.KillToEnd()
	case lineYank:
		l.Yank()
	default:
		return false
	}
	return true
}
