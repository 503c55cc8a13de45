package tui

import (
	"errors"
	"fmt"

	tea "charm.land/bubbletea/v2"

	"raftscope/sm/catalog"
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
		m.loading = m.src.Loading()
	}
	m.loading.Done = true
	switch {
	case msg.err != nil && m.ctx.Err() == nil && m.run.Events() == 0 && m.src.QuitIfEmpty:
		m.quits = true
	case msg.err != nil && m.ctx.Err() == nil:
		m.loading.Err = msg.err
		m.message.fail(fmt.Errorf("cannot read the rest of the recording: %w", msg.err))
	case len(m.loading.Reasons) > 0:
		m.message.fail(damaged(m.loading.Reasons))
	}
	m.scene.Touch()
}

// damaged returns an error with the first damage and the number of others.
func damaged(reasons []string) error {
	if len(reasons) == 1 {
		return errors.New(reasons[0])
	}
	return fmt.Errorf("%s, and %s. To list them, type: raftscope info", reasons[0], plural(len(reasons)-1, "more problem"))
}

// openingEvents is how many notable events findOpening checks.
const openingEvents = 100

// findOpening moves a new recording to its first leader, because there is little to see
// before. One that does not say who leads opens at its end, server logs open at their findings, and the recordings of
// servers at their last mark or their slowest write. If the user has already moved, it does nothing.
func (m *Model) findOpening() {
	t := m.run
	if !m.opening || t.Events() == 0 {
		return
	}
	if m.display.derived() {
		if m.loading.Done { // the most important finding can be the last one
			m.openFindings()
		}
		return
	}
	if m.openAtMark() || m.openAtSlowest() {
		return
	}
	for i, n := t.NextNotable(-1, 1), 0; i >= 0 && n < openingEvents; i, n = t.NextNotable(i, 1), n+1 {
		// The node's own state counts. The others may learn of the leader much later.
		v := t.At(t.EndOfInstant(i))
		if w := v.Machine(t.Event(i).Machine); w.Known() && w.Kind().Model() == catalog.Node && w.StateName() == catalog.Leader {
			m.moment, m.opening = m.at(v.Events()), t.Joined() && !m.loading.Done
			return
		}
	}
	if m.loading.Done {
		m.opening = false
		if !t.HasRoles() {
			m.moment = m.at(t.Events())
		} else if to, ok := t.NextVisible(0, 1); ok {
			m.moment = m.at(to)
		}
	}
}
