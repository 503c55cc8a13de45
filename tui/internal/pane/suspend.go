package pane

import (
	"errors"
	"sync/atomic"

	tea "charm.land/bubbletea/v2"
)

var errNoJobControl = errors.New("cannot suspend: raftscope was not started by a shell with job control")

// Suspend returns the command for ctrl+z. It fails if nothing could continue the program.
// Bubble Tea would then leave the screen and wait forever.
func Suspend() (tea.Cmd, error) {
	if !hasJobControl() {
		return nil, errNoJobControl
	}
	return suspend, nil
}

// terminalIsLent is set while a command of Exec runs. It is global, like the signals that depend on it.
var terminalIsLent atomic.Bool

// Exec is tea.Exec for a program that may handle job control. Such a program gets no messages while the command runs.
func Exec(c tea.ExecCommand, done tea.ExecCallback) tea.Cmd {
	return tea.Exec(terminalCommand{c}, done)
}

type terminalCommand struct{ tea.ExecCommand }

func (b terminalCommand) Run() error {
	terminalIsLent.Store(true)
	defer terminalIsLent.Store(false)
	return b.ExecCommand.Run()
}
