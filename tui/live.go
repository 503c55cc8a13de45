package tui

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/faults"
)

// setPace sets the nearest available pace, in visible instants per second. 0 is full speed.
func (m *Model) setPace(perSecond int) {
	best := len(paces) - 1
	for i, p := range paces {
		if perSecond > 0 && p > 0 && (paces[best] == 0 || abs(p-perSecond) < abs(paces[best]-perSecond)) {
			best = i
		}
	}
	m.pace.step = best
}

func abs(n int) int { return max(n, -n) }

// hold holds or releases the selected operation.
func (m *Model) hold() tea.Cmd {
	w := m.scene.Machine()
	if !w.Known() {
		m.say("no machine is selected")
		return nil
	}
	if o := faults.Operation(m.scene.View, w); o.Known() {
		w = o
	} else if !w.IsHeld() {
		m.say("no message or disk write of this is in flight, so there is nothing to hold")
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

// died shows that the cluster is dead, and the last output of its process.
func (m *Model) died(d *Death) {
	m.keepBreaks()
	m.fail(fmt.Errorf("the cluster's process died: %s", d.Reason))
	m.showText("the cluster's process died: "+d.Reason, d.Stacks)
}
