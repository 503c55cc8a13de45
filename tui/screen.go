package tui

import (
	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/walk"
)

// mainScreen is what the cockpit shows below its dialogs: a run, server logs, or the files of servers.
type mainScreen interface {
	// verbOf returns what a key means here, or "". If a page or a pane has already handled the key, it returns their command.
	verbOf(key string) (keys.Verb, tea.Cmd)
	do(keys.Verb) tea.Cmd

	// header returns the first word of the first row, and its other parts.
	header(*status) (string, []headerPart)
	// draw draws everything between the first row and the last.
	draw(grid.Canvas, *status, walk.Sheet)
	// likelyKeys returns the keys for the last row.
	likelyKeys(*status) []keys.Binding

	// help returns the help, open at a topic or a command.
	help(about string) *dialog.Help
}

func (m *Model) screen() mainScreen {
	switch {
	case m.display.onFiles():
		return filesScreen{m}
	case m.display.derived():
		return logsScreen{runScreen{m}}
	}
	return runScreen{m}
}
