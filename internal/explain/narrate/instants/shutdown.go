package instants

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/sm/catalog"
)

// describeShutdowns describes calls of Raft.Shutdown, and the calls that raft has left without an answer.
func (s *scene) describeShutdowns() {
	var names []string
	for _, c := range s.changes {
		if c.got(catalog.AttrStopping) && c.kind == catalog.Node && c.ends() == "" {
			c.described = true
			s.say(rankLife, narrate.BeginsShutdown(s.after, c.node))
		}
		if c.abandoned && narrate.IsCall(c.kind) && s.after.Outcome(c.m.Machine).Never {
			c.described = true
			names = append(names, narrate.Called(c.m))
		}
	}
	if len(names) > 0 {
		s.say(rankAnswer, "the ", human.Pick(len(names), "client of ", "clients of "), narrate.List(names), " will never get an answer")
	}
}
