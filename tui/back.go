package tui

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/grammar"
)

// Other pages belong to a moment. A task that goes back stays open in the past, and in each branch that begins there.

// goesBack reports whether the newest page has such a task.
func (w *walk) goesBack() bool {
	return w.at > 0 && w.open == w.at && w.pages[w.at-1].Task != nil && w.pages[w.at-1].Task.GoesBack
}

// keepTask opens such a task in c, the walk of a branch that begins before the task did.
func (w *walk) keepTask(c *walk, events int) {
	for number := c.at; number < w.at; number++ {
		if task := w.pages[number].Task; task == nil || !task.GoesBack {
			continue
		}
		for i := c.at; i <= number; i++ {
			c.pages[i] = page{Page: w.pages[i].Page, begin: events, end: events, elsewhere: true}
		}
		c.at, c.open, c.done = number+1, number+1, 0
	}
}

// undoForAuthor runs the undo of a solution. The rest of the solution runs in the new branch, and the task stays open
// in the old one.
func (m *Model) undoForAuthor(old *walk, c grammar.Undo) tea.Cmd {
	old.busy = false
	m.moveTo(moment{end: true})
	m.look()
	return m.undo(c.N, func() tea.Cmd {
		w, n := m.lesson(), m.run.Events()
		w.stepwise, w.ahead, w.arrived = old.stepwise, old.ahead, old.arrived
		old.closeFrom(old.at)
		old.stepwise, old.ahead, old.arrived = false, 0, nil
		if m.message.clear(); w.spoiled != "" {
			w.stepwise, w.ahead = false, 0
			m.message.fail(fmt.Errorf("line %d: %s goes back into the first page, which must stay in the run", c.Line, c))
			return nil
		}
		w.turn(n)
		w.busy, w.began, w.done, w.changed = true, n, 1, false
		return m.giveUp(w)
	})
}
