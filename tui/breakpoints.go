package tui

import (
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/cond"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
)

// showBreaks updates everything that shows breakpoints.
func (m *Model) showBreaks() {
	m.scene.Breaks = m.dbg.Breakpoints()
	if d, ok := m.display.dialogs.top().(*dialog.BreakpointList); ok {
		d.Set(m.scene.Breaks)
	}
}

// showStop shows why time has stopped at the moment on the screen. For a watch, it also shows what caused the change.
func (m *Model) showStop(stop debugger.Stop) {
	m.subjects().openForHit(func() {
		m.openWithHistory(func() { m.openHitOf(stop) })
	})
}

func (m *Model) openHitOf(stop debugger.Stop) {
	t, d := m.dbg.Window().Part(), &m.display
	switch loaded := t.FirstEvent() <= stop.Event && stop.Event < t.Events(); {
	case !loaded:
	case !stop.Selects:
		d.showNewTermAt(stop.Event + 1)
	case len(stop.Met) > 0 && !d.derived():
		m.showHit(stop.Event)
	case t.Event(stop.Event).Machine != 0:
		m.scene.Choose(pane.Select{Machine: t.Event(stop.Event).Machine})
		d.showSelected()
	}
	if len(stop.Met) == 0 {
		return
	}

	if watch, ok := stop.Met[0].Cond.(cond.Changed); ok {
		m.changed.forget() // else it would skip this change if it has shown it before
		if m.goToChange(changeTarget{node: watch.Node, field: replay.NodeField(watch.Field)}) {
			stop.Why = m.message.text
			m.message.say(stop.String())
			return
		}
	}
	m.tellStop(stop)
}

// showHit sets the subject and the selection for a breakpoint's hit at position i, whatever they were before.
func (m *Model) showHit(i int) {
	subject, selected := debugger.FocusOfHit(m.dbg.Window().Part(), i)
	was := *m.subjects()
	m.display.openStop(subject)
	if subject == was.chosen { // if this election fails, the next one still takes its place
		m.subjects().expect(was.awaited)
	}

	if selected != subject {
		m.scene.Choose(pane.Select{Machine: selected})
		m.display.showSelected()
	}
}

// lostBreaks names the breakpoints that a scenario has taken back. It is empty if there are none.
func lostBreaks(before, after []breaks.Break) string {
	var lost []string
	for _, b := range before {
		if !slices.ContainsFunc(after, func(kept breaks.Break) bool { return kept.Cond.String() == b.Cond.String() }) {
			lost = append(lost, strconv.Quote(b.Label()))
		}
	}
	if len(lost) == 0 {
		return ""
	}
	return "Deleted the " + human.Pick(len(lost), "breakpoint ", "breakpoints ") + human.JoinAnd(lost)
}

// breakLike returns the command for a breakpoint on machines like one.
func breakLike(w replay.MachineView) string {
	text := "break "
	if w.Known() {
		text += "kind:" + w.Kind().Name()
		if w.Node() != "" {
			text += " node:" + w.Node()
		}
		text += " state:" + w.StateName()
	}
	return text
}
