package tui

import (
	"context"
	"fmt"
	"time"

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

// backgroundScans is the reading of a run in the background, for what the screen says about all of it. One step runs at a time, and only
// while its result is wanted.
type backgroundScans struct {
	of        any // the scan whose step is running, or nil
	step      *background.Task
	delivered int // how many steps have left a result; see pane.Scene.Scanned
}

// begin notes that the step of a scan is running.
func (w *backgroundScans) begin(of any, step *background.Task) { w.of, w.step = of, step }

// deliver notes that a step has left its result with a pane.
func (w *backgroundScans) deliver() { w.delivered++ }

// end lets the next step begin.
func (w *backgroundScans) end() { w.of = nil }

// scanRest is the pause after a step while the clock runs. Each frame then asks for another moment.
const scanRest = 250 * time.Millisecond

// collectAfter is how long a step takes that leaves much garbage.
const collectAfter = 100 * time.Millisecond

// quickEvents is how many events can be added up in about a tenth of a second.
const quickEvents = 100_000

// scan cancels the step that is no longer due. If it may, it starts the one that is.
func (m *Model) scan(mayStart bool) {
	w, step := &m.scans, m.dueStep()
	if w.of != nil && w.of != step.Of {
		w.step.Cancel()
	}
	if w.of != nil || step.Of == nil || !mayStart {
		return
	}
	over := resumeMsg(w.end)
	task := m.startTask(background.Rules{}, func(ctx context.Context) func(bool) {
		began := m.clock.Now()
		done := step.Run(ctx)
		if !step.Collects && m.clock.Now().Sub(began) > collectAfter {
			collectGarbage()
		}
		return func(canceled bool) {
			if canceled {
				over()
				return
			}
			if err := done(); err != nil {
				m.message.fail(fmt.Errorf("cannot read the whole run: %w", err))
			}
			w.deliver()
			if m.playback.on && !step.Loads {
				m.sendAfter(scanRest, over)
				return
			}
			over()
		}
	})
	w.begin(step.Of, task)
}

// dueStep returns the next step for what the user waits for, or else for what is on the screen.
func (m *Model) dueStep() (step pane.ScanStep) {
	switch {
	case m.windowLoader.job != nil: // other loads come first, because each takes much memory
		return step
	case m.searchCursor.seeking():
		return m.searchStep()
	}

	if p, ok := m.display.viewPane().(pane.Scanner); ok {
		step = p.Scan(&m.scene)
	}
	if m.display.page() == pageRecap && !m.awaitsEnd() {
		step = m.display.panes.times.ScanOutcome(&m.scene)
	}
	if listed := m.scanBranches(); listed.Of != nil {
		step = listed
	}
	if step.Of == nil {
		step = m.searchStep()
	}

	// The timeline shows the outcome too. That alone is no reason to read all of a long run, or one that keeps growing.
	isQuick := m.scene.Range.IsSet() || m.isFinal() && m.scene.End.Events() <= quickEvents && !m.display.derived()
	if step.Of == nil && isQuick && !m.awaitsEnd() {
		step = m.display.panes.times.ScanOutcome(&m.scene)
	}
	return step
}
