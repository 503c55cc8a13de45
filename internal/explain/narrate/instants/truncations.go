package instants

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func (s *scene) describeTruncations() {
	s.cover(catalog.Truncate, "", "", func(c *change) {
		if s.isStandalone(c.node) {
			s.describeStandaloneTruncation(c)
			return
		}
		request := facts.CauseAs(s.after, c.m, catalog.TruncatesBy)
		leader := "its leader"
		if request.Known() {
			leader, _ = narrate.Ends(request)
		}
		what := narrate.SpanWords(c.m)
		switch {
		case c.entered(catalog.Done):
			s.say(rankTruncation, narrate.Truncated(c.m), ", to make room for ", leader, "'s", describeLoss(s.after, c.m), s.releasedBarrier(c.m))
			s.mark(catalog.Entry, c.node, catalog.Truncated)
		case c.entered(catalog.Failed) && s.first(catalog.AppendFollower, c.node, catalog.Rejected) != nil: // describeRejections covers it
		case c.entered(catalog.Failed):
			s.say(rankTruncation, c.node, cannot(c, "truncate", "truncated", what+" from its log"), because(c))
		case c.born:
			s.cover(catalog.AppendFollower, c.node, catalog.Truncating, func(f *change) {
				s.markRequest(f)
			})
			why := narrate.Conflict(s.before, s.after, c.m, request, leader)
			if b := s.barrier(c.m); b != nil {
				s.describeBackgroundTruncation(c, b, why, leader)
				return
			}
			begins, then := ": it begins to truncate its ", ", and only then stores "
			if !c.entered(catalog.Deleting) {
				begins, then = ": it will truncate its ", ", and only then store "
			}
			s.say(rankTruncation, c.node, why, begins, what, then, leader, "'s", s.heldOrQueued(c))
		case c.entered(catalog.Deleting):
			s.say(rankTruncation, s.diskBegins(c), "truncate ", what)
		}
	})
}

// describeLoss names the client writes that no log has after the truncation.
func describeLoss(v replay.View, truncate replay.MachineView) string {
	names, many := narrate.LostWrites(v, truncate)
	if names == "" {
		return ""
	}
	return ": " + names + human.Pick(many, " is lost, since no log has it anymore", " are lost, since no log has them anymore")
}

// describeBackgroundTruncation describes a truncation that raft does not wait for. Only the
// write of the replacing entries waits, at a barrier.
func (s *scene) describeBackgroundTruncation(c, b *change, why, leader string) {
	b.described = true
	how := ": it begins to truncate its "
	if !c.entered(catalog.Deleting) {
		how = ": it will truncate its "
	}
	text := c.node + why + how + narrate.SpanWords(c.m) + " in the background"
	if w := s.first(catalog.Append, c.node, catalog.Pending); w != nil && w.born {
		w.described = true
		s.mark(catalog.Entry, c.node, catalog.Created)
		text += ", and accepts " + leader + "'s immediately: their write waits at a barrier until the truncation is done" + s.withFault(w, false)
	}
	s.say(rankTruncation, text, s.heldOrQueued(c))
}

// describeStandaloneTruncation describes a truncation on a disk that is in use without raft.
func (s *scene) describeStandaloneTruncation(c *change) {
	what := narrate.SpanWords(c.m)
	b := s.barrier(c.m)
	if b != nil {
		b.described = true
	}
	switch {
	case c.entered(catalog.Done):
		s.mark(catalog.Entry, c.node, catalog.Truncated)
		s.say(rankTruncation, c.node, " has truncated ", what, " from its log", s.releasedBarrier(c.m))
	case c.entered(catalog.Failed) && c.m.DoneAnyway():
		s.mark(catalog.Entry, c.node, catalog.Truncated)
		s.say(rankTruncation, c.node, " has truncated ", what, " from its log", narrate.ButError, because(c), s.releasedBarrier(c.m))
	case c.entered(catalog.Failed):
		s.say(rankTruncation, c.node, " does not truncate ", what, " from its log", because(c), s.releasedBarrier(c.m))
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
func (s *scene) isStandalone(node string) bool {
	return s.before.Node(node).Role == catalog.Alone || s.after.Node(node).Role == catalog.Alone
}
