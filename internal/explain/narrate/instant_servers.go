package narrate

import (
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file has the words for a run that is derived from server logs. Its lines and findings bring their own sentences, as labels.

// derivedInstant returns the notes, and the sentences of the lines with their sources.
func derivedInstant(t *replay.Timeline, from, to int) string {
	var all []string
	for i := from; i < to; i++ {
		e := t.Event(i)
		switch m := t.View().Machine(e.Machine); {
		case e.Type == sm.Note:
			all = append(all, strings.TrimSuffix(e.Text, "."))
		case e.Type == sm.Born && facts.IsKind(m, catalog.LoggedLine):
			all = append(all, derivedLine(m, &e))
		}
	}
	return strings.Join(all, "; ")
}

// describeResume describes what a running server knows when its recording begins.
func (s *stepEvents) describeResume(c *machineChange) {
	for _, o := range s.changes {
		o.described = o.described || o.node == c.node && o.born && o.num(catalog.AttrLoaded) > 0
	}
	n := s.after.Node(c.node)
	text := resumeWords(s.after, c.m) + ": it is " + roleWords(n.Role) + " in term " + itoa(n.Term)
	if n.Last > 0 {
		text += ", and its log ends with entry " + itoa(n.Last)
	}
	s.say(rankLife, text)
}

// describeServerStart describes a real server that starts. Most of its log has no machines.
func (s *stepEvents) describeServerStart(c *machineChange) {
	s.loaded(c.node, c.m.Life())
	text := c.node + " starts"
	if c.m.Life() > 1 {
		text = startsAgain(c.m)
	}
	if last := s.after.Node(c.node).Last; last > 0 {
		text += ", and its log ends with entry " + itoa(last)
	}
	s.say(rankLife, text)
}

func (s *stepEvents) markAbandoned(node string) {
	for _, o := range s.changes {
		o.described = o.described || o.node == node && o.abandoned
	}
}

func (s *stepEvents) describeCatchUps() {
	s.find(catalog.AppendFollower, "", catalog.Done, func(c *machineChange) {
		if text := caughtUp(s.after, c.m); text != "" {
			s.say(rankRole, text)
		}
	})
}

func callsSnapshot(node string) string {
	return node + " calls FSM.Snapshot, and applies no entries until that returns"
}

func (s *stepEvents) describeCaptures() {
	for _, c := range s.changes {
		if c.hasSet(catalog.AttrCaptured) && c.kind == catalog.Snapshot && !c.born {
			c.described = len(c.moves) == 0
			s.say(rankApplied, captureTimeWords(c.m))
		} else if c.hasSet(catalog.AttrCaptureDue) {
			c.described = true
			s.say(rankDiskBegun, callsSnapshot(c.node))
		}
	}
}

// This file has the words for the nodes and messages in a trace. The usual ones give reasons from the code of hashicorp/raft.
// These only say what happened.

// tracedPasses replace the passes.
var tracedPasses = []func(*stepEvents){(*stepEvents).describeBrokenRules, (*stepEvents).describeRunEvents, (*stepEvents).describeTraced, (*stepEvents).describeRest}

func (s *stepEvents) describeTraced() {
	for _, c := range s.changes {
		if facts.IsFixtureCopy(s.t, c.m.ID()) {
			c.described = true
			continue
		}

		text := ""
		if len(c.moves) > 0 || c.abandoned {
			text = tracedMove(c.m)
		} else if c.hasSet(catalog.AttrTerm) && c.kind == catalog.Node && termAfter(" in ", c.m) != "" {
			text = c.node + " is" + termAfter(" in ", c.m)
		}
		if c.described = text != ""; c.described {
			s.say(rankOther, text)
		}
	}
}
