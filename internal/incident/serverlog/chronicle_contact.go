package serverlog

import (
	"cmp"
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
	calledAt     time.Time // when a leader began to; zero once it has answered
	pipedAt      time.Time // when a pipeline to it began; zero once that has ended
	lastFailed   citation  // of any request to it
	lastAbsent   citation  // of one that has not just timed out, as it can for a server that runs
	lastAnswer   citation
	acceptedFrom *member // the current leader, once it has taken that one's entries
}

// failure is a time in which requests to a server fail.
type failure struct {
	caller *member
	first  *moment

	// isError is set once a request has failed. That ends a pipeline, so a leader will log the next answer. It does not after a
	// mere delay.
	isError bool
	refused bool // a leader's last request failed at once, so the next one follows soon

	timesOut  bool // heartbeats do, at its pace
	hasFailed bool // a request has, so the caller has not only waited
	warned    bool // the caller has logged a silence, so it would log the next one too
	campaigns bool // the server has done so meanwhile, and has not started again since
	last      citation
	pace      time.Duration // between its last lines
}

func (f *failure) isOneDelay() bool {
	return !f.isError && isDelay(&f.first.line) && f.last.at.Equal(f.first.at)
}

// wouldShowEnd reports whether m would have logged it if a failure had ended before its next line about that.
func (f *failure) wouldShowEnd(m *member, next *Event) bool {
	// Raft logs an answer to AppendEntries, but none to a heartbeat.
	heartbeatsMayHavePassed := next.Kind == NoContact || f.timesOut && next.Reason == Heartbeat
	return f.caller == m && f.isWatched() && !heartbeatsMayHavePassed
}

// isWatched reports whether the caller goes on calling, and its log would show if it ceased to.
func (f *failure) isWatched() bool { return f.caller.leads && f.caller.Shows.Leading }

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
	case e.Kind == PipelineEnded && peer.acceptedFrom == m:
		peer.pipedAt = time.Time{}
	case e.Kind == AddedPeer && !peer.called:
		peer.calledAt = e.At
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
	failsAtOnce := e.Kind != NoContact && !lostInNetwork(e)
	wasFoundAbsent := peer.lastAbsent.server == m.Name && peer.lastAbsent.at.After(peer.last.at)
	hadNewConnection := m.leads && wasFoundAbsent && failsAtOnce && !isRefusal(e)
	if hadNewConnection && peer.life == lifeStopped && e.At.Sub(peer.lastAbsent.at) > c.detection { // so it has run again
		c.doubtStop(peer, e.At)
		c.setLife(peer, lifeUnknown, e)
	}

	if e.Until.After(peer.lastFailed.at) {
		peer.lastFailed = citation{e.Until, e.Server, e.Line}
	}
	if failsAtOnce && e.Until.After(peer.lastAbsent.at) {
		peer.lastAbsent = citation{e.Until, e.Server, e.Line}
	}

	if e.Reason != Heartbeat && e.Kind == RequestFailed && strings.Contains(e.Line.Text, "{") {
		peer.hasNoVote = strings.Contains(e.Line.Text, "{Nonvoter ")
	}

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

	mayHavePaused := isLateWarning(e) && peer.failure == nil
	if mayHavePaused || m.failsOnWaking(e) {
		c.eraseFailuresAt(m, e.At)
		return
	}

	if f := peer.failure; f != nil && !f.wouldShowEnd(m, e) {
		c.expireOverdue(peer, e.At)
	}

	// The end of a leadership or of a pause fails the requests in flight.
	mayHaveEnded := !m.leads || !m.Shows.Warnings
	isLone := e.Count == 1 || e.Count == 2 && e.Until.Sub(e.At) > c.detection
	isLeftOver := mayHaveEnded && e.is(replicating) && isLone && !refused && peer.failure == nil
	hasWoken := m.missed && e.Silence > c.detection // so the silence was its own
	hasJoinedSince := peer.follows == m && e.Until.Before(peer.worked)
	if hasWoken || isLeftOver || hasJoinedSince || m.mayBeOutdated(peer, e) {
		return
	}

	c.doubtCall(peer, e.At)

	f := peer.failure
	if f == nil {
		f = &failure{campaigns: peer.lastRole == Candidate && e.At.Sub(peer.last.at) < maxError}
		peer.failure = f
		f.first = c.note(ChangeUnreachable, peer, e)
		f.first.hidden = c.stateOf(peer) != StateUnreachable && !f.campaigns // its own log has said why
	}
	f.caller = m
	f.hasFailed = f.hasFailed || e.Kind == RequestFailed || peer.lastAbsent.server == m.Name && !peer.lastAbsent.at.Before(e.At)
	f.warned = f.warned || e.Kind == NoContact
	f.refused = refused && m.leads
	f.isError = f.isError || f.hasFailed
	peer.called = peer.called || m.leads
	c.extendFailure(f, e)
}

