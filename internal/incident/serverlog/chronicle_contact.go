package serverlog

import (
	"strings"
	"time"
)

// contact is what the lines of other servers show of a server.
type contact struct {
	called       bool      // the last leader replicates to it
	lapsed       bool      // the failures have ended without an answer, and it has logged nothing since
	failure      *failure  // nil unless requests to it fail
	worked       time.Time // when a line last showed that it takes part in the cluster
	removed      bool      // a leader has proposed to remove it from the configuration
	acceptedFrom *member   // the current leader, once it has taken that one's entries
}

// failure is a time in which requests to a server fail.
type failure struct {
	caller *member
	first  *moment

	// isError is set once a request has failed. That ends a pipeline, so a leader will log the next answer. It does not after a
	// mere delay.
	isError bool
	refused bool // a leader's last request failed at once, so the next one follows soon

	hasFailed bool // a request has, so the caller has not only waited
	campaigns bool // the server has done so meanwhile, and has not started again since
	last      citation
}

func (f *failure) isOneDelay() bool {
	return !f.isError && isDelay(&f.first.line) && f.last.at.Equal(f.first.at)
}

// briefFailure is the longest failure that a chronology leaves out. Each start and each stop has one.
const briefFailure = 2 * time.Second

// followContact reads what a line of m says about its peer, which is nil if that is of another cluster.
func (c *chronicle) followContact(m, peer *member, e *Event) {
	switch {
	case peer == nil:
	case e.is(unanswered), e.Reason == Snapshot && strings.Contains(e.Err, "dial "):
		c.fail(m, peer, e)
	case e.is(answered):
		c.answer(m, peer, e)
	case e.Kind == AddedPeer && !peer.called:
		peer.called = true
		peer.removed = false
		c.changed = true
	case e.Kind == Reconfigured:
		c.reconfigure(peer, e)
	}
}

func (c *chronicle) reconfigure(peer *member, e *Event) {
	peer.removed = e.Reason == Removed
	if peer.removed {
		peer.failure = nil
		peer.called = false
	}
	c.note(ChangeMember, peer, e)
}

func (c *chronicle) fail(m, peer *member, e *Event) {
	refused := isRefusal(e)
	if refused && !peer.leads {
		c.showOut(peer, c.steadyUntil(m, e))
	}

	if refused && c.isForming(m, peer, e) {
		e.marks |= whileForming
		return
	}

	// A server that is cut off fails to reach all others. So while there is a leader, only its failures count.
	isDeposed := !m.deposedAt.IsZero()
	if c.leader != nil && !m.leads || isDeposed || m.life.isLeaving() || peer.removed {
		return
	}

	hasWoken := m.missed && e.Silence > c.detection // so the silence was its own
	hasJoinedSince := peer.follows == m && e.Until.Before(peer.worked)
	if hasWoken || hasJoinedSince {
		return
	}

	f := peer.failure
	if f == nil {
		f = &failure{campaigns: peer.lastRole == Candidate && e.At.Sub(peer.last.at) < maxError}
		peer.failure = f
		f.first = c.note(ChangeUnreachable, peer, e)
		f.first.hidden = c.stateOf(peer) != StateUnreachable && !f.campaigns // its own log has said why
	}
	f.caller = m
	f.hasFailed = f.hasFailed || e.Kind == RequestFailed
	f.refused = refused && m.leads
	f.isError = f.isError || e.Kind == RequestFailed
	peer.called = peer.called || m.leads
	if !e.Until.Before(f.last.at) {
		f.last = citation{e.Until, e.Server, e.Line}
	}
}

// formingMax is how far apart the servers of a cluster can start without that being an event.
const formingMax = 5 * time.Second

// isForming reports whether requests only fail right after the start of m, to a peer that is starting too.
func (c *chronicle) isForming(m, peer *member, e *Event) bool {
	hasJustStarted := m.launches && m.life == lifeRunning && e.Until.Sub(m.since) <= formingMax
	if !hasJustStarted || !peer.worked.IsZero() || peer.failure != nil || peer.leads || c.tally.outages > 0 {
		return false
	}
	if !peer.HasLog() { // if it stays away, more failures follow
		return m.covers(e.Until.Add(repeatWindow))
	}
	return peer.life <= lifeRunning && e.At.Add(peer.Clock.Offset).Sub(peer.begins).Abs() <= formingMax
}

// acquit takes back that followers were unreachable, if one of them wins soon after their leader has missed them. The fault can
// just as well have been that leader's.
func (c *chronicle) acquit(winner *member, e *Event) {
	own := winner.failure
	if own == nil || own.caller != c.lastLeader || own.hasFailed || own.first.at.Before(winner.since) || e.At.Sub(own.first.at) > c.detection {
		return
	}

	for _, m := range c.members {
		f := m.failure
		if f != nil && f.caller == own.caller && !f.hasFailed && f.first.at.Sub(own.first.at).Abs() <= briefSilence {
			rewrite(c.since(f.first.at), m, StateUnreachable, StateSilent)
			rewrite(c.since(f.first.at), m, StateCutOff, StateUp)
		}
	}
}

