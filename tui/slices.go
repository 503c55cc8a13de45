package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/pane"
)

// workSlice is how long panes may work in each frame, so that keys never wait longer.
const workSlice = 8 * time.Millisecond

// busyPane returns a visible pane with background work, or nil.
func (m *Model) busyPane() pane.Worker {
	if w, ok := m.panes.views[m.view].(pane.Worker); ok && w.Busy(&m.scene) {
		return w
	}
	return nil
}

// paneWork lets a visible pane do a slice of its background work.
func (m *Model) paneWork() tea.Cmd {
	if w := m.busyPane(); w != nil {
		return m.act(w.Work(&m.scene, workSlice))
	}
	return nil
}
