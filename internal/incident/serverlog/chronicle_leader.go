package serverlog

import (
	"slices"
	"time"
)

// leadership is what the lines show of a server as the leader.
type leadership struct {
	leads    bool      // as far as the lines so far tell
	term     uint64    // that it has won; 0 if no line tells
	ledUntil time.Time // when its last line as the leader ends
	transfer time.Time // when it last began one

	proof         citation  // the last line up to which it is known to have led
	unprovenUntil time.Time // see suspend

	missed    bool      // followers have stopped hearing from it, and it has logged nothing since
	timedOut  bool      // a follower has timed out before the next win, as it does not in a transfer
	deposedAt time.Time // when another server won, if its own log lacks the end of its leadership so far

	silence  time.Duration // in its last line about a follower that does not answer
	warnedAt time.Time     // when such a line was last a warning

	wokeAt      time.Time // of its first line after more than briefSilence
	quietFrom   time.Time // of its line before that
	beforeQuiet citation  // its proof at that time
}

// followLeader reads what a line says about who leads.
func (c *chronicle) followLeader(m *member, e *Event) {
	isSameWin := m.reign.isWonAgain(e)
	c.followReign(m, e, isSameWin)
	if e.Leader != "" {
		c.vouchForLeader(m, e)
	}

	hasLed := m.leads || m.missed || !m.deposedAt.IsZero()
	// Requests of an earlier reign can still be answered. If the current one ends, INFO will show that.
	mayBeOfEarlierReign := m.leads && m.Shows.Info && e.At.Sub(m.leftOfficeAt) <= lingerMax+requestTimeout
	switch {
	case e.Kind == PeerNewerTerm && mayBeOfEarlierReign:
	case isSameWin && (m.leads || e.Kind == BecameLeader):
		m.work(e)
	case e.is(winning):
		c.win(m, e)
	case e.Kind == PeerNewerTerm && e.Role == Leader: // it steps down at once (replication.go, handleStaleTerm)
		c.stepDown(m, e)
	case e.Role == Leader && e.is(leading|replicating):
		c.lead(m, e)
	case e.Kind == SteppedDown, e.Role != Leader && e.Role != "" && hasLed:
		c.stepDown(m, e)
	}

	if e.is(following) {
		c.follow(m, e)
	}
	if e.is(replicating) && !m.Shows.Leading { // it may have won, so a later campaign is of another candidacy
		m.candidateSince = e.At
	}

	switch {
	case e.is(newRound):
		c.campaign(m, e)
	case e.Reason == Vote:
		c.failVote(m, e)
	case e.Kind == CannotCampaign && e.Reason == NotVoter && c.leader != nil && c.missesLeader(m, e):
		c.doubt(m, e)
	case e.Kind == HandsOver:
		m.transfer = e.At
	case e.Kind == TakesOver:
		c.handOver(e)
	}
}

func (c *chronicle) win(m *member, e *Event) {
	mayBeTransfer := c.vacancy != nil && !c.vacancy.troubled && m.Shows.Info && m.campaignedAt.IsZero() // its log begins in the campaign
	if mayBeTransfer {
		c.handOver(e)
	}

	c.acquit(m, e)
	m.work(e)
	for _, other := range c.members {
		isRival := other.leads && e.Term > 0 && other.term == e.Term // of another cluster, so no new term ends it
		if other != m && (other.leads || other.missed) && !isRival {
			c.depose(other, e)
		}
	}
	c.crown(m, e)
}

// depose ends a leadership at a line of the next leader.
func (c *chronicle) depose(m *member, e *Event) {
	m.suspend(e.At)
	m.missed = m.last.at.Before(e.At)
	m.deposedAt = e.At
	if !m.wouldShowLeading(e.At) { // otherwise, its step-down may be the next line
		c.retract(m)
	}
}

// overlapMax is how long two servers are taken to lead at once without a line. A leader notices within two leases that it has
// lost its quorum (raft.go, checkLeaderLease), and the slowest usual lease is Consul's, with 2.5 s.
const overlapMax = 10 * time.Second

