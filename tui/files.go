package tui

import (
	"errors"
	"fmt"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/human"
)

// loadedMsg says that reading the recording has ended.
type loadedMsg struct{ err error }

// load starts to read the recording.
func (m *Model) load() tea.Cmd {
	if m.src.Load == nil {
		return nil
	}
	return tea.Batch(guarded(func() tea.Msg { return loadedMsg{m.src.Load(m.ctx)} }), m.frames())
}

// onLoaded records how reading ended. The cursor stays where it is.
func (m *Model) onLoaded(msg loadedMsg) {
	if m.src.Loading != nil {
		m.loading.Progress = m.src.Loading()
	}
	m.loading.Done = true
	switch {
	case msg.err != nil && m.ctx.Err() == nil && m.run.Events() == 0 && m.src.QuitIfEmpty:
		m.quits = true
	case msg.err != nil && m.ctx.Err() == nil:
		m.loading.Err = msg.err
		m.message.fail(fmt.Errorf("cannot read the rest of the recording: %w", msg.err))
	case len(m.loading.Damage.Reasons()) > 0:
		m.message.fail(damaged(m.loading.Damage.Reasons()))
	}
	m.scene.Touch()
}

// damaged returns an error with the first damage and the number of others.
func damaged(reasons []string) error {
	if len(reasons) == 1 {
		return errors.New(reasons[0])
	}
	return fmt.Errorf("%s, and %s. To list them, type: raftscope info", reasons[0], human.Count(len(reasons)-1, "more problem"))
}

// findOpening moves a new recording to where it opens, unless the user has already moved. Server logs open at their findings.
func (m *Model) findOpening() {
	switch d := &m.display; {
	case !m.opening || m.run.Events() == 0:
	case !d.derived():
		t, final := m.cursor().opening()
		if m.opening = !final; t.moves {
			m.moment, m.placed = t.to, t.to
		}
		if t.pick != 0 {
			m.pick(t.pick)
		}
		if !m.message.bad {
			m.message.say(t.say)
		}
	case m.loading.Done: // the most important finding can be the last one
		files := d.onFiles()
		if m.showFindings(); files { // they stay on the screen
			d.view = viewLogs
		}
	}
}
