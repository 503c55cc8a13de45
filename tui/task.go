package tui

import (
	"errors"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/script/lesson"
	"raftscope/tui/internal/theme"
)

// task returns the task that the learner is working on, or nil.
func (m *Model) task() *lesson.Task {
	if p := m.waiting(); p != nil {
		return p.Task
	}
	return nil
}

// checkGoal looks at what has happened since its last call. If the goal of the open task was met,
// the lesson continues after the author's solution.
func (m *Model) checkGoal() tea.Cmd {
	w, t := m.lesson(), m.run
	if w == nil || w.over() || w.open != w.at || w.pages[w.at].Solves == nil || w.events == t.Events() {
		return nil
	}
	if m.queue.blocked() {
		return nil // the rest of the learner's line runs first
	}
	p := &w.pages[w.at]
	met, ok := p.Solves.Met(t, w.events, t.Events())
	if !ok || w.spoiled != "" {
		if _, forged := p.Solves.Forbidden(t, w.events, t.Events()); forged {
			w.spoiled = spoils(p.Solves, t.View(), w.pages[w.at-1].end)
		}
		w.change()
		w.events = t.Events()
		return nil
	}
	if m.halt(); m.queue.busy {
		return nil // until the last step of the run has ended
	}
	began, _ := p.Solves.Began(t, w.pages[w.at-1].end)
	actions := len(lesson.Actions(t, began, met))
	w.result.Solved(p.Solves.N, actions)
	p.verdict, p.solved = verdict{theme.Done, "Solved " + p.Solves.Score(actions)}, true
	w.done = len(p.Solves.Solution) + 1 // and the goal
	m.message.clear()
	m.moveTo(moment{end: true})
	return m.nextPage()
}

// solve runs the author's solution of the newest task, at once or one command at a time. If the
// learner has changed the cluster, it first starts the task's page again.
func (m *Model) solve(stepwise bool) tea.Cmd {
	w, number := m.lesson(), -1
	for i := 0; w != nil && i < w.at && i <= w.shown(m.scene.View.Events()); i++ {
		if w.pages[i].Task != nil {
			number = i
		}
	}
	if number < 0 {
		m.message.fail(errors.New("solution: there is no task here"))
		return nil
	}
	if stepwise && len(w.pages[number].Task.Solution) == 0 {
		m.message.fail(errors.New("solution: this lesson does not contain one"))
		return nil
	}
	begin := func() tea.Cmd {
		m.moveTo(moment{end: true})
		m.lesson().stepwise = stepwise
		return m.nextPage()
	}
	if w.changed || w.open > number+1 || m.queue.busy {
		return m.restart(number, begin)
	}
	return begin()
}