// lead reads a line that a server writes as the leader.
func (c *chronicle) lead(m *member, e *Event) {
	switch e.Kind {
	case Transferring:
		m.transfer = e.At
	case NoContact:
		m.silence = e.Silence
		if e.is(complaint) {
			m.warnedAt = e.Until
		}
	}

	isRecent := m.leads && e.At.Sub(m.proof.at) <= briefSilence
	if !showsOffice(e) && !isRecent && !(m.Shows.Leading && m.reign != nil && m.reign.proven) {
		return
	}

	until := c.ledUntil(m, e)
	m.ledUntil = later(m.ledUntil, until)
	isDeposed := !m.deposedAt.IsZero()
	isDoubted := c.vacancy != nil && c.vacancy.doubted == m
	isAtWork := provesReign(e) && !e.is(unanswered|complaint) || until.Sub(m.wokeAt) > briefSilence
	hasRival := c.leader != nil && (c.leader.Shows.Leading || m.failsOnWaking(e) || e.At.Sub(c.leader.proof.at) <= briefSilence)
	mayNotKnow := isDeposed && (e.At.Sub(m.deposedAt) <= maxError || m.wasQuiet(e) && !isAtWork)

	switch {
	case m.leads && (m.Shows.Leading || e.At.Sub(m.proof.at) <= c.detection):
		m.vouch(until, e)
	case m.leads: // others may have led in between
		c.crown(m, e)
	case isDoubted && !isAtWork: // it may have been paused, and be about to step down
		c.vacancy.stir(e)
	case isDoubted && m.Shows.Leading:
		c.withdrawDoubt(citationOf(e))
	case m.life.isLeaving(), !showsOffice(e):
	case !isAtWork && !isDeposed && hasRival: // it may wake from a reign before the logs begin
	case c.leader == nil && !isDeposed:
		c.crown(m, e)
	case mayNotKnow && m.Shows.Leading, isDeposed && !isAtWork:
		m.missed = false
		c.changed = true
	case isDeposed && m.Shows.Leading && e.At.Sub(m.deposedAt) <= overlapMax && !m.timedOut: // there are two leaders
		rewrite(c.since(m.deposedAt), m, StateSilent, StateLeads)
		m.leadership = leadership{leads: true, term: m.term, ledUntil: until, proof: citationOf(e)}
		c.changed = true
	default: // the lines lack an election
		if other := c.leader; other != nil && other.ledUntil.Before(e.At) {
			c.depose(other, e)
		}
		c.crown(m, e)
	}
}

// crown makes a server the leader. It must find out for itself whom it can reach.
func (c *chronicle) crown(m *member, e *Event) {
	m.suspend(e.At)
	c.retract(m)
	ended := c.endVacancy(e.At, e)

	until := c.ledUntil(m, e)
	m.leadership = leadership{leads: true, ledUntil: until, silence: m.silence, warnedAt: m.warnedAt}
	m.vouch(until, e)
	if e.is(winning) {
		m.term = e.Term
	}
	if e.Kind == Transferring {
		m.transfer = e.At
	}
	m.outUntil = time.Time{}
	m.removed = false
	c.leader = m
	c.lastLeader = m

	for _, other := range c.members {
		c.expireOverdue(other, e.At)
		if other != m && other.missed && other.deposedAt.IsZero() { // the lines lack this win
			c.depose(other, e)
		}

		other.acceptedFrom = nil
		other.called = other.follows == m && e.At.Sub(other.last.at) <= briefSilence
		if f := other.failure; f != nil && (f.caller != m || other == m) {
			other.failure = nil
			hasFallenSilent := other.last.at.Before(f.first.at) || f.last.at.Sub(other.last.at) > c.detection
			other.lapsed = other != m && hasFallenSilent
		}
	}
	c.note(ChangeLeader, m, e).follows = ended
}

