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

// requestOrigin is where the user was when they asked for a result.
type requestOrigin struct {
	branch *debugger.Branch
	dialog dialog.Dialog // nil for the search line, which belongs to its search

	moment   debugger.Moment
	view     int
	wish     place.ViewRequest
	span     pane.TimeRange
	selected pane.Select
	jobs     int // a command acts at the present, and the user expects to see that
}

// HasScreenOf implements background.UserPlace.
func (w requestOrigin) HasScreenOf(other requestOrigin) bool {
	return w.branch == other.branch && w.dialog == other.dialog
}

func (m *Model) requestOrigin() requestOrigin {
	at := m.waypoint()
	w := requestOrigin{
		branch: m.currentBranch(), moment: at.Moment, view: at.View, wish: at.Wish, span: at.Range, selected: at.Cursor.Selected,
		jobs: m.queue.asked,
	}
	if !m.display.dialogs.searching() {
		w.dialog = m.display.dialogs.top()
	}
	return w
}

// startTask starts a task. Once that has ended, it calls the result on the goroutine of the cockpit. canceled means that the work
// may be incomplete.
func (m *Model) startTask(rules background.Rules, work func(context.Context) (done func(canceled bool))) *background.Task {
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

// spawnUpkeep starts a task for a command from offload, whose result only updates the screen. cmd may be nil.
func (m *Model) spawnUpkeep(cmd tea.Cmd) {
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

// constantHold returns the Hold of a task for which that never changes.
func constantHold(h background.InputHold) func() background.InputHold {
	return func() background.InputHold { return h }
}

// interrupt stops whatever is running, for both esc and ctrl+c. It returns false if nothing was.
func (m *Model) interrupt() bool {
	passesTime := m.playback.on || m.dbg.AwaitsStop()
	if m.dbg.AwaitsStop() {
		m.leaveTail()
	}

	stopped := m.work.Stop()
	m.halt()
	return stopped || passesTime
}
