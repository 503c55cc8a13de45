package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"
)

// workSlice is how long panes may work in each frame, so that keys never wait longer.
const workSlice = 8 * time.Millisecond

// paneWork lets a visible pane do a slice of its background work.
func (m *Model) paneWork() tea.Cmd {
	if w := m.display.busyPane(); w != nil {
		return m.act(w.Work(&m.scene, workSlice))
	}
	return nil
}
