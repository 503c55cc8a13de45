package pane

import (
	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/narrate"
)

// Reason says why the subject has taken its course. It is zero unless that is a request that something has harmed.
type Reason struct {
	blame.Reason
	Words narrate.ReasonText

	of pathKey
}

// Reason returns that of the subject. The headline, the tree and the explanation share it.
func (s *Scene) Reason() *Reason {
	m := s.View.Machine(s.Subject)
	if of := (pathKey{m.Machine, s.View.Events(), s.View.Now()}); s.reason.of != of {
		s.reason = Reason{Reason: blame.Explain(s.View, m, s.Path(m).Stretches), of: of}
		s.reason.Words = narrate.ReasonOf(s.View, &s.reason.Reason)
	}
	return &s.reason
}
