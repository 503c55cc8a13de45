package tui

import "raftscope/tui/internal/pane"

// suspendKey returns to the shell, or says that there is none.
func suspendKey(m *Model) {
	suspend, err := pane.Suspend()
	if err != nil {
		m.message.fail(err)
		return
	}
	m.spawn(suspend)
}

// toSeeTheShell says how to read what another program has left on the terminal.
func toSeeTheShell() string {
	if _, err := pane.Suspend(); err != nil {
		return "You see its message after you quit"
	}
	return "Press ctrl+z to see its message"
}
