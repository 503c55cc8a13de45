package knownbugs

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var wrongCommit = RaftBug{
	Name:  "wrong-commit",
	Title: "A follower commits entries that the leader does not have",
	Rules: []string{rules.StateMachineSafety, rules.Catalogue},
	Place: inAppendEntries,
	Cause: "A follower commits up to the last index of its own log, not up to the last entry in the message (raft.go, " +
		"appendEntries). The paper's figure 2 says \"index of last new entry\". This happens after one disk error during " +
		"a truncation, if the logs differ by more entries than one message carries.",
	explains: func(s *violationContext) bool {
		r := s.commitsTooFar()
		return r.Known() && r.Number(catalog.AttrEntries) > 0
	},
}

var emptyCommit = RaftBug{
	Name:  "empty-commit",
	Title: "A request without entries makes a follower commit a lost write",
	Rules: []string{rules.StateMachineSafety, rules.Catalogue},
	Place: "replication.go, replicateTo",
	Cause: "A follower commits up to the last index of its own log, even if the request has no entries (raft.go, appendEntries). " +
		"This needs no disk error. A new leader reads the end of its log, waits before it retries a follower, " +
		"and then reads its commit index (replication.go, replicateTo). If it has committed its first entry meanwhile, " +
		"the request has no entries and a higher commit index. The follower applies its own entry at that index.",
	explains: (*violationContext).commitsByEmptyRequest,
}

// commitsByEmptyRequest reports whether a request without entries commits too far. Raft only sends one from what was the end of its log
// at some time in its term. If entries of older terms follow, that is another bug.
func (s *violationContext) commitsByEmptyRequest() bool {
	request := s.commitsTooFar()
	if !request.Known() || request.Number(catalog.AttrEntries) > 0 {
		return false
	}
	sent := facts.CauseAs(s.View, request, catalog.ArrivesAs)
	if term, has := facts.TermAt(s.before(sent), sent.Node(), facts.LastIndexOf(request)+1); has {
		return term >= request.Number(catalog.AttrTerm)
	}
	return facts.LastIndexOf(request) > 0 // a leader's log is never empty
}

// commitsTooFar returns the request that made a follower commit an entry of the violation, although
// the request ended before that entry and its sender had another one there.
func (s *violationContext) commitsTooFar() replay.MachineView {
	if !s.breaksRule(rules.StateMachineSafety, rules.Catalogue, rules.LeaderCompleteness) {
		return replay.MachineView{}
	}
	for _, entry := range s.entries {
		request := s.committedBy(entry)
		if !request.Known() || facts.LastIndexOf(request) >= indexOf(entry) || !s.mayAccept(request) {
			continue
		}
		sent := facts.CauseAs(s.View, request, catalog.ArrivesAs)
		if sent.Known() && !copyOn(s.before(sent), sent.Node(), entry).Known() && isOverwritten(s.View, entry) {
			return request
		}
	}
	return replay.MachineView{}
}

// mayAccept reports whether a request passes raft's checks of its term and of the entry before. Raft compares that entry with its
// memory, so one that the node has had is enough.
func (s *violationContext) mayAccept(request replay.MachineView) bool {
	node, index := request.Node(), request.Number(catalog.AttrPrevIndex)
	differs := inLog(s.View, node, index) && index > s.Node(node).Snapshot && !s.Entry(node, request.Number(catalog.AttrPrevTerm), index).Known()
	return !differs && request.Number(catalog.AttrTerm) >= s.before(request).Node(node).Term
}

// committedBy returns the request that told a follower to commit an entry, or the zero view.
func (s *violationContext) committedBy(entry replay.MachineView) replay.MachineView {
	at, ok := lastEntered(entry, catalog.Committed)
	if !ok {
		return replay.MachineView{}
	}
	index := indexOf(entry)
	v := s.Timeline().At(at)
	// If a request has waited and needs no disk, its commit is reported before it begins.
	var begins replay.MachineView
	for m := range newestFirst(v, catalog.AppendFollower, entry.Node()) {
		if m.Life() != entry.Life() {
			break
		}
		if then, ok := lastEntered(s.Timeline().View().Of(m.Machine), catalog.Done); ok && m.StateName() == catalog.Received &&
			s.Timeline().At(then).Now() == v.Now() && m.Number(catalog.AttrCommit) >= index {
			begins = m
		}
		if m.StateName() == catalog.Received || m.Number(catalog.AttrCommit) == 0 { // it waits, or is a heartbeat
			continue
		}
		if m.StateName() != catalog.Rejected && m.Number(catalog.AttrCommit) >= index {
			return m
		}
		break
	}
	return begins
}
