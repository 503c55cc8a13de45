package narrate

import (
	"cmp"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// After it has restored a snapshot, raft empties a monotonic store instead of compacting it (snapshot.go, removeOldLogs).

// harmOfKeeping says what follows from a failed compaction.
func (s *stepEvents) harmOfKeeping(compact *machineChange) string {
	if !compact.m.DoneAnyway() && (s.logged(compact.node, "failed to reset logs") || s.logged(compact.node, "failed to remove old logs")) {
		return "; its monotonic store will refuse entries that do not follow them directly"
	}
	return "; it keeps its snapshot"
}

// describeRejections describes rejected AppendEntries, and what their sender does next.
func (s *stepEvents) describeRejections() {
	s.describeEach(catalog.AppendFollower, "", catalog.Rejected, func(c *machineChange) {
		call := s.markRequest(c)
		s.markDescribed(catalog.Append, c.node, catalog.Failed)
		s.say(rankRejection, c.to, " rejects ", messageOrCopy(c.m), ": ", s.refusal(c, call), s.answerLost(c, call))
	})
	s.describeEach(catalog.AppendRPC, "", catalog.Rejected, s.describeRejectionReceived)
	s.describeEach(catalog.Heartbeat, "", catalog.Rejected, s.describeRejectionReceived)
}

// refusal explains a rejection and says what the sender will do.
func (s *stepEvents) refusal(c *machineChange, call replay.MachineView) string {
	from, to := c.from, c.to
	switch why, r := whyRejected(s.after, c.m, inPresent), facts.RejectionOf(c.m); r.Cause {
	case catalog.RejectOlderTerm:
		return why + steppingDown(s.after, c, call)
	case catalog.RejectCompacted: // the leader has no older entry to try
		return why + ". This ends when " + from + "'s own log lacks that entry too, since it sends a snapshot then"
	case catalog.RejectPrevCompacted, catalog.RejectPrevDiffers, catalog.RejectLogEnds, catalog.RejectLogBegins:
		compacted := r.Cause == catalog.RejectPrevCompacted
		if !compacted && !isReplaced(s.after, to, r) {
			return why + retriesFrom(s.after, c, call)
		}
		if log := s.after.LogSpan(from); compacted && cmp.Or(log.Untracked.First, log.First) > c.num(catalog.AttrPrevIndex) {
			return why + "; " + from + "'s log lacks it too, so " + from + " will send its snapshot"
		}
		return why + retriesFrom(s.after, c, call) + ". A snapshot up to entry " + itoa(s.after.Node(to).Last) + " or later ends this"
	case catalog.RejectStoreFailed:
		return s.whyNotStored(c, why) + willRetry(c, call)
	default:
		return cmp.Or(why, "the events do not say why")
	}
}

// steppingDown says what a leader of an older term does after the rejection.
func steppingDown(v replay.View, c *machineChange, call replay.MachineView) string {
	from := c.from
	leader := v.Node(from)
	switch {
	case !isSenderWaiting(c, call):
		return ""
	case leader.Role != catalog.Leader || leader.Term != c.num(catalog.AttrTerm):
		return "; " + from + " no longer leads that term"
	case c.m.Label() == catalog.LabelHeartbeat:
		return "; raft does not look at the term in a heartbeat's response, so " + from + " keeps leading"
	}
	return "; when " + from + " hears that, it will step down"
}

// endsOrDiffers says what the leader learns from a rejection. It only gets the follower's last index.
func endsOrDiffers(last uint64) string {
	if last == 0 {
		return "is empty"
	}
	return endsWith(last, inPresent) + " or differs before"
}

func isSenderWaiting(c *machineChange, call replay.MachineView) bool {
	return !isCopy(c.m) && (!call.Known() || call.Open() && !call.Abandoned() && !call.Outlives())
}

// whyNotStored adds which operation failed, and what is on the disk anyway.
func (s *stepEvents) whyNotStored(c *machineChange, why string) string {
	if t := s.failed(catalog.Truncate, c.node); t != nil {
		if t.m.DoneAnyway() {
			return "it has truncated its " + spanWords(t.m) + butError + inBrackets(failureReason(t))
		}
		return "its disk failed to truncate its " + spanWords(t.m) + inBrackets(failureReason(t)) + ", which must go before it can store " + c.from + "'s"
	}
	if a := s.failed(catalog.Append, c.node); a != nil {
		why += storedAnywayWords(s.after, a.m)
	}
	return why
}

// failed returns the first operation of a kind that failed on the node, or nil.
func (s *stepEvents) failed(kind *sm.Kind, node string) *machineChange {
	for _, c := range s.changes {
		if c.kind == kind && c.node == node && c.failed {
			return c
		}
	}
	return nil
}

func willRetry(c *machineChange, call replay.MachineView) string {
	switch {
	case !call.Known() || !isSenderWaiting(c, call):
		return ""
	case call.Number(catalog.AttrPipelined) != 0:
		return "; " + c.from + "'s pipeline to it will end, and " + c.from + " will send that again"
	}
	return "; " + c.from + " will try again"
}

// retriesFrom says from which entry the leader retries. A rejection on a pipeline ends the
// pipeline instead.
func retriesFrom(v replay.View, c *machineChange, call replay.MachineView) string {
	if !call.Known() || !isSenderWaiting(c, call) {
		return ""
	}
	if call.Number(catalog.AttrPipelined) != 0 {
		return "; " + c.from + "'s pipeline to it will end"
	}
	last := v.Node(c.to).Last
	return "; " + c.from + " will try from " + nextIndex(c, last)
}

// nextIndex is the entry from which the leader retries: the previous entry, or the one after the
// follower's last (replicateTo in hashicorp/raft).
func nextIndex(c *machineChange, last uint64) string {
	return itoa(max(min(c.num(catalog.AttrPrevIndex), last+1), 1))
}

// nextTry is nextIndex once the leader has the answer. The events have the index of a changed raft.
func (s *stepEvents) nextTry(c *machineChange, last uint64) string {
	for _, m := range s.after.Unfinished(catalog.Replication) {
		if m.Subject() == c.m.Subject() && m.Number(catalog.AttrIndex) > 0 {
			return itoa(m.Number(catalog.AttrIndex))
		}
	}
	return nextIndex(c, last)
}

// leadsIn reports whether a node leads in a term. If the events do not say, it returns true.
// Raft ignores answers to requests of a leadership that is over.
func leadsIn(v replay.View, node string, term uint64) bool {
	n := v.Node(node)
	return n.Role == "" || n.Role == catalog.Leader && (n.Term == 0 || n.Term == term)
}

// describeRejectionReceived describes what the sender does when it learns of a rejection.
func (s *stepEvents) describeRejectionReceived(c *machineChange) {
	from, to := c.from, c.to
	refusal := catalog.ParseRefusal(c.text(catalog.AttrReason))
	term, isNewer := itoa(refusal.Term), refusal.Cause == catalog.RefuseNewerTerm
	learns := from + " learns that " + to + " rejected " + ownMessage(c.m)
	switch {
	case isNewer && c.kind == catalog.Heartbeat:
		s.say(rankRejection, from, " learns that ", to, " rejected its heartbeat, but raft does not look at the newer term ", term,
			" in such a response (only a read that verifies the leader would fail over it)")
	case isNewer && !s.leads(from):
		s.say(rankRejection, to, "'s refusal shows ", from, " that there is term ", term, ", newer than the ", c.digits(catalog.AttrTerm), " it led")
	case isNewer:
		s.say(rankRejection, to, "'s refusal shows ", from, " that there is term ", term, ", newer than its own term ", c.digits(catalog.AttrTerm), ": it will step down")
	case !leadsIn(s.after, from, c.num(catalog.AttrTerm)):
		s.say(rankRejection, learns,
			", but it no longer leads, so it ignores that")
	case refusal.Cause == catalog.RefuseLog && c.num(catalog.AttrPipelined) == 0:
		last := refusal.Last
		if r := facts.EffectAs(s.after, c.m, catalog.ArrivesAs); r.Known() && facts.RejectionOf(r).Cause == catalog.RejectStoreFailed {
			s.say(rankRejection, learns, ", but not that the ", storeFailure(facts.RejectionOf(r)), ": raft's response holds only ", to,
				"'s last index, ", itoa(last), ", so ", from, " will try from ", s.nextTry(c, last))
			return
		}
		s.say(rankRejection, learns, ", as ", to,
			"'s log ", endsOrDiffers(last), ": it will try from ", s.nextTry(c, last))
	default:
		s.say(rankRejection, learns,
			onPipeline(c, false, ": its pipeline ends, and it continues with one request at a time"))
	}
}
