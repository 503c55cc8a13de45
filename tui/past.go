package tui

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/grammar"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// past runs a time command in the past. It moves the cursor to where the cluster would have
// stopped.
func (m *Model) past(c grammar.Command, then func() tea.Cmd) tea.Cmd {
	t, here := m.run, m.scene.View.Events()
	switch c := c.(type) {
	case grammar.Step:
		if c.N == 0 {
			return m.pastMachine(c, c.Machine, then)
		}
		for range c.N {
			to, ok := t.NextVisible(here, 1)
			if !ok {
				m.message.say(m.edge(true))
				break
			}
			here = to
		}
		m.jump(here)
	case grammar.Finish:
		return m.pastMachine(c, c.Machine, then)
	case grammar.Advance:
		m.jumpToTime(m.scene.View.Now() + sm.Time(c.Duration))
	case grammar.RunUntil:
		if m.scene.View.Holds(c.Cond) {
			return then()
		}
		return m.seek(c, c.Cond, then)
	case grammar.Run:
		return m.seek(c, nil, then)
	default:
		if m.live() { // the past has the breakpoints of the cluster
			return m.do(job{cmd: c, after: func(Report) tea.Cmd { return then() }})
		}
		text, err := m.local.do(c, m.scene.View)
		if m.showBreaks(); m.message.fail(err) {
			return nil
		}
		m.message.say(text)
	}
	return then()
}

// pastMachine runs step or finish for a machine in the past.
func (m *Model) pastMachine(c grammar.Command, which cond.Ref, then func() tea.Cmd) tea.Cmd {
	w := m.scene.View.Find(which)
	if !m.machine(c, w) {
		return nil
	}
	events, ok := m.run.NextMove(w.Machine, m.scene.View.Events())
	if _, finish := c.(grammar.Finish); finish {
		if !w.Open() {
			return then()
		}
		events, ok = m.run.RestOf(w.Machine)
	}
	if !ok || events <= m.scene.View.Events() {
		m.message.fail(fmt.Errorf("%s: this does not happen later", c))
		return nil
	}
	m.jump(events)
	return then()
}