func (c *chronicle) stepDown(m *member, e *Event) {
	if e.Role == Stopped && e.Kind != SteppedDown { // followProcess has dealt with it
		return
	}

	mayHaveWoken := e.Reason == NoQuorum && e.At.Sub(m.pause.To) <= maxDelay && m.warnedAt.Before(m.pause.To)
	if mayHaveWoken {
		c.eraseFailuresAt(m, e.At)
	}

	kind := ChangeStepDown
	wasOvertaken := !m.deposedAt.IsZero()
	switch {
	case wasOvertaken && m.hasStalled(e), !wasOvertaken && m.timedOut && m.wakesWithoutQuorum(e):
		kind = ChangeStall
		e.marks |= endsStall
		if !wasOvertaken { // it runs again, and no leader is there to say so
			m.failure = nil
		}
	case m.wakesWithoutQuorum(e), c.mayHaveSlept(m, e):
		m.proof = m.beforeQuiet
	case e.At.Sub(m.unprovenUntil) <= maxError:
		c.vouchForItself(m, e)
	}

	// A later role only shows that the leadership has ended at some time.
	isLate := e.Kind != SteppedDown && !m.Shows.Leading && e.At.Sub(m.proof.at) > c.detection
	ledUntilNow := m.leads || !wasOvertaken && (m.missed || e.Kind == SteppedDown || e.Kind == PeerNewerTerm)
	m.missed = false
	m.timedOut = false
	m.deposedAt = time.Time{}
	c.changed = true
	if !ledUntilNow && !wasOvertaken {
		return
	}

	c.release(m, e)
	if ledUntilNow && c.leader == nil && !isLate {
		isTransfer := e.Reason != NoQuorum && e.At.Sub(later(m.transfer, c.handover)) < maxError
		planned := m.life.isLeaving() || isTransfer || e.Reason == Removed || e.Reason == Shutdown
		c.lastLeader = m
		c.showOut(m, e.At)
		if e.Kind == PeerNewerTerm || isTransfer { // it can follow the next leader without a line
			m.outUntil = e.At.Add(briefSilence)
		}
		c.vacate(e, planned)
		m.ledUntil = later(m.ledUntil, e.At)
	}
	c.note(kind, m, e)
}

// wakesWithoutQuorum reports whether a leader loses its quorum out of the blue. One that runs first warns of the followers that
// have not answered for a lease (raft.go, checkLeaderLease).
func (m *member) wakesWithoutQuorum(e *Event) bool {
	return e.Reason == NoQuorum && e.At.Sub(m.wokeAt) <= briefSilence && m.warnedAt.Before(m.wokeAt)
}

// mayHaveSlept reports whether a leader ends a silence by stepping down, and no other log would show that it was missed meanwhile.
func (c *chronicle) mayHaveSlept(m *member, e *Event) bool {
	from := m.beforeQuiet.at
	isExplained := e.Kind == SteppedDown || m.life.isLeaving() || e.At.Sub(later(m.transfer, c.handover)) < maxError
	if isExplained || !m.leads || e.At.Sub(m.wokeAt) > briefSilence || e.At.Sub(from) <= briefSilence {
		return false
	}

	if c.entriesSpan(from, e.At) {
		return false
	}

	// A majority must time out to replace it.
	unwatched := max(len(c.members), votersMin) - 1
	for _, other := range c.members {
		listens := (other.Shows.Warnings || other.Shows.Leading) && other.failure == nil && !other.removed
		if other != m && listens && other.covers(from) && other.covers(e.At) && !other.listensSince.After(from) {
			unwatched--
		}
	}
	return 2*unwatched > len(c.members)
}

// release ends a server's leadership. In a split cluster, another one can remain.
func (c *chronicle) release(m *member, e *Event) {
	m.suspend(e.At)
	c.retract(m)
	if v := c.vacancy; v != nil && v.doubted == m {
		v.doubted = nil
	}

	c.leader = nil
	c.changed = true
	for _, other := range c.members {
		if other.leads {
			c.leader = other
			c.lastLeader = other
		}
	}
}

// wasQuiet reports whether a deposed leader logged nothing from the other server's win until just before a line.
func (m *member) wasQuiet(e *Event) bool {
	return m.pause.From.Before(m.deposedAt) && e.At.Sub(m.pause.To) <= maxDelay
}

// hasStalled reports whether a deposed leader cannot have run before it stepped down. One that runs steps down within its lease,
// and first warns of the followers that have not answered for that long (raft.go, checkLeaderLease).
func (m *member) hasStalled(stepDown *Event) bool {
	if m.wakesWithoutQuorum(stepDown) {
		return true
	}

	mayBeTransfer := !m.timedOut && m.Shows.Warnings
	lacksStepDown := stepDown.Role == Candidate
	hasJustWoken := m.quietFrom.Before(m.deposedAt) && stepDown.At.Sub(m.wokeAt) <= briefSilence // it first answers what has queued up
	if mayBeTransfer || lacksStepDown || !m.Shows.Leading || !m.wasQuiet(stepDown) && !hasJustWoken {
		return false
	}

	late := stepDown.At.Sub(m.deposedAt)
	if m.lastKind == NoContact { // if it has missed its followers for a shorter time, its clock is ahead
		return m.silence > late && late > maxError
	}
	return stepDown.Reason == NoQuorum || late > maxError
}

