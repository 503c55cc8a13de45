package facts

import (
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Successor is the leader of a later term that has decided the fate of an entry, or that leads while the fate is open.
type Successor struct {
	Node  string
	Term  uint64
	Event int // at which it won

	HadEntry  bool   // when it won
	RivalTerm uint64 // of the other entry that it has at that index, or 0
}

// ViewAtDecision returns the first moment at which the fate of an entry was decided. It is v if that is still open, or if no event shows it.
// An entry whose rival was already committed is decided at its birth.
func ViewAtDecision(v replay.View, entry *replay.Machine) replay.View {
	o := replay.Outcome{Entry: entry, Fate: v.Fate(entry)}
	hasLostItsCommit := IsCommitted(o.Fate) && isOverruled(v, entry)
	isRivaled := (o.IsGone() || hasLostItsCommit) && v.CommittedInstead(entry) != nil

	event, ok := v.Decided(o)
	switch {
	case isRivaled && isBornLost(v, entry):
		event = entry.BornEvent()
	case isRivaled: // its removal can come many terms later
		event = firstRival(v, entry, entry.BornEvent())
	case hasLostItsCommit, !ok:
		return v
	}

	if event < entry.BornEvent() {
		return v
	}
	return v.Timeline().At(min(v.Timeline().EndOfInstant(event), v.Events()))
}

// isBornLost reports whether a rival was committed before an entry's birth. With a changed term, a leader's own entries look like rivals.
func isBornLost(v replay.View, entry *replay.Machine) bool {
	before := v.Timeline().At(entry.BornEvent())
	return !IsTampered(before) && before.CommittedInstead(entry) != nil
}

// firstRival returns the event that has first committed a rival of an entry. The search begins at a position, and the view must have a rival.
//
// Say that entry 14 of term 2 is cut off. The commit of entry 3 in term 3 rules it out, although later leaders commit rivals too.
func firstRival(v replay.View, entry *replay.Machine, from int) int {
	return FirstView(v, from, func(then replay.View) bool { return then.CommittedInstead(entry) != nil }).Events() - 1
}

// isOverruled reports whether a later leader lacks an entry. If that was committed, one of raft's rules is broken, and the commit has
// decided nothing.
func isOverruled(v replay.View, entry *replay.Machine) bool {
	s, ok := SuccessorOf(v, entry)
	return ok && !s.HadEntry && (s.RivalTerm != 0 || LastStored(v, s.Node) < IndexOf(entry))
}

// SuccessorOf returns the successor for an entry, at its [ViewAtDecision]. ok is false if nobody leads in a later term.
func SuccessorOf(decided replay.View, entry *replay.Machine) (s Successor, ok bool) {
	if !IsCommitted(decided.Fate(entry)) && isBornLost(decided, entry) { // the winner may be gone by the birth
		before := decided.Timeline().At(entry.BornEvent())
		decided = AfterInstant(before, firstRival(before, entry, 0))
	}

	term, index, _ := entry.Position()
	leader := decided.Node(decided.NewestLeader())
	if leader.Name == "" || leader.Term <= term {
		return s, false
	}
	life := decided.Newest(catalog.Node, leader.Name)
	if !life.Known() {
		return s, false
	}

	s = Successor{Node: leader.Name, Term: leader.Term}
	s.Event, _, ok = life.Entered(catalog.NodeLeader)

	// A leader only appends to its log, so an entry of an earlier term was there when it won.
	has, _ := TermAt(decided, leader.Name, index)
	s.HadEntry = has == term
	if !s.HadEntry && decided.LogSpan(leader.Name).Stored >= index {
		s.RivalTerm = has
	}
	return s, ok
}
