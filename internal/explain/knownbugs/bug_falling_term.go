package knownbugs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var fallingTerm = RaftBug{
	Name:  "falling-term",
	Title: "A node's term goes down, and it acts in an old term",
	Rules: []string{rules.OneVote},
	Place: "raft.go, setCurrentTerm",
	Cause: "A heartbeat is handled on the transport's goroutine, and can write the term while the main loop writes a higher one " +
		"(raft.go, setCurrentTerm). If the lower term comes last, the node forgets its vote and the newer leader. That allows two " +
		"leaders in a term, with or without pre-votes. The root is the same as that of borrowed-term.",
	explains: func(s *violationContext) bool { return slices.ContainsFunc(s.falls(), s.followsFrom) },
}

// termDrop is an event with which the term of a running node went down, because two writes of the term have raced.
type termDrop struct {
	node     string
	event    int
	from, to uint64
}

// spans reports whether the node was in a term, or beyond it, and can get there again.
func (f termDrop) spans(term uint64) bool { return f.to <= term && term <= f.from }

// falls returns all falls up to the violation.
func (s *violationContext) falls() (all []termDrop) {
	for _, life := range s.ByKind(catalog.Node) {
		var term uint64
		var since int // the event that stored it
		for _, i := range s.Of(life).Events() {
			if e := s.Timeline().Event(int(i)); e.Type == sm.Attributed && e.Key == catalog.AttrTerm {
				if uint64(e.Num) < term && s.wasStoring(life, uint64(e.Num), since) {
					all = append(all, termDrop{life.Node(), int(i), term, uint64(e.Num)})
				}
				term, since = uint64(e.Num), int(i)
			}
		}
	}
	return all
}

// wasStoring reports whether a node had begun to write a term before an event, and finished after it.
func (s *violationContext) wasStoring(life *replay.Machine, term uint64, event int) bool {
	return slices.ContainsFunc(s.termWrites(life, term), func(write replay.MachineView) bool {
		return write.BornEvent() < event && event < facts.LastEvent(write)
	})
}

// termWrites returns the writes with which a node has stored a term as its current one, in one life.
func (s *violationContext) termWrites(life *replay.Machine, term uint64) (all []replay.MachineView) {
	for write := range newestFirst(s.View, catalog.Meta, life.Node()) {
		if write.Life() == life.Life() && write.Subject() == catalog.KeyCurrentTerm && catalog.ParseLabel(write.Label()).Term == term {
			all = append(all, write)
		}
	}
	return all
}

// followsFrom reports whether the violation needed a vote or an answer that a node only gave because of a fall.
func (s *violationContext) followsFrom(f termDrop) bool {
	switch {
	case s.breaksRule(rules.OneVote):
		return f.node == s.culprit && f.spans(s.Node(f.node).Term)
	case s.breaksRule(rules.ElectionSafety) && len(s.nodes) == 2:
		term := s.Node(s.nodes[1]).Term
		return f.spans(term) && s.elected(f.node, s.culprit, term) && s.elected(f.node, s.nodes[1], term)
	case s.breaksRule(rules.LeaderCompleteness, rules.AcknowledgedWrite, rules.StateMachineSafety) && !s.differentData():
		return slices.ContainsFunc(s.entries, func(entry replay.MachineView) bool { return s.acceptedOld(f, entry) })
	case s.breaksRule(HistoryRule) && len(s.Violation.Machines) > 0:
		read := s.Machine(s.Violation.Machines[0])
		if !facts.IsKind(read, catalog.Read) {
			return false
		}
		term := s.before(read).Node(read.Node()).Term
		return f.spans(term) && term < f.from && s.before(read).Node(f.node).Term <= term && f.event < read.BornEvent()
	}
	return false
}

// elected reports whether a node has voted for a leader in a term.
func (s *violationContext) elected(voter, leader string, term uint64) bool {
	return voter == leader || slices.ContainsFunc(s.votesFor(leader, term), func(vote replay.MachineView) bool { return vote.Node() == voter })
}

// acceptedOld reports whether a node has accepted an entry after its fall, in a term that it had left.
func (s *violationContext) acceptedOld(f termDrop, entry replay.MachineView) bool {
	term, index, _ := entry.Position()
	for m := range newestFirst(s.View, catalog.AppendFollower, f.node) {
		sent, carries := m.Number(catalog.AttrTerm), m.Number(catalog.AttrPrevIndex) < index && index <= facts.LastIndexOf(m)
		if carries && term <= sent && sent < f.from && m.StateName() == catalog.Done && facts.LastEvent(m) > f.event {
			return true
		}
	}
	return false
}