// endReign ends the leadership of a server whose raft stops, if it has one.
func (c *chronicle) endReign(m *member, e *Event, planned bool) {
	led := m.leads
	m.deposedAt = time.Time{}
	c.release(m, e)
	if led && c.leader == nil {
		c.vacate(e, planned || m.life.isLeaving())
	}
}

// campaign reads a timeout or a candidacy.
func (c *chronicle) campaign(m *member, e *Event) {
	if e.Kind == HeartbeatTimeout || m.lastRole != Candidate {
		m.candidateSince = e.At
	}
	m.campaignedAt = e.At
	m.hasNoVote = false
	m.follows = nil
	c.showOut(m, e.At)
	if f := m.failure; f != nil && !f.campaigns {
		f.campaigns = true
		f.isError = true // it was no mere delay
		c.note(ChangeTimeout, m, e)
	}

	timedOut := m.lastKind == HeartbeatTimeout || m.lastKind == ElectionTimeout || e.At.Sub(m.timedOutAt) <= maxDelay
	switch {
	case e.Kind != BecameCandidate:
		m.timedOutAt = e.At
		c.contest(e.At)
	case !timedOut && m.lastKind != BecameCandidate && m.lastKind != Lost && m.life == lifeRunning:
		c.handOver(e)
	}

	switch v := c.vacancy; {
	case v != nil:
		v.repeats = v.repeats || e.Kind == ElectionTimeout
		v.troubled = v.troubled || e.is(complaint)
		if last := v.doubted; last != nil && v.namedBy == m && e.Term == last.term+1 { // so it was the same leadership
			last.vouch(v.From, e)
		}
	case c.leader == nil:
		mayFollowStart := e.Leader == ""
		c.vacate(e, mayFollowStart)
		c.note(ChangeTimeout, m, e)
	case e.Kind == HeartbeatTimeout && c.missesLeader(m, e), e.is(complaint) && c.hasLostTrack(m, e):
		c.doubt(m, e)
	}
}

// measureRound reads an election timeout. Two of them can differ by a factor of two.
func (c *chronicle) measureRound(m *member, e *Event) {
	if since := e.At.Sub(m.campaignedAt); since > maxDelay && m.lastRole == Candidate && e.Kind != HeartbeatTimeout {
		m.round = since
		if e.Kind == ElectionTimeout && since > c.detection && since <= maxSplitVote {
			c.round = max(c.round, min(2*since, maxSplitVote))
		}
	}
}

// handOver reads the line with which a server campaigns because the leader has asked it to.
func (c *chronicle) handOver(e *Event) {
	c.handover = e.At
	if v := c.vacancy; v != nil && e.At.Sub(v.From) <= maxDelay { // the lines of two servers can change places
		v.planned = true
	}
}

// failVote reads a failed request for a vote. Without warnings, a log has no other sign of a campaign.
func (c *chronicle) failVote(m *member, e *Event) {
	campaignsAgain := e.Until.Sub(m.proof.at) > c.detection && e.Count > 2 || isRefusal(e) && e.At.Sub(m.proof.at) > briefSilence
	if m.leads && !m.Shows.Leading && campaignsAgain {
		c.release(m, e)
	}
	if m.leads {
		return
	}
	if !m.Shows.Warnings {
		c.showOut(m, c.steadyUntil(m, e))
	}

	switch leader := c.leader; {
	case leader == nil && c.vacancy == nil && !m.Shows.Warnings:
		c.vacate(e, c.lastLeader == nil)
		c.note(ChangeTimeout, m, e)
	case leader != nil && e.Peer == leader.Name && isRefusal(e) && e.At.Sub(leader.ledUntil) > briefSilence:
		if m.failure == nil || !leader.covers(e.At.Add(-c.detection)) {
			c.doubt(m, e)
		}
	}
}

