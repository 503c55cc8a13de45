package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func (s *stepEvents) describeTruncations() {
	s.describeEach(catalog.Truncate, "", "", func(c *machineChange) {
		if s.isStandalone(c.node) {
			s.describeStandaloneTruncation(c)
			return
		}
		request := s.cause(c, catalog.TruncatesBy)
		leader := "its leader"
		if request.Known() {
			leader, _ = endsOf(request)
		}
		what := spanWords(c.m)
		switch {
		case c.done:
			s.say(rankTruncation, c.node, " has truncated ", spanOn(s.after, c.m), " from its log", withoutSync(s.after, c.m), ", to make room for ", leader, "'s", describeLoss(s.after, c.m), s.releasedBarrier(c.m))
		case c.failed && s.first(catalog.AppendFollower, c.node, catalog.Rejected) != nil: // describeRejections covers it
		case c.failed:
			s.say(rankTruncation, c.node, diskFailureWords(c, "truncate", "truncated", spanOn(s.after, c.m)+" from its log"), failureReason(c))
		case c.born:
			s.describeEach(catalog.AppendFollower, c.node, catalog.Truncating, func(f *machineChange) {
				s.markRequest(f)
			})
			why := conflict(s.after, c.m, request, leader)
			begins, then := ": it begins to truncate its ", ", and only then stores "
			if !c.entered(catalog.Deleting) {
				begins, then = ": it will truncate its ", ", and only then store "
			}
			then += leader + "'s"
			if b := s.barrier(c.m); b != nil {
				b.described = true
				then = " in the background" + s.acceptsAtOnce(c.node, leader)
			}
			s.say(rankTruncation, c.node, why, begins, what, then, s.heldOrQueued(c))
		case c.entered(catalog.Deleting):
			s.say(rankTruncation, s.diskBegins(c), "truncate ", spanOn(s.after, c.m))
		}
	})
}

// describeLoss names the client writes that no log has after the truncation.
func describeLoss(v replay.View, truncate replay.MachineView) string {
	names, many := lostWrites(v, truncate)
	return Around(": ", names, human.Pick(many, " is lost, since no log has it anymore", " are lost, since no log has them anymore"))
}

// acceptsAtOnce describes the write that follows a truncation in the background. It waits at a barrier.
func (s *stepEvents) acceptsAtOnce(node, leader string) string {
	w := s.first(catalog.Append, node, catalog.Pending)
	if w == nil || !w.born {
		return ""
	}
	w.described = true
	s.markDescribed(catalog.Entry, node, catalog.Created)
	return ", and accepts " + leader + "'s immediately: their write waits at a barrier until the truncation is done" + s.withFault(w, false)
}

// describeStandaloneTruncation describes a truncation on a disk that is in use without raft.
func (s *stepEvents) describeStandaloneTruncation(c *machineChange) {
	what := spanWords(c.m)
	b := s.barrier(c.m)
	if b != nil {
		b.described = true
	}
	switch {
	case c.done:
		s.say(rankTruncation, c.node, " has truncated ", what, " from its log", s.releasedBarrier(c.m))
	case c.failed && c.m.DoneAnyway():
		s.say(rankTruncation, c.node, " has truncated ", what, " from its log", butError, failureReason(c), s.releasedBarrier(c.m))
	case c.failed:
		s.say(rankTruncation, c.node, " does not truncate ", what, " from its log", failureReason(c), s.releasedBarrier(c.m))
	case c.born && c.entered(catalog.Deleting):
		s.say(rankTruncation, c.node, " begins to truncate ", what, " from its log; new writes wait at a barrier", s.withFault(c, false))
	case c.born && b != nil && b.entered(catalog.Draining):
		s.say(rankTruncation, c.node, " truncates ", what, " after earlier disk operations, and later writes wait at its barrier", s.withFault(c, false))
	case c.born:
		s.say(rankTruncation, c.node, " will truncate ", what, " from its log", s.heldOrQueued(c))
	case c.entered(catalog.Deleting):
		s.say(rankTruncation, s.diskBegins(c), "truncate ", what, "; later operations wait at its barrier")
	}
}

// isStandalone reports whether the node's disk is, or just was, in use without raft.
func (s *stepEvents) isStandalone(node string) bool {
	return s.before.Node(node).Role == catalog.Alone || s.after.Node(node).Role == catalog.Alone
}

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
