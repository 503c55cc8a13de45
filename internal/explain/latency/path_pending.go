package latency

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// lately is how far Pending looks back. On a real clock, the very last moment can be a gap between two blockers.
const lately = sm.Time(20e6)

// Pending returns what an open write is waiting for now. Unlike Path, it takes no longer for a write that has waited behind
// thousands of operations. The times of the stretch mean nothing.
func Pending(v replay.View, exec *replay.Machine) PathStretch {
	parts := inOrder(v, exec)
	if len(parts) == 0 {
		return PathStretch{}
	}
	last := &parts[len(parts)-1]
	for i := range parts[:len(parts)-1] {
		parts[i].Took = 0
	}
	if last.Took > lately {
		last.From, last.Took = last.end()-lately, lately
	}
	t := pathTracer{v: v, explains: true}
	path := t.trace(exec, parts)
	s := Last(path)
	if most := Longest(path); most.Took > s.Took && (s.Unnamed() || s.isTailOf(most)) {
		s = most
	}
	if s.Own && s.Stage == FollowerDisk { // the others wait for the write, not for its request
		s.Machine = cmp.Or(facts.EffectAs(v, v.Of(s.Machine), catalog.StoresBy).Machine, s.Machine)
	}
	s.Open = len(path) > 0
	return s
}

// PendingCall is Pending for the newest attempt of a write in flight. That may have failed, with its retry still to come.
func PendingCall(v replay.View, last replay.MachineView) PathStretch {
	if last.Open() {
		return Pending(v, last.Machine)
	}

	resource := OnRetry
	if v.NewestLeader() == "" {
		resource = OnElection
	}
	s := pauseFor(resource, WritePart{Stage: Retrying, Machine: last.Machine})
	s.Open = true
	return s
}

// isTailOf reports whether a stretch is only the usual delay that ends an operation, after its bytes have taken their time.
func (s PathStretch) isTailOf(bytes PathStretch) bool {
	return bytes.Cause.Resource.isRate() && s.Operation() == bytes.Operation() && !s.Faulted()
}

// MainCauseBesides returns what has cost a write most time, other than its present cause. It is the zero Cause if no other one
// matters. What a write waits for now need not be what has made it old.
func MainCauseBesides(v replay.View, exec *replay.Machine, present Cause) Cause {
	var all causeWaits
	for _, s := range Path(v, exec) {
		all.add(s.RootCause(), s.Took)
	}
	return slices.DeleteFunc(all.mainWaits(), func(w CauseWait) bool { return w.IsSame(present) }).longest().Cause
}

// PendingRequest is Pending for an open read, change of the members or restore of a backup. Only the chain of the stretch counts.
func PendingRequest(v replay.View, request replay.MachineView) PathStretch {
	node, to := request.Node(), v.Now()
	from := max(request.Born(), to-lately)
	t := pathTracer{v: v, explains: true, exec: request.Machine, part: WritePart{From: from, Took: to - from}}
	// Without an entry, it waits for the main goroutine. If that is idle, it waits for earlier entries.
	t.waitForMain(node, from, to, OnRaft)
	if Longest(t.path).Unnamed() {
		t.path = t.path[:0]
		if entry := awaitedEntry(v, request); entry != nil {
			t.majorityFor(entry, "", from, to)
		} else if n := v.Node(node); n.Applied < n.Commit {
			t.waitForFSM(node, from, to)
		}
	}
	return t.asOpenStretch(Longest(t.path))
}

// awaitedEntry returns the first entry that a request's leader has not committed, or nil if there is none or the request does not need it.
func awaitedEntry(v replay.View, request replay.MachineView) *replay.Machine {
	n := v.Node(request.Node())
	if n.Role != catalog.Leader || request.StateName() == catalog.Verifying {
		return nil
	}
	next := max(n.Commit, n.Snapshot) + 1
	if entries := v.LogBetween(n.Name, next, next); len(entries) > 0 && v.Of(entries[0]).Born() < v.Now()-v.Overdue() {
		return entries[0]
	}
	return nil
}

// PendingEntry is Pending for an entry in a leader's log whose request has no Path, such as a barrier or a configuration change.
// It returns the zero [PathStretch] unless the entry waits for a majority or for the state machine. Its own request counts as a blocker.
func PendingEntry(v replay.View, entry replay.MachineView) PathStretch {
	from, now := max(entry.Since(), v.Now()-lately), v.Now()
	t := pathTracer{v: v, explains: true, exec: entry.Machine, part: WritePart{Node: entry.Node(), From: from, Took: now - from}}
	switch _, isClaimed := facts.ClaimOf(v, entry); {
	case facts.IsIn(entry, catalog.Stored), isClaimed:
		t.part.Stage = Majority
		t.majorityFor(entry.Machine, "", from, now)
	case facts.IsIn(entry, catalog.Committed):
		t.part.Stage = FSMQueue
		t.waitForFSM(entry.Node(), from, now)
	}
	return t.current()
}

