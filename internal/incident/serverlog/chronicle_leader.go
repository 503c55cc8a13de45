package serverlog

import (
	"time"
)

// leadership is what the lines show of a server as the leader.
type leadership struct {
	leads    bool
	term     uint64    // that it has won; 0 if no line tells
	ledUntil time.Time // when its last line as the leader ends
	transfer time.Time // when it last began one

	missed    bool      // followers have stopped hearing from it, and it has logged nothing since
	timedOut  bool      // a follower has timed out before the next win, as it does not in a transfer
	deposedAt time.Time // when another server won, if its own log lacks the end of its leadership so far

	silence time.Duration // in its last warning about a follower
}

// followLeader reads what a line says about who leads.
func (c *chronicle) followLeader(m *member, e *Event) {
	hasLed := m.leads || m.missed || !m.deposedAt.IsZero()
	switch {
	case e.is(winning):
		c.win(m, e)
	case e.Kind == PeerNewerTerm && e.Role == Leader: // it steps down at once (replication.go, handleStaleTerm)
		c.stepDown(m, e)
	case e.Role == Leader && e.is(leading|replicating):
		c.lead(m, e)
	case e.Kind == SteppedDown, e.Role != Leader && e.Role != "" && hasLed:
		c.stepDown(m, e)
	}

	switch {
	case e.is(newRound):
		c.campaign(m, e)
	case e.Kind == CannotCampaign && e.Reason == NotVoter && c.leader != nil:
		c.doubt(m, e)
	case e.is(following) && c.vacancy != nil:
		c.follow(m, e)
	}
}

func (c *chronicle) win(m *member, e *Event) {
	m.worked = e.At
	isSameWin := m.lastKind == Won && e.Kind == BecameLeader && m.term == e.Term && e.At.Sub(m.ledUntil) < maxError
	if isSameWin { // raft logs "election won", and then its new state
		return
	}

	for _, other := range c.members {
		isRival := other.leads && e.Term > 0 && other.term == e.Term // of another cluster, so no new term ends it
		if other != m && (other.leads || other.missed) && !isRival {
			other.leads = false
			other.missed = other.last.at.Before(e.At)
			other.deposedAt = e.At
		}
	}
	c.crown(m, e)
}

// lead reads a line that a server writes as the leader.
func (c *chronicle) lead(m *member, e *Event) {
	m.ledUntil = later(m.ledUntil, e.Until)
	switch e.Kind {
	case Transferring:
		m.transfer = e.At
	case NoContact:
		m.silence = e.Silence
	}

	mayNotKnow := !m.deposedAt.IsZero() && (e.At.Sub(m.deposedAt) <= maxError || m.wasQuiet(e))
	switch {
	case m.leads:
	case c.vacancy != nil && c.vacancy.doubted == m:
		c.withdrawDoubt(e)
	case m.life.isLeaving():
	case c.leader == nil && m.deposedAt.IsZero():
		c.crown(m, e)
	case provesReign(e) && !mayNotKnow:
		// The lines lack an election, or there are two leaders.
		if other := c.leader; other != nil && other.ledUntil.Before(e.At) {
			other.leads = false
			other.missed = true
			other.deposedAt = e.At
		}
		c.crown(m, e)
	case m.missed:
		m.missed = false
		c.changed = true
	}
}

// crown makes a server the leader. It must find out for itself whom it can reach.
func (c *chronicle) crown(m *member, e *Event) {
	ended := c.endVacancy(e.At)
	m.leadership = leadership{leads: true, ledUntil: e.Until}
	if e.is(winning) {
		m.term = e.Term
	}
	c.leader = m
	c.lastLeader = m

	for _, other := range c.members {
		other.acceptedFrom = nil
		other.called = false
		if f := other.failure; f != nil && (f.caller != m || other == m) {
			other.failure = nil
			other.lapsed = other != m && other.last.at.Before(f.first.at)
		}
	}
	c.note(ChangeLeader, m, e).follows = ended
}

