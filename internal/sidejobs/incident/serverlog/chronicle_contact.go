package serverlog

import (
	"slices"
	"strings"
	"time"
)

// contactState is what the lines of other servers show of a server.
type contactState struct {
	run       *failureRun        // nil unless the last request to it has failed
	unreached *stateClaim        // that requests to it fail, by a log that would show an answer
	caller    *chronicleServer   // whose log that is
	refuses   *stateClaim        // that its address refuses connections
	owes      []*chronicleServer // the callers that still waited when its answer to another one ended their run

	worked       time.Time        // when a line last showed that it takes part in the cluster
	failedLong   bool             // a run has lasted long, and no restart explains it
	acceptedFrom *chronicleServer // the current leader, once it has taken that one's entries
	isPiped      bool             // their pipeline has not ended
}

// followContact reads what a line of m says about its peer, which is nil if that is of another cluster.
func (c *chronicle) followContact(m, peer *chronicleServer, e *Event) {
	switch {
	case peer == nil:
	case e.Kind == Reconfigured:
		c.reconfigure(m, peer, e)
	case peer == m:
	case e.hasTrait(unanswered), e.Reason == Snapshot && strings.Contains(e.Err, "dial "):
		c.fail(m, peer, e)
	case e.hasTrait(answered):
		c.answer(m, peer, e)
	case e.Kind == PipelineEnded && peer.acceptedFrom == m:
		peer.isPiped = false
	case e.Kind == AddedPeer:
		c.readmit(peer)
	}
}

// longFailure is how long trouble must last to remain a problem after its end. It only ranks what the lines say.
const longFailure = 10 * time.Second

func (c *chronicle) fail(m, peer *chronicleServer, e *Event) {
	refused := isRefusal(e)
	if refused && c.isForming(m, peer, e) {
		e.marks |= whileForming
		return
	}

	c.splitRun(m, peer, e)
	isLeftOver := m.isLeftOver(peer, e)
	continuesFailures := peer.run != nil || slices.Contains(peer.owes, m)
	if isLeftOver && !continuesFailures {
		e.marks |= leftOver
		return
	}

	isFirst := peer.run == nil
	if isFirst {
		peer.run = &failureRun{first: e.At, planned: true}
		e.marks |= beginsRun
	}
	e.marks |= inRun

	r := peer.run
	r.add(m, e)
	r.planned = r.planned && peer.wasAwayInOrder(e)

	if refused {
		c.readRefusal(m, peer, e)
	} else if e.Kind == RequestFailed && !isLeftOver {
		c.drop(&peer.refuses)
	}
	peer.reviewRun()

	// A server that is cut off fails to reach all others. So while there is a leader, only its failures say who is unreachable.
	speaksForAll := m.leads != nil || c.vacancy != nil
	isOwnClaim := peer.unreached == nil || peer.caller == m
	if speaksForAll && isOwnClaim && m.Shows.Info && !isLeftOver {
		c.claimUnreached(m, peer, e)
	}

	if isFirst {
		c.note(ChangeUnreachable, peer, e).run = r
	}
}

// claimUnreached extends the claim that requests to a peer fail, unless they may have worked since the last failure.
func (c *chronicle) claimUnreached(m, peer *chronicleServer, e *Event) {
	// Raft logs no answer to a heartbeat, and a process with a higher level logs none at all.
	isRefusedHeartbeat := e.Reason == Heartbeat && isRefusal(e)
	mayLackAnswer := isRefusedHeartbeat || m.MayHideStart(e.At)
	if mayLackAnswer && !peer.unreached.reaches(e.At.Add(-resolution)) {
		c.drop(&peer.unreached)
	}

	mayHaveRestarted := m.MayHideStart(e.At) && m.leads == nil && m.campaigns == nil
	if !mayHaveRestarted {
		peer.caller = m
		c.extend(&peer.unreached, e)
	}
}

// reviewRun compares a server's stage with the failures so far, whose repeats can reach past its current line.
func (m *chronicleServer) reviewRun() {
	r := m.run
	if m.wouldShowStart(r.atOnce.at) {
		m.idle.confirm(r.atOnce.at, r.atOnce.line)
	}
	if m.stage == lifeRunning && r.last.Sub(m.since) > briefFailure {
		r.planned = false
	}
}

// isLeftOver reports whether a request has outlived its purpose. Nobody repeats it, so no answer would follow.
func (m *chronicleServer) isLeftOver(peer *chronicleServer, e *Event) bool {
	switch {
	case m.stage.isLeaving(), peer.removed:
		return true
	case e.Kind == NoContact:
		return m.leads == nil
	case e.Reason == Vote && m.leads != nil:
		return lostInNetwork(e)
	case e.Reason == Vote:
		return m.Shows.Warnings && e.Role == Follower
	case m.Shows.Leading && e.Role != Leader && e.Role != "":
		return true
	}

	// A new silence would begin with a warning, or with the end of the pipeline.
	return peer.run == nil && peer.isPiped && e.Count == 1 && lostInNetwork(e)
}

// rowPause is how far apart two failures can be and still share a row. A new row claims nothing about the time before it.
const rowPause = 2 * repeatWindow

