package pane

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Topic returns what the source is shown for: a culprit, the selection, or else the subject, the leader or the first node.
func (s *Scene) Topic() Topic {
	if t, ok := s.Suspect(); ok && s.Blames {
		return t
	}
	if s.Node != "" {
		return Topic{Node: s.Node}
	}
	for _, id := range []sm.ID{s.Selected, s.Subject} {
		if m := s.View.Machine(id); m.Known() && m.Kind().Model() == catalog.Node {
			return Topic{Node: m.Node()}
		} else if m.Known() {
			return Topic{Machine: id}
		}
	}
	node := s.View.NewestLeader()
	if all := s.View.Roster(); node == "" && len(all) > 0 {
		node = all[0]
	}
	return Topic{Node: node}
}

// Suspect returns the code to look at first: the fault of a known bug, or else what the user has changed in raft.
func (s *Scene) Suspect() (t Topic, ok bool) {
	if s.Culprit != nil {
		return Topic{Culprit: s.Culprit}, true
	}
	return Topic{Diff: s.Diff}, s.Diff != nil
}

// SourceIsCurrent reports whether Source is about this moment and this selection. The wall clock's present
// always moves on, so there the newest answer counts.
func (s *Scene) SourceIsCurrent() bool {
	return s.Source != nil && s.Source.Topic == s.Topic() && (s.Source.At == s.View || s.Mode == Live && s.View.Timeline().WallClock())
}
