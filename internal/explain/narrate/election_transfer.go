package narrate

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// timeoutNowLine says why a TimeoutNow starts no election, if event i is the first to show that. Nobody repeats that message,
// and the command elect has no response that could tell.
func timeoutNowLine(t *replay.Timeline, i int) string {
	e := t.Event(i)
	if e.Type != sm.Born && e.Type != sm.Failed {
		return ""
	}

	_, end := StepBounds(t, i)
	s := newStepEvents(t, i, end)
	c := s.changes[slices.IndexFunc(s.changes, func(c *machineChange) bool { return c.m.ID() == e.Machine })]
	isStopped := isStoppedAtSender(s.after, c.m)
	isOfTransfer := facts.CauseAs(s.after, c.m, catalog.Sends).Known()

	switch {
	case c.text(catalog.AttrFault) != "": // the fault has a line of its own
	case e.Type == sm.Born && isStopped:
		return s.timeoutNowLeaves(c)
	case e.Type == sm.Born, isStopped:
	case isOfTransfer: // its line has the error
	case !IsAnswerInFlight(c.m):
		return s.timeoutNowFails(c)
	}
	return ""
}

// isStoppedAtSender reports whether a request was held or met a cut link when it was sent.
func isStoppedAtSender(v replay.View, m replay.MachineView) bool {
	then := facts.AfterInstant(v, m.BornEvent())
	from, to, _ := m.Ends()
	return then.Of(m.Machine).IsHeld() || then.IsCut(from, to)
}

func (s *stepEvents) timeoutNowLeaves(c *machineChange) string {
	_, lost := receivers(s.after, c)
	return c.from + " asks " + c.to + " to begin an election immediately (TimeoutNow)" + lost + s.withFault(c, false)
}

func (s *stepEvents) timeoutNowFails(c *machineChange) string {
	return s.unanswered(c, "its request to begin an election")
}
