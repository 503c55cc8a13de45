package narrate

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func (s *scene) describeTruncations() {
	s.find(catalog.Truncate, "", "", func(c *change) {
		c.described = true
		if s.isStandalone(c.node) {
			s.describeStandaloneTruncation(c)
			return
		}
		request := causeIn(s.after, c.m, catalog.TruncatesBy)
		leader := "its leader"
		if request.Known() {
			leader, _ = ends(request)
		}
		what := entriesOf(c.m.Subject())
		switch {
		case c.entered(catalog.Done):
			s.say(rankTruncation, truncated(c.m), ", to make room for ", leader, "'s", describeLoss(s.after, c.m), s.releasedBarrier(c.m))
			s.mark(catalog.Entry, c.node, catalog.Truncated)
		case c.entered(catalog.Failed) && s.first(catalog.AppendFollower, c.node, catalog.Rejected) != nil: // describeRejections covers it
		case c.entered(catalog.Failed):
			s.say(rankTruncation, c.node, cannot(c, "truncate", "truncated", what+" from its log"), because(c))
		case c.born:
			s.find(catalog.AppendFollower, c.node, catalog.Truncating, func(f *change) {
				f.described = true
				s.markChange(causeIn(s.after, f.m, catalog.ArrivesAs))
			})
			if b := s.barrier(c.m); b != nil {
				s.describeBackgroundTruncation(c, b, conflict(s.before, s.after, c.m, request, leader), leader)
				return
			}
			begins, then := ": it begins to truncate its ", ", and only then stores "
			if !c.entered(catalog.Deleting) {
				begins, then = ": it will truncate its ", ", and only then store "
			}
			s.say(rankTruncation, c.node, conflict(s.before, s.after, c.m, request, leader), begins, what, then, leader, "'s", s.heldOrQueued(c))
		case c.entered(catalog.Deleting):
			s.say(rankTruncation, s.diskBegins(c), "truncate ", what)
		}
	})
}

func truncated(m replay.MachineView) string {
	return m.Node() + " has truncated " + entriesOf(m.Subject()) + " from its log"
}

// conflict says why a follower truncates its log.
func conflict(before, after replay.View, truncate, request replay.MachineView, leader string) string {
	at, _, ok := truncate.Range()
	if !ok || !request.Known() {
		return "'s log conflicts with that of " + leader
	}
	own := uint64(0)
	for _, m := range before.LogBetween(truncate.Node(), at, at) {
		own, _, _ = m.Position()
	}
	theirs := uint64(0)
	if call := causeIn(after, request, catalog.ArrivesAs); call.Known() {
		theirs = sentTerm(call, at)
	}
	if own == 0 || theirs == 0 {
		return "'s entry " + itoa(at) + " is of another term than " + leader + "'s"
	}
	return "'s entry " + itoa(at) + " is of term " + itoa(own) + ", " + leader + "'s of term " + itoa(theirs)
}

// sentTerm returns the term of an entry in a request, or 0 if the events do not say.
func sentTerm(call replay.MachineView, at uint64) uint64 {
	for _, l := range call.Causes() {
		if l.Machine == nil {
			continue
		}
		if term, index, ok := l.Machine.Position(); ok && index == at && l.Role == catalog.SentBy {
			return term
		}
	}
	return 0
}

// describeLoss names the client writes that no log has after the truncation.
func describeLoss(v replay.View, truncate replay.MachineView) string {
	names, many := lostWrites(v, truncate, called)
	if names == "" {
		return ""
	}
	return ": " + names + human.Pick(many, " is lost, since no log has it anymore", " are lost, since no log has them anymore")
}

// lostWrites lists the client writes that no log has after a truncation, and returns how many it has found. It only looks
// at the first entries, because each one costs a search through all its copies.
func lostWrites(v replay.View, truncate replay.MachineView, name func(replay.MachineView) string) (text string, n int) {
	const asked, named = 16, 3
	var names []string
	first, last, _ := truncate.Range()
	for _, l := range truncate.Effects() {
		if l.Machine == nil || l.Role != catalog.Removes {
			continue
		}
		if _, index, _ := l.Machine.Position(); index >= first+asked {
			continue
		}
		if w := v.Writer(l.Machine); w.Known() && v.Outcome(w.Machine).Fate == replay.FateTruncated {
			names, n = add(names, name(w)), n+1
		}
	}
	switch {
	case n > 1 && last >= first+asked:
		return strings.Join(names[:min(len(names), named)], ", ") + " and other writes", n
	case n > 1 && len(names) == 1:
		return itoa(uint64(n)) + " writes of " + names[0], n
	case n > len(names):
		return itoa(uint64(n)) + " writes (" + list(names) + ")", n
	}
	return list(names), n
}

// describeBackgroundTruncation describes a truncation that raft does not wait for. Only the
// write of the replacing entries waits, at a barrier.
func (s *scene) describeBackgroundTruncation(c, b *change, why, leader string) {
	b.described = true
	how := ": it begins to truncate its "
	if !c.entered(catalog.Deleting) {
		how = ": it will truncate its "
	}
	text := c.node + why + how + entriesOf(c.m.Subject()) + " in the background"
	if w := s.first(catalog.Append, c.node, catalog.Pending); w != nil && w.born {
		w.described = true
		s.mark(catalog.Entry, c.node, catalog.Created)
		text += ", and accepts " + leader + "'s immediately: their write waits at a barrier until the truncation is done" + s.withFault(w, false)
	}
	s.say(rankTruncation, text, s.heldOrQueued(c))
}

// describeStandaloneTruncation describes a truncation on a disk that is in use without raft.
func (s *scene) describeStandaloneTruncation(c *change) {
	what := entriesOf(c.m.Subject())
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
		s.say(rankTruncation, c.node, " has truncated ", what, " from its log", butError, because(c), s.releasedBarrier(c.m))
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
