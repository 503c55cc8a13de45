package tui

import (
	"raftscope/internal/debugger"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// finishKey runs until the selected row has finished. If it already has, it finishes the subject of the headline.
func finishKey(m *Model) keyIntent {
	c, s := m.cursor(), &m.scene
	switch {
	case m.finishesTruncation():
		return keyIntent{do: func() { m.finishTruncation(c) }}
	case isYetToBegin(s.View, s.Selected):
		return m.declineIntent("this has not begun yet. Press enter to go there")
	case m.display.awaitsWinner() && (s.Selected == s.Subject || !isUnfinished(s.View, s.Machine())):
		return m.finishElectionIntent(c)
	case s.Subject != 0 && !isUnfinished(s.View, s.Machine()):
		c.Selected = s.Subject
	}

	// In the past, the seek looks for the stop at which the machine has ended. Under load, that can take long.
	target := s.View.Machine(c.Selected)
	endsLater := target.Known() && c.Part.At(debugger.Ended(c.Part, target.Machine)).Now() > c.At.Now()
	isCheap := c.Present || !endsLater
	return seekIntent(isCheap, c.Finish, m.finish)
}

// isUnfinished reports whether f has something to wait for. A node never finishes, and a write also needs its fate.
func isUnfinished(v replay.View, w replay.MachineView) bool {
	if !w.Known() || facts.IsKind(w, catalog.Node) {
		return false
	}
	fate := v.Outcome(w.Machine).Fate
	return w.Open() || fate == replay.FateUndecided || fate == replay.FateCommitted
}

// finish takes a seek to the end of what the user follows. A request that begins meanwhile does not take its place.
func (m *Model) finish(t debugger.Seek) {
	if m.scene.Subject != 0 && !t.Stays() {
		m.keepPage()
	}
	m.runSeek(t)
}

// finishTruncation runs to the end of the truncation in progress, and selects the removal.
// If other commands come first, f decides again after them.
func (m *Model) finishTruncation(c debugger.Cursor) {
	holdsKeys := m.keysAwaitRemoval()
	if m.queue.busy && m.currentBranch().AtPresent() {
		m.runJob(queuedJob{holdsKeys: holdsKeys, idle: func() { finishKey(m).do() }})
		return
	}

	m.finish(c.FinishTruncation(m.display.truncation.Injection))
	m.whenLoaded(func() {
		m.runJob(queuedJob{holdsKeys: holdsKeys, idle: func() {
			m.updateScene()
			m.selectRemoval()
		}})
	})
}

// finishElectionIntent is the intent to run until a node has won. The page then has that node's election, whichever it had before.
func (m *Model) finishElectionIntent(c debugger.Cursor) keyIntent {
	if c.Present && isHopeless(c.At) {
		return m.declineIntent(nobodyCanWin)
	}

	return seekIntent(c.Present, c.FinishElection, func(t debugger.Seek) {
		if u := m.subjects(); !t.Stays() && u.asked != pageVoters && !isYetToBegin(c.At, u.chosen) {
			u.setRequest(viewRequest{asked: pageVoters, since: c.At.Events()})
		}
		m.runSeek(t)
	})
}
