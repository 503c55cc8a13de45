package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// describeShutdowns describes calls of Raft.Shutdown, and the calls that raft has left without an answer.
func (s *scene) describeShutdowns() {
	var names []string
	for _, c := range s.changes {
		if c.got(catalog.AttrStopping) && c.kind == catalog.Node && c.ends() == "" {
			c.described = true
			s.say(rankLife, beginsShutdown(s.after, c.node))
		}
		if c.abandoned && isCall(c.kind) && s.after.Outcome(c.m.Machine).Never {
			c.described = true
			names = append(names, called(c.m))
		}
	}
	if len(names) > 0 {
		s.say(rankAnswer, "the ", human.Pick(len(names), "client of ", "clients of "), List(names), " will never get an answer")
	}
}
