package pane

import (
	"raftscope/internal/explain/facts"
	"raftscope/sm/catalog"
)

// Verdict says how far the subject has got. It has no attempts unless that is a write or a change of members.
type Verdict struct {
	facts.ClientCall
	Is facts.LossVerdict

	Progress    facts.WriteProgress
	Furthest    int // the number of the attempt that has made it
	HasProgress bool

	of pathKey
}

// Verdict returns that of the subject. The headline, the check marks and the tree share it.
func (s *Scene) Verdict() *Verdict {
	v := s.View
	subject := v.Machine(s.Subject)
	of := pathKey{subject.Machine, v.Events(), v.Now()}
	if s.verdict.of == of {
		return &s.verdict
	}

	s.verdict = Verdict{of: of}
	is := &s.verdict
	if !IsWrite(subject) && !facts.IsKind(subject, catalog.ConfigChange) {
		return is
	}

	is.ClientCall = facts.CallOf(v, subject.Machine)
	is.Progress, is.Furthest, is.HasProgress = facts.ProgressOfCall(v, is.ClientCall)
	if is.HasProgress {
		is.Is = facts.VerdictOf(v, is.ClientCall, &is.Progress)
	}
	return is
}
