package tui

import (
	"context"
	"errors"
	"fmt"
	"slices"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/replay"
)

// Undo has no history of its own. It starts a branch before an action, and the undone future stays
// as the parent. Redo moves along that parent.

// undo starts a branch before the last n actions up to the moment on the screen.
func (m *Model) undo(n int, then func() tea.Cmd) tea.Cmd {
	return m.whenIdle(func() tea.Cmd {
		all := m.actionsBefore(m.scene.View.Events(), n)
		switch {
		case slices.ContainsFunc(all, m.mayBeRefused) && m.branches.canFork(m.branch, m.scene.View) == nil:
			return m.findRefusals(func() tea.Cmd { return m.undo(n, then) })
		case len(all) == 0:
			m.message.fail(errors.New("there is nothing to undo: no command has changed the cluster so far"))
			return nil
		case len(all) < n:
			m.message.fail(fmt.Errorf("undo %d: only %s changed the cluster so far", n, human.Count(len(all), "command")))
			return nil
		}
		first := all[n-1]
		what := human.Clip(first.cmd.String(), 2*commandMax)
		if n > 1 {
			what += " and " + human.Count(n-1, "later command")
		}
		return m.forkUndone(m.branch, first.before, "undid "+what+". Press U to redo", then)
	})
}

// findRefusals learns which commands up to the moment on the screen were refused. The events do not always tell.
func (m *Model) findRefusals(then func() tea.Cmd) tea.Cmd {
	b, at, brancher := m.branch, m.scene.View, m.branches.brancher
	return m.do(job{cmd: grammar.Undo{N: 1}, forks: true, task: func(ctx context.Context) finish {
		refused, err := brancher.Refused(ctx, at)
		return func(bool) (func() tea.Cmd, error) {
			if err == nil {
				b.refusals, b.unseen.from = append(b.refusals, refused...), at.Events()
				m.scene.Touch()
			}
			return then, err
		}
	}})
}

// redo repeats the next action that was undone, with everything that followed it.
func (m *Model) redo(then func() tea.Cmd) tea.Cmd {
	return m.whenIdle(func() tea.Cmd {
		if !m.undone || len(m.actionsAfter(m.shared, 1)) > 0 {
			m.message.fail(errors.New("there is nothing to redo. Press | to see all branches"))
			return nil
		}
		parent := m.parent
		all := parent.actionsAfter(m.shared, 2)
		redid := "redid " + human.Clip(all[0].cmd.String(), 2*commandMax)
		if len(all) > 1 {
			return m.forkUndone(parent, all[1].before, redid, then)
		}
		parent.moment = moment{end: true}
		m.switchTo(parent)
		m.message.say(redid)
		return then()
	})
}

func (m *Model) forkUndone(from *branch, at replay.View, message string, then func() tea.Cmd) tea.Cmd {
	return m.fork(from, at, func() tea.Cmd {
		m.undone = m.parent != nil && len(m.parent.actionsAfter(m.shared, 1)) > 0
		m.message.say(message)
		return then()
	})
}

// asOneAction makes one undo take back all commands from now until end is called, such as both of "kill n1 n3".
func asOneAction(m *Model) (end func() tea.Cmd) {
	began, now, from := m.branch, m.atNow(), m.scene.View.Events()
	return func() tea.Cmd {
		if forkedHere := m.parent == began && m.shared == from; forkedHere || now && m.branch == began {
			m.together = append(m.together, stretch{from, m.run.Events()})
		}
		return nil
	}
}
