package tui

import (
	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/faults"
)

// hold holds or releases the selected operation.
func (m *Model) hold() tea.Cmd {
	w := m.scene.Machine()
	if !w.Known() {
		m.message.say("no machine is selected")
		return nil
	}
	if o := faults.Operation(m.scene.View, w); o.Known() {
		w = o
	} else if !w.IsHeld() {
		m.message.say("no message or disk write of this is in flight, so there is nothing to hold")
		return nil
	}
	if !m.agrees("H") {
		return nil
	}
	verb := "hold "
	if w.IsHeld() {
		verb = "release "
	}
	return m.line(verb + w.Name())
}

// breakHere opens the prompt with a breakpoint for machines like the selected one.
func (m *Model) breakHere() {
	text := "break "
	if w := m.scene.Machine(); w.Known() {
		text += "kind:" + w.Kind().Name()
		if w.Node() != "" {
			text += " node:" + w.Node()
		}
		text += " state:" + w.StateName()
	}
	m.prompt(text)
}