func (c *chronicle) stepDown(m *member, e *Event) {
	if e.Role == Stopped && e.Kind != SteppedDown { // followProcess has dealt with it
		return
	}

	kind := ChangeStepDown
	wasOvertaken := !m.deposedAt.IsZero()
	if wasOvertaken && m.hasStalled(e) {
		kind = ChangeStall
		e.marks |= endsStall
	}

	ledUntilNow := m.leads || !wasOvertaken && (m.missed || e.Kind == SteppedDown || e.Kind == PeerNewerTerm)
	m.missed = false
	m.deposedAt = time.Time{}
	c.changed = true
	if !ledUntilNow && !wasOvertaken {
		return
	}

	c.release(m)
	if ledUntilNow && c.leader == nil {
		isTransfer := e.Reason != NoQuorum && e.At.Sub(later(m.transfer, c.handover)) < maxError
		planned := m.life.isLeaving() || isTransfer || e.Reason == Removed || e.Reason == Shutdown
		c.lastLeader = m
		c.vacate(e, planned)
	}
	c.note(kind, m, e)
}

// release ends a server's leadership. In a split cluster, another one can remain.
func (c *chronicle) release(m *member) {
	m.leads = false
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
	if !m.timedOut || !m.verbose || !m.wasQuiet(stepDown) {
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
	m.deposedAt = time.Time{}
	if v := c.vacancy; v != nil && v.doubted == m {
		v.doubted = nil
	}
	if !m.leads {
		return
	}

	c.release(m)
	if c.leader != nil {
		return
	}
	c.vacate(e, planned || m.life.isLeaving())
	if isRestart := e.Kind == Launched || e.Kind == Started; isRestart && !c.vacancy.planned {
		c.vacancy.suspect(m)
	}
}

// campaign reads a timeout or a candidacy.
func (c *chronicle) campaign(m *member, e *Event) {
	if since := e.At.Sub(m.campaignedAt); since > maxDelay && m.lastRole == Candidate {
		m.round = since
	}
	m.campaignedAt = e.At
	if f := m.failure; f != nil && !f.campaigns {
		f.campaigns = true
		f.isError = true // it was no mere delay
		c.note(ChangeTimeout, m, e)
	}

	timedOut := m.lastKind == HeartbeatTimeout || m.lastKind == ElectionTimeout
	isHandover := e.Kind == BecameCandidate && !timedOut && m.lastKind != BecameCandidate && m.lastKind != Lost && m.life == lifeRunning
	if isHandover {
		c.handover = e.At
	}

	if v := c.vacancy; v != nil {
		v.planned = v.planned || isHandover && e.At.Sub(v.From) <= maxDelay // the lines of two servers can change places
		v.confirm(e)
		if v.suspected != nil && e.Leader == v.suspected.Name {
			v.suspected = nil
		}
		return
	}

	switch {
	case c.leader == nil:
		followsStart := e.Leader == ""
		c.vacate(e, followsStart)
		c.note(ChangeTimeout, m, e)
	case e.Kind == HeartbeatTimeout:
		c.doubt(m, e)
	}
}

// doubt reads a follower's timeout. A leader that still logs, or fails to reach this follower, has only lost this one.
func (c *chronicle) doubt(m *member, e *Event) {
	leader := c.leader
	missesLeader := e.Leader == leader.Name || e.Leader == "" && m.called
	if !missesLeader || leader.ledUntil.After(e.At) || m.failure != nil {
		return
	}

	c.vacate(e, leader.life.isLeaving())
	c.vacancy.doubted = leader
	if e.Leader == "" { // it has started since, and has never heard from it
		c.vacancy.suspect(leader)
	}
	leader.leads = false
	leader.missed = true
	leader.timedOut = true
	c.note(ChangeTimeout, m, e)
}

// follow reads a line that only a server with a leader writes. Right after the leader has failed, it still believes in it.
func (c *chronicle) follow(m *member, e *Event) {
	v := c.vacancy
	mayBeStale := e.Kind == RefusedVote || e.Kind == HeartbeatTimeout
	switch {
	case mayBeStale && e.At.Sub(v.From) <= maxSplitVote:
	case v.doubted != nil && e.Leader == v.doubted.Name:
		c.withdrawDoubt(e)
	case !c.covered:
		c.endVacancy(e.At)
		c.note(ChangeOther, m, e)
	}
}