// missesLeader reports whether a timeout speaks against the leader. One that still logs, or fails to reach this follower, has only
// lost this one.
func (c *chronicle) missesLeader(m *member, e *Event) bool {
	isOfLeader := e.Leader == c.leader.Name || e.Leader == "" && m.called
	return isOfLeader && !c.leader.ledUntil.After(e.At) && m.failure == nil && !m.removed
}

// hasLostTrack reports whether the leader can have gone unnoticed by the time of a follower's timeout.
func (c *chronicle) hasLostTrack(m *member, e *Event) bool {
	leader := c.leader
	isOutsider := m.removed || leader.term > 0 && !m.called // a winner logs whom it replicates to
	isExplained := isOutsider || m.failure != nil && leader.Shows.Leading
	return !isExplained && !leader.wouldShowLeading(e.At) && e.At.Sub(leader.proof.at) > c.detection
}

// doubt begins a vacancy at a follower's line. The leader may yet turn out to run.
func (c *chronicle) doubt(m *member, e *Event) {
	leader := c.leader
	c.vacate(e, leader.life.isLeaving())
	c.vacancy.doubted = leader
	if e.Leader == leader.Name {
		c.vacancy.namedBy = m
	}

	leader.suspend(e.At)
	leader.missed = true
	leader.timedOut = true
	c.note(ChangeTimeout, m, e)
}

// follow reads a line that only a server with a leader writes. Right after the leader has failed, it still believes in it.
func (c *chronicle) follow(m *member, e *Event) {
	if m.removed && e.Kind == LogMismatch && m.lastKind == CannotCampaign { // a leader has begun to replicate to it again
		m.removed = false
		c.changed = true
	}

	named := c.byName[e.Leader]
	if e.Kind == NowFollows {
		c.join(m, named, e)
	}

	v := c.vacancy
	if v == nil {
		m.outUntil = time.Time{}
		return
	}

	switch {
	case named == nil && (c.wouldShowAnyLeader(e.At) || e.At.Sub(v.From) <= maxDelay):
	case named != nil && c.stillBelievesIn(named, e):
	case named != nil && v.mayStillLead(named, e):
		v.stir(e)
	case named != nil && v.noLongerLeads(named, e):
	default:
		m.outUntil = time.Time{}
		c.endVacancy(e.At, e)
		c.expireCallsOf(m, e.At)
		if named != nil && named != v.last {
			c.forgetCampaigns(e.At.Add(-defaultTimeout))
		}
	}
}

// forgetCampaigns takes back that servers are out, if they have logged nothing since a time. They may follow a new leader.
func (c *chronicle) forgetCampaigns(since time.Time) {
	for _, m := range c.members {
		if m.last.at.Before(since) && m.lastAbsent.at.Before(since) {
			m.outUntil = time.Time{}
		}
	}
}

// stillBelievesIn reports whether a follower only names the last leader because it has not yet missed it.
func (c *chronicle) stillBelievesIn(named *member, e *Event) bool {
	isBelief := e.Kind == RefusedVote || e.Kind == HeartbeatTimeout
	gone := later(c.vacancy.From, named.ledUntil)
	return named == c.vacancy.last && isBelief && e.At.Sub(gone) <= c.detection
}

// mayStillLead reports whether a follower names the doubted leader, whose own log would have shown a step-down.
func (v *vacancy) mayStillLead(named *member, e *Event) bool {
	wouldShowEnd := named.Shows.Leading && (!v.repeats || named.covers(e.At))
	return named == v.doubted && wouldShowEnd && e.Kind != HeartbeatTimeout
}

// noLongerLeads reports whether the lines of the server that a follower names show that it no longer leads.
func (v *vacancy) noLongerLeads(named *member, e *Event) bool {
	wouldShowWin := named != v.doubted && named.wouldShowLeading(v.From) && named.wouldShowLeading(e.At)
	heartbeatWasInFlight := named == v.last && e.At.Sub(named.ledUntil) <= briefSilence
	return wouldShowWin || heartbeatWasInFlight
}

func (c *chronicle) wouldShowAnyLeader(at time.Time) bool {
	return !slices.ContainsFunc(c.members, func(m *member) bool { return !m.wouldShowLeading(at) })
}
