package pane

import (
	"slices"

	"raftscope/internal/explain/copies"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// SubjectCopies says where each node's copy of the subject stands. It has no rows unless the subject is a request.
type SubjectCopies struct {
	copies.Table
	Account facts.EntryAccount

	of       pathKey
	selected sm.ID
}

// Copies returns those of the subject. For a call with retries, they belong to the attempt at the cursor, or else the furthest.
func (s *Scene) Copies() *SubjectCopies {
	v := s.View
	subject := v.Machine(s.Subject)
	of := pathKey{subject.Machine, v.Events(), v.Now()}
	if c := &s.copies; c.of == of && (c.Number == 0 || c.selected == s.Selected) {
		return c
	}

	s.copies = SubjectCopies{of: of, selected: s.Selected}
	if !IsWrite(subject) && !facts.IsKind(subject, catalog.ConfigChange) {
		return &s.copies
	}

	call := facts.CallOf(v, subject.Machine)
	if attempt := s.attemptOf(call); copies.CanShow(v, attempt) {
		s.copies.Account = s.AccountOf(v.Outcome(attempt.Machine).Entry)
		s.copies.Table = copies.Of(v, call, attempt, s.copies.Account)
	}
	return &s.copies
}

// AccountOf is facts.AccountOf. The reason, the board and the tree share that of the subject.
func (s *Scene) AccountOf(entry *replay.Machine) facts.EntryAccount {
	switch now := (pathKey{s.View.Machine(s.Subject).Machine, s.View.Events(), s.View.Now()}); {
	case s.reason.of == now && s.reason.Entry == entry:
		return s.reason.Nodes
	case s.copies.of == now && s.copies.Entry == entry:
		return s.copies.Account
	}
	return facts.AccountOf(s.View, entry)
}

func (s *Scene) attemptOf(call facts.ClientCall) replay.MachineView {
	if len(call.Attempts) == 1 {
		return call.Last()
	}

	isAtCursor := func(attempt replay.MachineView) bool {
		return copies.CanShow(s.View, attempt) && isPartOf(s.View, s.Machine(), attempt)
	}
	if at := slices.IndexFunc(call.Attempts, isAtCursor); at >= 0 && s.Selected != s.Subject { // the first row stands for all
		return call.Attempts[at]
	}
	_, furthest, _ := facts.ProgressOfCall(s.View, call)
	return call.Attempts[furthest-1]
}

// isPartOf reports whether a machine is an attempt, its entry on any node, or an operation on that entry.
func isPartOf(v replay.View, m, attempt replay.MachineView) bool {
	entry := v.Outcome(attempt.Machine).Entry
	if !m.Known() || entry == nil || IsWrite(m) {
		return m == attempt
	}

	// On a follower, the request has both the entries and their disk write.
	if handler := facts.CauseAs(v, m, catalog.StoresBy); facts.IsKind(m, catalog.Append) && handler.Known() {
		m = handler
	}
	isEntry := func(l replay.Link) bool { return replay.SameEntry(l.Machine, entry) }
	return replay.SameEntry(m.Machine, entry) || slices.ContainsFunc(m.Causes(), isEntry) || slices.ContainsFunc(m.Effects(), isEntry)
}
