package tui

import tea "charm.land/bubbletea/v2"

// Keys are meant for the screen that the user expects. So they wait while a branch starts, a moment loads, a small recording is read,
// saved files are checked, a search begins, or a truncation is planned or injected.

// typedMax is how many keys may wait.
const typedMax = 1000

// typeAhead keeps input for the screen that is coming. It returns false if the message must not wait.
func (m *Model) typeAhead(msg tea.Msg) bool {
	if isNext := len(m.typed) == 0; m.awaitsFile && !m.dbg.Reading() && isNext {
		m.awaitsFile = mayNeedRows(msg)
	}

	forks := m.queue.forking()
	plans := m.queue.holdsKeys()
	if !forks && !plans && !m.paging.waiting() && !m.awaitsHit() && !m.awaitsFile && m.stopCheck == nil {
		return false
	}
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		k := msg.String()
		if k == "ctrl+c" { // it overtakes the waiting keys, and a d among them would answer the question about quitting
			m.typed = nil
		}
		if m.stopCheck != nil && (k == "esc" || k == "ctrl+c") { // what is not found by then counts as unsaved
			m.stopCheck()
			return true
		}
		offersStop := plans && m.queue.doing() != ""
		if cancels := k == "esc" && (forks || offersStop || m.paging.stops(msg)); cancels || k == "ctrl+c" || k == "ctrl+z" {
			return false
		}
	case tea.MouseMsg:
		if forks { // it points at the old branch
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

// retype offers the input that has waited again. What must still wait keeps its order.
func (m *Model) retype() (cmd tea.Cmd) {
	typed := m.typed
	m.typed = nil
	for _, msg := range typed {
		_, more := m.Update(msg)
		cmd = tea.Batch(cmd, more)
	}
	return cmd
}
