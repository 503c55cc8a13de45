package finding

import (
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var fallingTerm = Finding{
	Name:  "falling-term",
	Title: "A node's term goes down, and it votes twice in one term",
	Rules: []string{rules.OneVote},
	Place: "raft.go, setCurrentTerm",
	Cause: "A heartbeat is handled on the transport's goroutine, and can write the term while the main loop writes a higher one " +
		"(raft.go, setCurrentTerm). If the lower term comes last, the node is back in a term whose vote it has forgotten. " +
		"The root is the same as that of borrowed-term.",
	explains: (*scene).votesInOldTerm,
}

// votesInOldTerm reports whether a node has voted twice in a term to which it has fallen back while it
// was running.
func (s *scene) votesInOldTerm() bool {
	if !s.breaks(rules.OneVote) {
		return false
	}
	now := int64(s.Node(s.culprit()).Term)
	terms := map[sm.ID]int64{} // of each life
	for i := range s.View.Events() {
		e := s.Timeline().Event(i)
		if e.Type != sm.Attributed || e.Key != catalog.AttrTerm || e.Node != s.culprit() || !is(s.Machine(e.Machine), catalog.Node) {
			continue
		}
		if e.Num <= now && now < terms[e.Machine] {
			return true
		}
		terms[e.Machine] = e.Num
	}
	return false
}
