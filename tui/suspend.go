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
