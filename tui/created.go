package tui

import (
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// A command opens what it creates, at once or never. Only the slides of a scenario wait for what comes later: their text is about it.

// afterCommand opens what a command has created. A node that could not start comes first. from is the number of events before the command.
func (m *Model) afterCommand(cmd grammar.Command, from int) {
	b := m.currentBranch()
	if _, isLoad := cmd.(grammar.Client); isLoad && m.scene.Loaded && b.Moment().End {
		m.showLive()
	}

	isStep := grammar.Waits(cmd) && !m.isGuided()
	life, kind := failedStart(b.Run(), from), causedKind(cmd, m.scene.End)
	switch {
	case life != 0 && b.Moment().End && !isStep:
		m.openCreated(life)
	case kind != nil && m.isGuided():
		m.subjects().expect(awaitedSubject{kind, from})
		m.followSubject()
	case !b.Moment().End: // the user is looking at the past
	case !m.isGuided() && callsForElection(cmd, b.Run().At(from), m.scene.End):
		m.openElections(from)
	case kind != nil && kind != catalog.Election:
		created, _ := awaitedSubject{kind, from}.in(m.scene.End)
		m.openCreated(idOf(created))
	case isCall(cmd):
		m.leaveFigureFor(cmd)
		m.openCreated(idOf(m.scene.View.LastExec()))
	}
}

// openCreated opens a machine, unless id is 0.
func (m *Model) openCreated(id sm.ID) {
	if id != 0 {
		m.openWithHistory(func() { m.display.pick(id) })
	}
}

// callsForElection reports whether a command has asked for an election, or is a fault that has removed the leader.
func callsForElection(cmd grammar.Command, before, after replay.View) bool {
	//raftscope:covers faultCommand
	//raftscope:except Bandwidth Fault Disk Timeouts CorruptRaft Truncate: they do not remove a leader at once
	switch cmd.(type) {
	case grammar.Elect, grammar.Timeout:
		return true
	case grammar.Crash, grammar.Stop, grammar.Freeze, grammar.Cut:
		return hasWorkingLeader(before) && !hasWorkingLeader(after)
	}
	return false
}

// openElections opens the voters after the command at a position, unless its effect shows on the page that is open.
func (m *Model) openElections(command int) {
	s, d := &m.scene, &m.display
	isOnVoters := m.subjects().asked == pageVoters && m.subjects().chosen == 0
	isOnLoad := s.Traffic != nil && !m.isForgotten(m.subjects().chosen) // else the live view only stands in until that is loaded
	if isOnVoters || isOnLoad || m.showsWriteAtRisk(s.View.Timeline().At(command)) {
		return
	}

	m.openWithHistory(func() {
		node, focus := s.Node, d.focus
		d.pickOn(pageVoters, 0)
		m.subjects().followElectionsSince(command + 1)
		if node != "" { // the user's next key is for the node that they have selected
			s.Choose(pane.SelectNode(s.View, node))
			d.focusOn(focus)
		}
	})
}

// showsWriteAtRisk reports whether the subject is a part of a request that could still be lost at an earlier moment, or can be now.
func (m *Model) showsWriteAtRisk(before replay.View) bool {
	path := m.scene.Origin()
	return len(path) > 0 && isAtRisk(before, m.scene.View, path[0].ID())
}
