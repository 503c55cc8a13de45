package tui

import (
	"context"
	"fmt"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
)

// To lose an acknowledged write, the cluster must run until the ok before it gets the last faults. The user wants to see that part
// too. So the screen returns to the write's start, and steps lead from there through the recorded events into the present.

// sendingOf finds the first moment after a write's birth at which a cluster can pause. No node has stored the write by then,
// because that takes time. In a long run, sendingOf reads that part from the disk.
func sendingOf(ctx context.Context, v replay.View, write replay.MachineView) dialog.SentWrite {
	loaded, err := window.LoadBetween(ctx, v, write.BornEvent(), facts.LastMove(write)+1)
	if err != nil {
		return dialog.SentWrite{Write: write, Err: err}
	}

	t, events := loaded.Timeline(), write.BornEvent()+1
	for !t.IsSettled(events) {
		events++
	}
	return dialog.SentWrite{Write: write, At: t.At(events)}
}

// loseSentWrite goes back to where a write was sent, and loses it after its ok on a new branch.
func (m *Model) loseSentWrite(a pane.InjectTruncation) {
	from := m.branch()
	begin := func() (debugger.Task, error) {
		if m.branch() != from {
			return nil, errMoved
		}
		return m.dbg.Detour(a.Sent)
	}

	m.runTaskWhenIdle(goingBack(from), begin, func() {
		m.inject(a.Goal, func(r debugger.CommandResult) {
			m.showStart(a.Subject, r)
			if r.Hit == nil {
				m.message.say(fmt.Sprintf("you are on branch %d now. Press s to step, or u to return", m.currentBranch().Number()))
			}
		})
	})
}

// loseNewWrites loses new entries after their ok. While time passes, the screen stays at the present.
func (m *Model) loseNewWrites(a pane.InjectTruncation) {
	before := m.currentBranch().Run().Events()
	m.inject(a.Goal, func(r debugger.CommandResult) {
		if p := m.display.truncation; !m.timePasses() && p.Event >= before {
			m.showStart(p.Call, r)
		}
	})
}

// showStart opens the write of an injection, and goes back to the instant in which it was sent. A breakpoint keeps the screen.
func (m *Model) showStart(write sm.ID, injected debugger.CommandResult) {
	if injected.Hit != nil || write == 0 {
		return
	}

	m.display.pick(write)
	m.whenLoaded(func() {
		born := m.scene.View.Machine(write).BornEvent()
		m.stepTo(debugger.Moment{Events: born + 1})
		m.updateScene()
		m.whenLoaded(func() { m.stepTo(debugger.Moment{Events: m.dbg.Window().Part().EndOfInstant(born)}) })
	})
}
