package narrate

import "raftscope/sm/catalog"

// describeUserRestore describes a call of Raft.Restore. Other clauses cover its work on the disk.
func (s *stepEvents) describeUserRestore(c *machineChange) {
	told := c.text(catalog.AttrTold)
	switch {
	case c.done:
		s.say(rankAnswer, c.node, " answers the request to restore the backup: ok, a majority has it")
	case c.failed:
		s.say(rankAnswer, c.node, " answers the request to restore the backup: \"", clipReason(told), "\"", errorMeaning(told))
	case c.born:
		s.say(rankClient, c.node, " is asked to ", clipReason(c.m.Label()))
	default:
		s.say(rankLife, setBack(s.after, c.m))
	}
}

// describeData describes state machines that keep their data on disk.
func (s *stepEvents) describeData() {
	for _, c := range s.changes {
		if c.hasSet(catalog.AttrData) && c.kind == catalog.Node {
			s.important = true
			s.say(rankRole, foundData(c.m))
		}
		if c.hasSet(catalog.AttrSkipped) && c.kind == catalog.Node {
			s.say(rankLife, skipsEntries(c.m))
		}
		if c.kind == catalog.Entry && c.entered(catalog.Applied) && c.num(catalog.AttrAgain) > 0 {
			s.important = true
			s.say(rankApplied, appliedAgain(c.m))
		}
	}
}

// describeRecoveries describes calls of RecoverCluster. One clause covers all that they do.
func (s *stepEvents) describeRecoveries() {
	s.find(catalog.Node, "", "", func(c *machineChange) {
		if !c.m.IsRecovery() {
			return
		}
		for _, o := range s.ofLife(c) {
			o.described = true
		}
		s.say(rankLife, recoveryLine(s.t, c.m))
	})
}