// current returns the last stretch as an open one, or the zero [PathStretch].
func (t *pathTracer) current() PathStretch {
	if len(t.path) == 0 {
		return PathStretch{}
	}
	return t.asOpenStretch(Last(t.path))
}

// asOpenStretch returns a stretch as the one that lasts. A path only covers time that has passed, so right after a release, a thaw or a
// heal, it still ends at that fault.
func (t *pathTracer) asOpenStretch(s PathStretch) PathStretch {
	s.Open = true
	switch root := s.Root().(type) {
	case InjectedFault:
		s.lifted = root.Held && !t.isStillHeld(s)
	case HaltedNode:
		s.lifted = root.How == haltPaused && !t.v.Node(root.Node).Frozen || root.How == haltSuspended && !isSuspended(t.v, root.Node)
	case AbsentNode:
		s.lifted = t.exec != nil && t.absent(peerLink{leader: t.proposer(), peer: root.Node}, t.v.Now()) == AbsentNode{}
	}
	return s
}

// isStillHeld reports whether the hold at the root of a stretch may last. Its operation can stand for others on its node.
func (t *pathTracer) isStillHeld(s PathStretch) bool {
	if node, frozen := frozenIn(s.Chain); frozen {
		return t.v.Node(node).Frozen
	}
	op := s.Operation()
	return slices.ContainsFunc(t.v.Held(), func(held replay.Held) bool {
		return op == nil || held.Machine.Node() == op.Node() && (s.Own || held.Machine.Kind() == op.Kind())
	})
}

// RootReason is the end of Reason, which all writes behind the same operation share: "n2's FSM.Apply of entry 4, held by rule 1".
// It also names the other followers that would do as well.
func (s PathStretch) RootReason() string { return s.rootReason() + s.orOthers() }

func (s PathStretch) rootReason() string {
	if s.Own && s.Machine != nil {
		s.Chain = slices.Insert(slices.Clone(s.Chain), 0, Blocker(operationBlocker(s.Machine, s.Took)))
	} else if s.Own {
		return s.Cause.alone().Name() + inParentheses(s.Payload) + s.clauses(nil, s.Chain)
	}
	s.Own = false
	if _, over := s.Root().(RequestFailure); over { // that request has ended, and the timer before it is what blocks now
		return s.Reason()
	}
	for i, b := range slices.Backward(s.Chain) {
		if op, ok := b.(OperationBlocker); ok {
			op.later = false // that differs between the writes
			s.Chain = slices.Concat([]Blocker{op}, s.wayOf(op), s.Chain[i+1:])
			break
		}
	}
	return s.Reason()
}

// wayOf says which of several followers a request is for, unless the chain does. The noun of a request names none.
func (s PathStretch) wayOf(op OperationBlocker) []Blocker {
	isWire := func(b Blocker) bool {
		_, ok := b.(NetworkTransit)
		return ok
	}
	if s.Cause.among == "" || !catalog.IsMessage(op.kind()) || slices.ContainsFunc(s.Chain, isWire) {
		return nil
	}

	loss, _ := s.Root().(MessageLoss)
	return []Blocker{NetworkTransit{s.Cause.Node, s.Stage == Reply || loss.Answer}}
}

// PendingPeer returns what a leader's replication to a peer has just waited for. Only the chain of the stretch counts.
func PendingPeer(v replay.View, leader, peer string) PathStretch {
	life, now := v.Newest(catalog.Node, leader), v.Now()
	if !life.Known() { // a damaged recording can lack its start
		return PathStretch{}
	}

	from := max(life.Since(), now-lately)
	t := pathTracer{v: v, explains: true, exec: life.Machine, part: WritePart{Stage: Majority, From: from, Took: now - from}}
	t.waitForSender(t.link(peer), false, from, now)
	return Last(t.path)
}

// BehindMain returns what a request waits for now, if it has been in the queue of a node's main goroutine since some time. It is
// for requests that have no Path. ok is false if the events show nothing that blocks the goroutine.
func BehindMain(v replay.View, node string, since sm.Time) (s PathStretch, ok bool) {
	now := v.Now()
	t := pathTracer{v: v, explains: true, part: WritePart{Stage: Queue, Node: node, From: since, Took: now - since}}
	t.waitForMain(node, since, now, OnRaft)
	s = t.current()
	return s, !s.Unnamed()
}
