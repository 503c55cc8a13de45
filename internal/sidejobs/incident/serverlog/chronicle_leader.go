package serverlog

import "time"

// leaderState is what the lines show of a server as the leader.
type leaderState struct {
	reign *leaderReign // nil unless it has the role by its own lines
	term  uint64       // that it has won; 0 if no line tells

	leads     *stateClaim // that it has the role, and that no other log speaks against that
	lastLed   *stateClaim // the newest such claim, even if it has ended
	deposedAt time.Time   // when another server won or a majority left it, if its own log lacks a step-down so far

	replicatesUntil time.Time // the last repeat of its lines about replication
}

// confirmRole extends a leadership or a candidacy to a line, if the log would have shown an end before it.
func (c *chronicle) confirmRole(m *chronicleServer, e *Event) {
	if m.leads == nil && m.campaigns == nil {
		return
	}
	if !m.Shows.Leading || !m.isSameProcess(e) {
		return
	}

	if m.MayHideStart(e.At) && e.At.Sub(m.last.at) > resolution {
		c.drop(&m.leads)
		c.drop(&m.campaigns)
		return
	}

	endsRole := e.Kind == BecameFollower || e.Kind == SteppedDown || isLeaderNews(e.Kind) || e.Role == Stopped
	keepsLeading := e.Role == Leader && !e.hasTrait(winning)
	if keepsLeading || endsRole {
		m.leads.confirm(e.Until, e.Line)
	}

	keepsCampaigning := e.Role == Candidate && e.Kind != HeartbeatTimeout && !m.MayHideStart(e.At)
	if keepsCampaigning || endsRole || e.hasTrait(winning) {
		m.campaigns.confirm(e.At, e.Line)
	}
}

// followLeader reads what a line says about who leads.
func (c *chronicle) followLeader(m *chronicleServer, e *Event) {
	isSameWin := m.reign.isWonAgain(e)
	c.followReign(m, e, isSameWin)
	if e.hasTrait(replicating) {
		m.replicatesUntil = later(m.replicatesUntil, e.Until)
	}

	hasLed := c.leader == m || m.leads != nil || !m.deposedAt.IsZero()
	hasOtherRole := e.Role == Follower || e.Role == Candidate
	switch {
	case isSameWin && hasLed:
		m.leads.confirm(e.At, e.Line)
		m.work(e)
	case e.hasTrait(winning):
		c.win(m, e)
	case e.Kind == SteppedDown, hasLed && hasOtherRole:
		c.stepDown(m, e)
	case e.Kind == PeerNewerTerm && hasLed && !m.Shows.Leading: // it steps down at once (replication.go, handleStaleTerm)
		c.stepDown(m, e)
	case e.Role == Leader && e.hasTrait(leading|replicating):
		c.lead(m, e)
	}

	if e.hasTrait(following) {
		c.follow(m, e)
	}
}

func (c *chronicle) win(m *chronicleServer, e *Event) {
	// Only a leader can make a server campaign without a timeout (raft.go, timeoutNow).
	wouldShowTimeout := m.covers(m.roundsSince.Add(-maxDelay))
	wasAsked := m.campaigns != nil && !m.timedOut && wouldShowTimeout
	if old := c.leader; old != nil && old != m && wasAsked && old.wouldShowLeading(e.At) {
		old.leads.confirm(e.At, e.Line)
	}

	if c.vacancy != nil {
		c.vacancy.troubled = c.vacancy.troubled || m.timedOut
	} else if c.missed != nil && m.timedOut { // the logs lack the other voters that have missed the leader
		c.tally.addTime(c.missedAt, e.At)
	}

	for _, other := range c.members {
		isRival := e.Term > 0 && other.term == e.Term // of another cluster, so this win does not end it
		hasLed := other == c.leader || other.leads != nil
		if other != m && hasLed && !isRival {
			c.depose(other, e)
		}
		other.acceptedFrom = nil
		other.isPiped = false
	}

	m.work(e)
	m.term = e.Term
	c.crown(m, e)
}

// depose ends a leadership because of another server's line.
func (c *chronicle) depose(m *chronicleServer, e *Event) {
	m.deposedAt = e.At
	c.endCalls(m)
	c.drop(&m.leads)
}

