package pane

import (
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// truncationOf returns the newest truncation on the subject's node, if the subject is or has caused it. Otherwise, it is the zero view.
func truncationOf(s *Scene) (none replay.MachineView) {
	subject := s.View.Machine(s.Subject)
	if !subject.Known() {
		return none
	}
	m := s.View.Newest(catalog.Truncate, subject.Node())
	if m.Machine == subject.Machine {
		return m
	}
	if subject.Kind().Model() == catalog.AppendFollower && m.Known() {
		for _, l := range m.Causes() {
			if l.Machine == subject.Machine {
				return m
			}
		}
	}
	return none
}

// IndexOfSubject returns the index that matters more than the newest ones, or 0: that of a write that has failed, or was picked under load.
func IndexOfSubject(s *Scene) (index uint64) {
	if m := s.View.Machine(s.Subject); IsWrite(m) && (s.Loaded || m.Failed()) {
		if e := s.View.Outcome(m.Machine).Entry; e != nil {
			_, index, _ = e.Position()
		}
	}
	return index
}
