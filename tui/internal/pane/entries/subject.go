package entries

import (
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// truncationOf returns the newest truncation on the subject's node, if the subject is or has caused it. Otherwise, it is the zero view.
func truncationOf(s *pane.Scene) (none replay.MachineView) {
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

// OfSubject returns the index that matters more than the newest ones, or 0: that of a write that has failed, or was picked under load.
func OfSubject(s *pane.Scene) (index uint64) {
	if m := s.View.Machine(s.Subject); pane.IsWrite(m) && (s.Loaded || m.Failed()) {
		if e := s.View.Outcome(m.Machine).Entry; e != nil {
			_, index, _ = e.Position()
		}
	}
	return index
}
