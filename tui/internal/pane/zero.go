package pane

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
)

// Origin is facts.CauseChain for the subject. From a batch, it leads back to the write that the user has come from.
func (s *Scene) Origin() []*replay.Machine {
	chain := facts.CauseChain(s.View, s.View.Machine(s.Subject), s.Request)
	if len(chain) > 0 {
		s.Request = chain[0].ID()
	}
	return chain
}

// Zero is facts.ZeroOf, with the same preference as Origin.
func (s *Scene) Zero(m replay.MachineView) replay.MachineView {
	s.Origin()
	return facts.ZeroOf(s.View, m, s.Request)
}
