package tui

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/tui/internal/command"
)

// runBack moves the cursor to the last earlier moment at which a condition became true. Stopping
// wherever it holds would only go back one step at a time, for as long as it holds.
func (m *Model) runBack(c command.RunBack, then func() tea.Cmd) tea.Cmd {
	here := m.scene.View
	latest := here.Events() - 1 // the latest moment before this one
	if here.Timeline().At(here.Events()).Now() < here.Now() {
		latest++
	}
	m.pace.on = false
	since := -1 // the earliest moment so far at which the condition holds
	s := search{at: latest, back: true, label: c.String()}
	s.meets = func(t *replay.Timeline, events int) bool {
		if !t.IsSettled(events) {
			return false
		}
		if t.At(events).Holds(c.Cond) {
			since = events
			return events == 0
		}
		return since >= 0
	}
	s.found = func(int) tea.Cmd {
		m.take(m.cursor().jumpBack(since))
		m.look()
		return pager{m}.then(func() tea.Cmd {
			m.showNewTermAt(since)
			when := "became true here"
			if since == 0 {
				when = "was true from the beginning"
			}
			m.message.say(fmt.Sprintf("%q %s", c.Cond, when))
			return then()
		})
	}
	s.none = func() {
		m.message.fail(fmt.Errorf("%s: this was never true before this moment (%s)", c, here.Saw(c.Cond)))
	}
	if cond.AboutEvent(c.Cond) { // it only holds for one event, so each match counts
		s.at = latest - 1
		s.meets = func(t *replay.Timeline, i int) bool { return replay.Filter{Cond: c.Cond}.Event(t, i) }
		s.found = func(i int) tea.Cmd {
			m.goToEvent(i)
			m.take(m.cursor().jumpBack(i + 1))
			m.look()
			m.message.say(m.scene.Alias.In(m.paging.part.At(i + 1).Met(c.Cond)))
			return then()
		}
		s.none = func() { m.message.fail(fmt.Errorf("%s: no earlier event matches", c)) }
	}
	return m.begin(s)
}