// mayBeOutdated reports whether a leader can have sent a failed request before its win, or before the last answer of its peer.
func (m *member) mayBeOutdated(peer *member, e *Event) bool {
	switch {
	case !m.leads || e.Kind != RequestFailed || isRefusal(e):
		return false
	case e.Reason == Vote:
		return peer.failure == nil
	}

	hasPipeline := peer.acceptedFrom == m && e.At.Sub(peer.pipedAt) <= requestTimeout
	hasAnswered := peer.lastAnswer.server == m.Name && e.At.Sub(peer.lastAnswer.at) <= requestTimeout
	hidesPipeline := m.Shows.Warnings && !m.Shows.Info && peer.failure == nil // it would have warned of a new silence
	return e.Count == 1 && lostInNetwork(e) && (hasPipeline || hasAnswered && hidesPipeline)
}

// extendFailure makes a failure last until the repeats of a line end.
func (c *chronicle) extendFailure(f *failure, e *Event) {
	until := e.Until
	hasLongTimeout := f.warned && e.At.Sub(f.first.at) > c.detection // which explains slow heartbeats
	wouldWarn := f.caller.Shows.Warnings && (hasLongTimeout || e.Reason != Heartbeat)
	pace := until.Sub(e.At) / time.Duration(max(e.Count-1, 1))

	// An answer or an election fits between slow repeats, and such a log would show neither.
	isSlow := pace > c.detection || e.Reason == Append
	mayBeSeveral := isSlow && !wouldWarn && !f.caller.Shows.Leading

	switch {
	case mayBeSeveral:
		until = e.At
	case e.Reason == Heartbeat && e.Count > 1:
		f.pace = pace
		f.timesOut = lostInNetwork(e)
	case !f.caller.leads:
		f.pace = 0
	case e.Kind == RequestFailed && !f.last.at.IsZero():
		f.pace = max(f.pace, e.At.Sub(f.last.at))
	}

	if !until.Before(f.last.at) {
		f.last = citation{until, e.Server, e.Line}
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
	if own == nil || own.caller != c.lastLeader || own.first.at.Before(winner.since) || e.At.Sub(own.first.at) > c.detection {
		return
	}

	for _, m := range c.members {
		f := m.failure
		if f == nil || f.caller != own.caller || f.first.at.Sub(own.first.at).Abs() > briefSilence {
			continue
		}

		rewrite(c.since(f.first.at), m, StateCutOff, StateUp)
		if !own.hasFailed && !f.hasFailed { // a failed request remains a fact
			rewrite(c.since(f.first.at), m, StateUnreachable, StateSilent)
		}
	}
}

// leaseSlack is how late a leader that runs can check its lease (raft.go, minCheckInterval).
const leaseSlack = 20 * time.Millisecond

// failsOnWaking reports whether a failure can be due to a pause of the leader that logs it. One that runs warns of a silence
// after one lease, before it is missed, and before it logs that silence as DEBUG.
func (m *member) failsOnWaking(e *Event) bool {
	if e.Until.Sub(cmp.Or(m.wokeAt, m.pause.To)) > maxDelay || e.Reason == Vote || isRefusal(e) {
		return false
	}

	return m.missed || isLateWarning(e) || e.Kind == NoContact && !e.is(complaint)
}

// eraseFailuresAt takes back the failures that a leader has begun to log in the instant in which it wakes.
func (c *chronicle) eraseFailuresAt(leader *member, woke time.Time) {
	for _, m := range c.members {
		if f := m.failure; f != nil && f.caller == leader && !f.refused && woke.Sub(f.first.at) <= maxDelay {
			c.eraseFailure(m)
		}
	}
}

// isLateWarning reports whether a leader that runs would have warned of a silence before.
func isLateWarning(e *Event) bool {
	return e.Kind == NoContact && e.Count == 1 && e.Silence > 2*defaultLease+leaseSlack && e.Silence <= 3*defaultLease
}

// doubtCall takes back that a server was up while a leader waited for its first answer.
func (c *chronicle) doubtCall(m *member, now time.Time) {
	if m.column >= 0 && now.Sub(m.calledAt) <= requestTimeout {
		for _, then := range c.since(m.calledAt.Add(-maxDelay)) {
			then.called[m.column] = false
		}
	}
	m.calledAt = time.Time{}
}

// expireOverdue ends a server's failure at its last line, if the next one should have come by now.
func (c *chronicle) expireOverdue(m *member, now time.Time) {
	if m.failure != nil && c.isOverdue(m.failure, now) {
		c.expireFailure(m)
	}
}

func (c *chronicle) isOverdue(f *failure, now time.Time) bool {
	patience := max(c.detection, 2*f.caller.product.election, 2*f.pace)
	if !f.hasFailed && f.caller.leads && f.last.at.After(f.first.at) { // the warnings end long before its requests time out
		patience = max(patience, requestTimeout)
	}
	return now.Sub(f.last.at) > patience
}

func (c *chronicle) answer(m, peer *member, e *Event) {
	peer.calledAt = time.Time{}
	peer.lastAnswer = citationOf(e)
	wasGone := e.At.Sub(peer.last.at) > maxError || peer.lastFailed.at.After(peer.last.at)
	hasLeftItsLog := peer.life.isLeaving() && wasGone && !peer.covers(e.At)
	hasRestartedUnseen := peer.life == lifeStopped && !peer.wouldShowStart(e.At) && e.At.Sub(peer.since) > maxDelay
	if hasLeftItsLog || hasRestartedUnseen {
		c.doubtStop(peer, e.At)
		c.setLife(peer, lifeUnknown, e)
	}

	switch {
	case e.Kind == Pipelining:
		peer.outUntil = time.Time{}
		m.worked = e.At
		peer.worked = e.At
		peer.stored = max(peer.stored, firstEntries)
		peer.acceptedFrom = m
		peer.pipedAt = e.At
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
	c.expireOverdue(peer, e.At)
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

// listening returns by when a running server can have answered. A process opens its port some time after its first line.
func (m *member) listening() time.Time {
	if m.launches {
		return m.since.Add(briefFailure)
	}
	return m.since
}

// eraseFailure rewrites the moments as if requests to a server had not failed since it last started.
func (c *chronicle) eraseFailure(m *member) {
	first, last := m.failure.first, m.failure.last
	endedEarlier := c.isOverdue(m.failure, m.since)
	isKnownToRun := m.life == lifeRunning && m.wouldShowStart(first.at)
	mayHaveBeenDown := m.failure.hasFailed && !isKnownToRun
	m.failure = nil

	from := first.at
	if m.life == lifeRunning && from.Before(m.since) {
		from = m.since
	} else {
		first.hidden = true
	}
	if first.hidden && mayHaveBeenDown {
		rewrite(c.since(from), m, StateUnreachable, StateSilent)
	}
	c.rewriteFailure(c.since(from), m)
	if endedEarlier && !first.hidden {
		if after := c.noteEarlier(ChangeReachable, m, last); after != nil {
			after[0].variant = failuresEnd
			rewrite(after, m, StateUnreachable, StateSilent)
		}
	}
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
		if f.isError && m.pause.To.After(f.last.at) { // it may have been down until its next line
			rewrite(after[:max(len(after)-len(c.since(m.pause.To)), 0)], m, StateUnreachable, StateSilent)
		}
		if m.lapsed && f.last.at.Sub(m.last.at) > m.round { // its campaigns have ended too
			rewrite(after, m, StateCutOff, StateSilent)
		}
		c.rewriteFailure(after, m)
	}
}
