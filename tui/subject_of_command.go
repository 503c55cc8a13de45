package tui

import (
	"slices"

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

// Where nothing is open, or the open operation has not begun, the recorded commands decide the subject:
//
//	write leader set x 1    the write
//	crash n1                still the write. If that had succeeded, the election takes over once it begins
//	snapshot n2             the snapshot

// lastCause finds the last command after a request that has caused another subject. Going forward, it reads each command once.
type lastCause struct {
	request sm.ID
	read    int // the position at which it continues
	all     []awaitedSubject

	planned []string // the rest of a plan that loses an acknowledged write. Its election is only a means
}

// subject returns what that command has caused by a moment, or the zero view. request is the newest one, and may be the zero view.
func (c *lastCause) subject(v replay.View, request replay.MachineView) replay.MachineView {
	if idOf(request) != c.request || v.Events() < c.read {
		*c = lastCause{request: idOf(request)}
	}
	if request.Known() {
		c.read = max(c.read, request.BornEvent())
	}

	t, commands := v.Timeline(), v.Commands()
	first, _ := slices.BinarySearch(commands, uint32(max(c.read, t.FirstEvent())))
	for _, event := range commands[first:] {
		c.add(t, int(event))
	}
	c.read = v.Events()

	for _, a := range slices.Backward(c.all) {
		if w, _ := a.in(v); w.Known() {
			return w
		}
	}
	return replay.MachineView{}
}

// add reads the command at a position.
func (c *lastCause) add(t *replay.Timeline, event int) {
	cmd := t.CommandAt(event)
	if plan, ok := cmd.Plan(); ok && plan.Forgetting != (catalog.Forgetting{}) {
		c.planned = plan.Lines
	}
	if len(c.planned) > 0 && c.planned[0] == t.Event(event).Text {
		c.planned = c.planned[1:]
		return
	}
	if cmd.Class.Passive() || !t.IsGiven(event) {
		return
	}

	after := t.At(t.EndOfInstant(event))
	kind := causedKind(cmd.Done(), after)
	if kind == nil {
		return
	}

	keepsRequest := len(c.all) == 0 && kind == catalog.Election && isAtRisk(t.At(event), after, c.request)
	if !keepsRequest {
		c.all = append(c.all, awaitedSubject{kind, event})
	}
}

// causedSubject returns the subject that the commands up to this moment have given the run, or 0 if that is just the newest request.
func (m *Model) causedSubject() sm.ID {
	v, b := m.scene.View, m.branch()
	if m.isGuided() || len(v.Commands()) == 0 {
		return 0
	}

	request := v.LastExec()
	if caused := b.subjects.lastCause.subject(v, request); caused.Known() {
		return caused.ID()
	}

	// A truncation can make several writes, or lose an older one.
	m.followTruncation()
	p := m.display.truncation
	if p.Stage == 0 || p.Loaded || !request.Known() {
		return 0
	}

	t := v.Timeline()
	plan, _ := t.CommandAt(p.Event).Plan()
	since := len(t.At(request.BornEvent()).Commands()) - len(t.At(p.Event+1).Commands())
	if followsPlan := since > len(plan.Lines); followsPlan {
		return 0
	}
	if first := v.Of(t.NextWrite(p.Event, 1)); first.Known() {
		return first.ID()
	}
	return idOf(v.Machine(p.Call))
}
