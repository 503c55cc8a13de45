package pane

import (
	"errors"

	tea "charm.land/bubbletea/v2"
)

var errNoJobControl = errors.New("cannot suspend: raftscope was not started by a shell with job control")

// Suspend returns the command for ctrl+z. It fails if nothing could continue the program.
// Bubble Tea would then leave the screen and wait forever.
func Suspend() (tea.Cmd, error) {
	if !hasJobControl() {
		return nil, errNoJobControl
	}
	return tea.Suspend, nil
}
