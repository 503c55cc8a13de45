package tui

import (
	"context"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/debugger"
	"raftscope/tui/internal/background"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/place"
)

// All work in the background is a task of Model.work. Package background has the rules.

// askedFor is what a result is asked for.
type askedFor struct {
	branch *debugger.Branch
	dialog dialog.Dialog // nil for the search line, which belongs to its search

	moment   debugger.Moment
	view     int
	wish     place.Wish
	span     pane.Range
	selected pane.Select
	jobs     int // a command acts at the present, and the user expects to see that
}

// HasScreenOf implements background.Place.
func (w askedFor) HasScreenOf(other askedFor) bool {
	return w.branch == other.branch && w.dialog == other.dialog
}

func (m *Model) standpoint() askedFor {
	at := m.waypoint()
	w := askedFor{
		branch: m.current(), moment: at.Moment, view: at.View, wish: at.Wish, span: at.Range, selected: at.Cursor.Selected,
		jobs: m.queue.asked,
	}
	if !m.display.dialogs.searching() {
		w.dialog = m.display.dialogs.top()
	}
	return w
}

// launch starts a task. Once that has ended, it calls the result on the goroutine of the cockpit. canceled means that the work
// may be incomplete.
func (m *Model) launch(rules background.Rules, work func(context.Context) (done func(canceled bool))) *background.Task {
	task := m.work.Start(m.ctx, rules)
	ctx := task.Context()
	m.spawn(offload(func() func() {
		done := work(ctx)
		return func() {
			canceled := ctx.Err() != nil
			task.End()
			done(canceled)
		}
	}))
	return task
}

// upkeep is launch for a command from offload, whose result only updates the screen. It may be nil.
func (m *Model) upkeep(cmd tea.Cmd) {
	if cmd == nil {
		return
	}

	task := m.work.Start(m.ctx, background.Rules{})
	m.spawn(func() tea.Msg {
		msg := cmd()
		done, ok := msg.(resumeMsg)
		if !ok { // a panic ends the cockpit
			return msg
		}
		return resumeMsg(func() {
			task.End()
			done()
		})
	})
}

// holding returns the Hold of a task for which that never changes.
func holding(h background.Hold) func() background.Hold {
	return func() background.Hold { return h }
}

// interrupt stops whatever is running, for both esc and ctrl+c. It returns false if nothing was.
func (m *Model) interrupt() bool {
	passesTime := m.pace.on || m.dbg.AwaitsStop()
	if m.dbg.AwaitsStop() {
		m.leaveTail()
	}

	stopped := m.work.Stop()
	m.halt()
	return stopped || passesTime
}
