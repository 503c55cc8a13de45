package tui

import (
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/walk"
)

// mainScreen is what a display shows below its dialogs: a run, server logs, or the files of servers. It has no state.
type mainScreen interface {
	// header returns the first word of the first row, and its other parts.
	header(*display, *runStatus) (string, []headerPart)
	// draw draws everything between the first row and the last.
	draw(*display, grid.Canvas, *runStatus, walk.PageLayout)
	// steadyKeys returns the last row for the kind of run, and those of its keys that this run never has.
	steadyKeys(*display, *runStatus) (row *keyRow, lacks string)
	// neededKeys returns the candidates for the last place of that row: see footer_last.go.
	neededKeys(*display, *runStatus) []keyHint
	// help returns the help, open at a topic or a command.
	help(d *display, st *runStatus, about string) *dialog.Help
}

func (d *display) screen() mainScreen {
	switch {
	case d.onFiles():
		return filesScreen{}
	case d.derived():
		return logsScreen{}
	}
	return runScreen{}
}