func (c *chronicle) answer(m, peer *member, e *Event) {
	hasLeftItsLog := peer.life.isLeaving() && e.At.Sub(peer.last.at) > maxError && !peer.covers(e.At)
	if hasLeftItsLog {
		c.setLife(peer, lifeUnknown, e)
	}

	switch {
	case e.Kind == Pipelining:
		peer.outUntil = time.Time{}
		m.worked = e.At
		peer.worked = e.At
		peer.stored = max(peer.stored, firstEntries)
		peer.acceptedFrom = m
	case e.Kind == AppendRejected && peer.acceptedFrom == m && m.leads && e.Index > 0 && e.Index <= firstEntries && !peer.Shows.Info:
		c.noteWipe(peer, e) // a follower never removes the entries of its current leader
	}

	if m.leads && !peer.called {
		peer.called = true
		c.changed = true
	}
	if f := peer.failure; f != nil && f.caller != m && !m.leads {
		return
	}

	c.forgive(peer, e.At)
	if peer.failure != nil || peer.lapsed || peer.missed && m.leads {
		peer.failure = nil
		peer.lapsed = false
		peer.missed = false
		c.note(ChangeReachable, peer, e)
	}
}

// join reads a line in which the application names a new leader, which may be nil. So that leader reaches it.
func (c *chronicle) join(m, leader *member, e *Event) {
	m.work(e)
	m.follows = leader
	m.called = leader != nil && leader.leads
	c.changed = true

	c.forgive(m, e.At)
	if f := m.failure; f != nil && f.last.at.Sub(e.At) <= briefSilence {
		m.failure = nil
		c.note(ChangeOther, m, e)
	}
}

// work records that a server takes part in the cluster at one of its lines, whose time may be rounded down.
func (m *member) work(e *Event) {
	m.worked = e.At
	if isLeaderNews(e.Kind) {
		m.worked = e.At.Add(briefSilence + 1) // after the lines of the next second
	}
}

// patienceWith returns how long a failure lasts without a line. That is less if the caller's log would not show an answer.
func (c *chronicle) patienceWith(f *failure) time.Duration {
	if f.refused && !f.caller.Shows.Info {
		return c.detection
	}
	return repeatWindow
}

// forgive erases a server's failure if that was brief, or if no request has failed since it started.
func (c *chronicle) forgive(m *member, now time.Time) {
	f := m.failure
	if f == nil {
		return
	}

	from := f.first.at
	if m.life == lifeRunning {
		from = later(from, m.since)
	}
	isBrief := now.Sub(from) < briefFailure && !c.tally.overlaps(from, now)
	if isBrief || m.hasRestartedSinceFailure() {
		c.eraseFailure(m)
	}
}

func (m *member) hasRestartedSinceFailure() bool {
	return m.failure != nil && m.life == lifeRunning && !m.failure.last.at.After(m.listening())
}

// listening returns by when a running server has opened its port. Without INFO, a log only shows when its process starts.
func (m *member) listening() time.Time {
	if m.launches && !m.Shows.Info {
		return m.since.Add(briefFailure)
	}
	return m.since
}

// eraseFailure rewrites the moments as if requests to a server had not failed since it last started.
func (c *chronicle) eraseFailure(m *member) {
	first := m.failure.first
	m.failure = nil

	from := first.at
	if m.life == lifeRunning && from.Before(m.since) {
		from = m.since
	} else {
		first.hidden = true
	}
	c.rewriteFailure(c.since(from), m)
	c.changed = true
}

// rewriteFailure gives a server the state that it has without its failure.
func (c *chronicle) rewriteFailure(moments []*moment, m *member) {
	rewrite(moments, m, StateCutOff, StateUp)
	if m.missed || m.lapsed {
		rewrite(moments, m, StateUnreachable, StateSilent)
	} else if m.launches && m.life == lifeRunning { // fallSilent takes that back if it never logs again
		rewrite(moments, m, StateUnreachable, StateUp)
	} else {
		rewrite(moments, m, StateUnreachable, presumed)
	}
}

// expireCallsOf ends the failures of a server that has become a follower, and so sends no more requests.
func (c *chronicle) expireCallsOf(caller *member, now time.Time) {
	for _, m := range c.members {
		if f := m.failure; f != nil && f.caller == caller && f.last.at.Before(now) {
			c.expireFailure(m)
		}
	}
}

// expireFailure ends a failure at its last line. Raft would have tried again since.
func (c *chronicle) expireFailure(m *member) {
	f := m.failure
	hidesAnswer := !f.caller.Shows.Info
	isBack := m.launches && m.hasRestartedSinceFailure()
	if isBack || hidesAnswer && f.caller.leads && f.caller.wouldShowLeading(f.last.at.Add(c.patienceWith(f))) && f.refused {
		m.worked = later(m.worked, f.last.at.Add(1))
	}

	if isBack || !f.isError && f.last.at.Sub(f.first.at) < briefFailure && c.leader == f.caller {
		c.eraseFailure(m)
		return
	}

	m.failure = nil
	m.lapsed = f.isError && !m.last.at.After(f.last.at)
	if after := c.noteEarlier(ChangeReachable, m, f.last); after != nil {
		after[0].variant = failuresEnd
		if f.isError && m.wokeAt.After(f.last.at) { // it may have been down until its next line
			rewrite(after[:max(len(after)-len(c.since(m.wokeAt)), 0)], m, StateUnreachable, StateSilent)
		}
		c.rewriteFailure(after, m)
	}
}
