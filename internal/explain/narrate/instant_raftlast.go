package narrate

import (
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeRaftLast describes when raft's cached last log entry differs from its store, and when
// they agree again.
func (s *stepEvents) describeRaftLast() {
	for _, c := range s.changes {
		e, ok := c.attr(catalog.AttrRaftLastIndex)
		if c.kind != catalog.Node || !ok || e.IsText || c.ends() != "" || c.hasSet(catalog.AttrCorrupted) {
			continue
		}
		if n := s.after.Node(c.node); n.RaftLast != 0 {
			s.important = true
			s.say(rankOther, c.node, "'s raft still thinks that its log ends with ", entryOf(n.RaftLastTerm, n.RaftLast), ", but its store ", storeEnd(n))
		} else {
			s.say(rankOther, c.node, "'s raft and its store agree on the end of the log again")
		}
	}
}

func entryOf(term, index uint64) string { return "entry " + itoa(index) + " of term " + itoa(term) }

func storeEnd(n replay.NodeState) string {
	if n.Last == 0 {
		return "is empty"
	}
	return "ends with " + entryOf(n.LastTerm, n.Last)
}
