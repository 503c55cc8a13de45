package knownbugs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var borrowedTerm = RaftBug{
	Name:  "borrowed-term",
	Title: "A replaced leader stores a write with its successor's term",
	Rules: []string{rules.LogMatching, rules.StateMachineSafety},
	Place: "raft.go, processHeartbeat",
	Cause: "A heartbeat is handled on the transport's goroutine, and can end a leader's term there (raft.go, processHeartbeat). " +
		"If the leader's loop is waiting, it takes one more write and stores it with the new term (raft.go, dispatchLogs). Raft " +
		"cannot tell that entry from the new leader's, so the node keeps and applies it. " +
		"A candidate can also count late votes for the new term, which then has two leaders.",
	explains: (*violationContext).hasBorrowedTerm,
}

// hasBorrowedTerm reports whether the violation is about an entry with a borrowed term, about the
// entry after it, or about a leader that was elected because of it or has borrowed its term.
func (s *violationContext) hasBorrowedTerm() bool {
	var suspects []replay.MachineView
	switch leader := s.incompleteLeader(); {
	case s.breaksRule(rules.ElectionSafety):
		return slices.ContainsFunc(s.lives, s.leadsBorrowed)
	case s.breaksRule(rules.LogMatching, rules.StateMachineSafety):
		for _, entry := range s.entries {
			term, index, _ := entry.Position()
			suspects = append(suspects, entry, s.Entry(entry.Node(), term, index-1))
		}
	case leader.Known():
		if s.leadsBorrowed(leader) {
			return true
		}
		n := s.Node(leader.Node())
		suspects = append(suspects, s.Entry(leader.Node(), n.LastTerm, n.Last))
	}
	return slices.ContainsFunc(suspects, s.isBorrowed)
}

// leadsBorrowed reports whether a node last became leader after it had given up its election, with the term of a heartbeat.
func (s *violationContext) leadsBorrowed(life replay.MachineView) bool {
	elected, ok := lastEntered(life, catalog.Leader)
	then := s.Timeline().At(elected).Node(life.Node())
	return ok && then.Role == catalog.Follower && s.tookFromHeartbeat(life, then.Term)
}

// isBorrowed reports whether a node created an entry itself, after a heartbeat had made it a follower in a later term
// than the last one in which it was elected.
func (s *violationContext) isBorrowed(entry replay.MachineView) bool {
	if !entry.Known() || facts.CauseAs(s.View, entry, catalog.Brings).Known() {
		return false
	}
	life := s.before(entry).Newest(catalog.Node, entry.Node())
	if !life.Known() {
		return false
	}
	elected, ok := lastEntered(life, catalog.Leader)
	if !ok {
		return false
	}
	term, _, _ := entry.Position()
	then := s.Timeline().At(elected)
	steppedDown := life.StateName() != catalog.Leader || then.Node(entry.Node()).Role == catalog.Follower // late votes can undo that
	return s.Timeline().At(elected+1).Node(entry.Node()).Term < term && steppedDown && s.tookFromHeartbeat(life, term)
}

// tookFromHeartbeat reports whether a node took a term from a heartbeat. Raft handles those outside its main loop.
func (s *violationContext) tookFromHeartbeat(life replay.MachineView, term uint64) bool {
	return slices.ContainsFunc(s.termWrites(life.Machine, term), func(write replay.MachineView) bool {
		request := facts.CauseAs(s.View, write, catalog.Persists)
		return request.Known() && request.Number(catalog.AttrFast) != 0
	})
}