// splitRun ends a server's run before a failure that is not part of it.
func (c *chronicle) splitRun(m, peer *chronicleServer, e *Event) {
	r := peer.run
	if r == nil {
		return
	}

	// A leader's warning says when the last answer came. A new leader counts from its win instead.
	heardAt := e.Until.Add(-e.Silence)
	isSameReign := m.reign != nil && !m.reign.start().At.After(r.last)
	hasAnswered := e.Kind == NoContact && e.Silence > 0 && isSameReign && heardAt.Sub(r.last) > resolution

	isSameVacancy := c.vacancy != nil && c.vacancy.From.Sub(r.last) <= resolution
	switch {
	case hasAnswered:
		r.outdated = true
		c.endRun(peer)
	case !isSameVacancy && e.At.Sub(r.last) > rowPause:
		c.endRun(peer)
	}
}

// readRefusal reads that nothing listens at a peer's address, unless the caller is behind a firewall that rejects connections.
func (c *chronicle) readRefusal(m, peer *chronicleServer, e *Event) {
	isRejectedItself := m.refuses.reaches(m.roundsSince) && e.Reason == Vote
	if isRejectedItself {
		return
	}

	skipsRound := e.Reason == Vote && !peer.refuses.reaches(m.roundsSince)
	if skipsRound {
		c.drop(&peer.refuses)
	}
	c.extend(&peer.refuses, e)

	if d := peer.dying; d != nil && d.listened {
		c.boundDeath(peer, e)
	}
}

// formingMax is how far apart the servers of a cluster can start without that being an event.
const formingMax = 5 * time.Second

// isForming reports whether requests only fail right after the start of m, to a peer that is starting too.
func (c *chronicle) isForming(m, peer *chronicleServer, e *Event) bool {
	hasJustStarted := m.launches && m.stage == lifeRunning && e.Until.Sub(m.since) <= formingMax
	if !hasJustStarted || !peer.worked.IsZero() || peer.run != nil || peer == c.leader || c.tally.outages > 0 {
		return false
	}
	if !peer.HasLog() { // if it stays away, more failures follow
		return m.covers(e.Until.Add(repeatWindow))
	}
	return peer.stage <= lifeRunning && e.At.Add(peer.Clock.Offset).Sub(peer.begins).Abs() <= formingMax
}

func (c *chronicle) answer(m, peer *chronicleServer, e *Event) {
	mayHaveRestarted := !peer.covers(e.At.Add(-maxError)) || !peer.wouldShowStart(e.At)
	if peer.idle != nil && mayHaveRestarted && e.At.Sub(peer.since) > maxError {
		c.setLife(peer, lifeUnknown, e)
	}

	switch {
	case e.Kind == Pipelining:
		m.worked = e.At
		peer.worked = e.At
		peer.stored = max(peer.stored, firstEntries)
		peer.acceptedFrom = m
		peer.isPiped = true
		c.missed = nil
		c.rejoin(peer)
	case e.Kind == AppendRejected && peer.acceptedFrom == m && c.leader == m && e.Index > 0 && e.Index <= firstEntries && !peer.Shows.Info:
		c.noteWipe(peer, e) // a follower never removes the entries of its current leader
	}

	c.forgetFailures(peer)
	peer.owes = withoutMember(peer.owes, m)
	r := peer.run
	if r == nil {
		return
	}

	// Another link can work while this one fails.
	if c.leader == m || slices.Contains(r.callers, m.Name) {
		r.answered = true
		c.endRun(peer)
		peer.owes = withoutMember(slices.Clone(r.waiting), m)
		c.note(ChangeReachable, peer, e).run = r
	}
}

// rejoin records that a server follows a leader. It sends no more requests, so no answer to its failed ones will be logged.
func (c *chronicle) rejoin(m *chronicleServer) {
	c.forgetFailures(m)
	for _, peer := range c.members {
		peer.owes = withoutMember(peer.owes, m)
		r := peer.run
		if r == nil {
			continue
		}

		r.waiting = withoutMember(r.waiting, m)
		if len(r.waiting) == 0 {
			r.outdated = true
			c.endRun(peer)
		}
	}
}

func withoutMember(all []*chronicleServer, m *chronicleServer) []*chronicleServer {
	return slices.DeleteFunc(all, func(other *chronicleServer) bool { return other == m })
}

func (c *chronicle) endRun(m *chronicleServer) {
	if r := m.run; r != nil && !r.restarts && !r.planned && r.length() >= longFailure {
		m.failedLong = true
	}
	m.run = nil
	m.owes = nil
	c.forgetFailures(m)
}

// endCalls ends the claims that rest on a server's requests, because it no longer sends them.
func (c *chronicle) endCalls(caller *chronicleServer) {
	for _, peer := range c.members {
		if peer.caller == caller {
			c.drop(&peer.unreached)
		}
	}
}

// forgetFailures ends the claims that failed requests have made about a server. Their run continues.
func (c *chronicle) forgetFailures(m *chronicleServer) {
	c.drop(&m.unreached)
	c.drop(&m.refuses)
}

// work records that a server takes part in the cluster at one of its lines, whose time may be rounded down.
func (m *chronicleServer) work(e *Event) {
	m.worked = e.At
	if isLeaderNews(e.Kind) {
		m.worked = e.At.Add(resolution + 1) // after the lines of the next second
	}
}