// lead reads a line that a server writes as the leader.
func (c *chronicle) lead(m *chronicleServer, e *Event) {
	isConfirmed := m.Shows.Leading && m.leads != nil
	isInReign := m.Shows.Leading && m.reign != nil && m.reign.proven
	showsRole := provesReign(e) || isInReign
	if isConfirmed || !showsRole {
		return
	}

	// A leader that was paused logs a burst of complaints before it learns of its successor.
	succeeds := provesReign(e) && !e.hasTrait(unanswered|complaint)
	answersMajority := provesReign(e) && c.vacancy != nil && e.At.Sub(c.vacancy.From) <= maxDelay
	isAtWork := succeeds || answersMajority || e.Until.Sub(e.At) > resolution
	isDeposed := m.Shows.Leading && !m.deposedAt.IsZero()
	hasRival := c.leader != nil && c.leader != m && c.leader.Shows.Leading
	isSuperseded := isDeposed || hasRival
	if isSuperseded && !isAtWork {
		return
	}

	if v := c.vacancy; v != nil && isDeposed && v.last == m {
		v.disproved = true
		v.mistaken = true
	}
	if !isInReign {
		m.term = 0
	}
	c.crown(m, e)
}

// crown makes a server the leader.
func (c *chronicle) crown(m *chronicleServer, e *Event) {
	isNews := c.leader != m || e.hasTrait(winning)
	ended := c.endVacancy(e)

	c.begin(&m.leads, e)
	m.leads.confirm(e.Until, e.Line)
	m.lastLed = m.leads
	m.deposedAt = time.Time{}
	c.leader = m
	c.lastLeader = m
	c.ledAt = e.At
	if !isNews {
		return
	}

	c.missed = nil
	c.readmit(m)
	for _, other := range c.members {
		c.forgetFailures(other)                 // any of them may have voted
		if other == m || !other.Shows.Leading { // such a log would not show that it follows
			c.endCandidacy(other)
		}
	}
	c.note(ChangeLeader, m, e).follows = ended
}

// stepDown reads the first line that shows the end of a server's leadership.
func (c *chronicle) stepDown(m *chronicleServer, e *Event) {
	wasDeposed := !m.deposedAt.IsZero()
	if wasDeposed {
		e.marks |= endsLate
	}
	isLate := wasDeposed && c.leader != nil && c.leader != m && e.At.Sub(m.deposedAt) > resolution

	// A line in another role only shows that the leadership has ended at some time.
	isDated := e.Kind == SteppedDown || e.Kind == BecameFollower || isLeaderNews(e.Kind)
	isFirstSign := c.leader == nil && !wasDeposed && !m.stage.isLeaving()
	wasLast := c.release(m) || isFirstSign
	if wasLast && isDated {
		c.endVacancy(e)
		c.lastLeader = m
		c.ledAt = e.At

		v := c.beginVacancy(m, e)
		v.planned = m.stage.isLeaving() || e.Reason == Removed || e.Reason == Shutdown
		v.troubled = e.hasTrait(complaint)
	}

	change := c.note(ChangeStepDown, m, e)
	if isLate && isDated {
		change.details = followsWin
		c.tally.addTime(e.At, e.At)
	}
}

// release ends a server's leadership, and reports whether that leaves no leader. In a split cluster, another one can remain.
func (c *chronicle) release(m *chronicleServer) (wasLast bool) {
	c.endCalls(m)
	c.drop(&m.leads)
	m.deposedAt = time.Time{}
	if c.leader != m {
		return false
	}

	c.leader = nil
	c.changed = true
	for _, other := range c.members {
		if other.leads != nil && other.Shows.Leading {
			c.leader = other
			c.lastLeader = other
		}
	}
	return c.leader == nil
}

// follow reads a line that only a server with a leader writes.
func (c *chronicle) follow(m *chronicleServer, e *Event) {
	if e.Kind == NowFollows {
		m.work(e)
	}
	if e.Kind == NowFollows || e.Kind == BecameFollower {
		c.rejoin(m)
	}
	if e.Kind == NowFollows && m.run != nil && m.run.last.Sub(e.At) <= resolution {
		m.run.outdated = true
		c.endRun(m)
	}

	if c.vacancy != nil && c.showsNewLeader(m, e) {
		c.endVacancy(e)
	}
}

// showsNewLeader reports whether a follower's line in a vacancy can be about a leader whose win the logs lack.
func (c *chronicle) showsNewLeader(m *chronicleServer, e *Event) bool {
	v := c.vacancy
	named := c.byName[e.Leader]
	if named == nil {
		return !c.watchUntil(v, e.At).reaches(e.At)
	}

	// A follower believes in its last leader until it campaigns.
	isBelief := e.Kind == RefusedVote || e.Kind == HeartbeatTimeout
	isOldBelief := isBelief && named == v.last && m.campaignedAt.Before(v.From)
	wouldShowWin := named.reign == nil && named.lastRole != "" && named.wouldShowLeading(v.From) && named.wouldShowLeading(e.At)
	return !isOldBelief && !wouldShowWin
}

// wouldShowLeading reports whether the server's log would have a line if it began or ceased to lead at a time.
func (m *chronicleServer) wouldShowLeading(at time.Time) bool {
	return m.ShowsAt(at).Leading && m.covers(at) && !m.MayHideStart(at)
}
