package tui

import (
	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/background"
)

// Keys are meant for the screen that the user expects. So they wait for the tasks that bring one: see background.InputHold.

// typedMax is how many keys may wait.
const typedMax = 1000

// overtakes reports whether a key is for the task that other keys wait for. Until the screen offers that, esc is meant for what follows.
func (m *Model) overtakes(key tea.KeyPressMsg) bool {
	switch hold := m.work.Hold(); key.String() {
	case "ctrl+c":
		return hold >= background.Brief
	case "esc":
		return hold >= background.Stoppable
	}
	return false
}

// stopsWait carries out a key that overtakes, whichever dialog is open. It returns false if the key has stopped nothing.
func (m *Model) stopsWait(key tea.KeyPressMsg) bool {
	if !m.overtakes(key) {
		return false
	}

	m.typed = nil // they were for another screen. A d among them would answer the question about quitting
	return m.interrupt()
}

// typeAhead keeps input for the screen that is coming. It returns false if the message must not wait.
func (m *Model) typeAhead(msg tea.Msg) bool {
	if isNext := len(m.typed) == 0; m.firstRead.Runs() && !m.dbg.Reading() && isNext && !mayNeedRows(msg) {
		m.firstRead.End()
	}

	hold := m.work.Hold()
	if hold == background.Free {
		return false
	}
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		if m.overtakes(msg) || msg.String() == "ctrl+z" {
			return false
		}
	case tea.MouseMsg:
		if hold == background.Switching {
			return true
		}
		if n := len(m.typed); n > 0 && isDrag(msg) && isDrag(m.typed[n-1]) { // only the end of a drag matters
			m.typed = m.typed[:n-1]
		}
	case tea.PasteMsg:
	default:
		return false
	}
	if len(m.typed) < typedMax {
		m.typed = append(m.typed, msg)
	}
	return true
}

func isDrag(msg tea.Msg) bool {
	_, ok := msg.(tea.MouseMotionMsg)
	return ok
}

// replayTypeahead offers the input that has waited again. What must still wait keeps its order.
func (m *Model) replayTypeahead() (cmd tea.Cmd) {
	typed := m.typed
	m.typed = nil
	for _, msg := range typed {
		_, more := m.Update(msg)
		cmd = tea.Batch(cmd, more)
	}
	return cmd
}
