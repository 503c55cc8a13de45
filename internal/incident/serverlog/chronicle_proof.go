package serverlog

import (
	"strings"
	"time"
)

// While it reads, a chronicle assumes that a leader stays one, and that nobody leads after it. The rules here decide how much of
// that the lines prove. The rest is rewritten as unknown.

const (
	// defaultTimeout is raft's default HeartbeatTimeout (config.go).
	defaultTimeout = time.Second
	// briefSilence is the longest time without evidence that gets no row.
	briefSilence = time.Second
)

// wouldShowLeading reports whether the server's log would have a line if it began or ceased to lead at a time.
func (m *member) wouldShowLeading(at time.Time) bool { return m.ShowsAt(at).Leading && m.covers(at) }

// steadyUntil returns until when the repeats of a line follow each other too closely for an election between them.
func (c *chronicle) steadyUntil(m *member, e *Event) time.Time {
	lasts := e.Until.Sub(e.At)
	if m.Shows.Leading || lasts == 0 {
		return e.Until
	}

	backsOff := e.Reason == Append || e.Reason == Snapshot // for up to 10 s, and such retries can outlast a step-down
	if backsOff || lasts > time.Duration(e.Count-1)*c.detection/2 {
		return e.At
	}
	return e.Until
}

// lingerMax is how long a former leader can go on sending heartbeats to a follower that fails. They only stop when the backoff
// of its AppendEntries ends, which doubles up to 10.24 s (replication.go, replicate).
const lingerMax = 11 * time.Second

// beginsBackoff reports whether a failed request can be the first one in a row.
func beginsBackoff(e *Event) bool {
	_, backoff, isLogged := strings.Cut(e.Line.Text, "backoff time=")
	return !isLogged || strings.HasPrefix(backoff, "10ms")
}

// showsOffice reports whether a line shows that its server leads, whatever came before it.
func showsOffice(e *Event) bool {
	return provesReign(e) || e.is(replicating) && e.Count > 2 && (e.Until.Sub(e.At) > lingerMax || beginsBackoff(e))
}

// ledUntil returns until when the repeats of a leader's line show that it leads.
func (c *chronicle) ledUntil(m *member, e *Event) time.Time {
	until := c.steadyUntil(m, e)
	if m.Shows.Leading || provesReign(e) {
		return until
	}
	return later(e.At, until.Add(-lingerMax))
}

// vouch records that a server has led up to a line.
func (m *member) vouch(at time.Time, e *Event) {
	if !at.Before(m.proof.at) {
		m.proof = citation{at, e.Server, e.Line}
	}
}

// vouchForItself reads a line of the leader. If its log would have a step-down, any line of the same process will do.
func (c *chronicle) vouchForItself(m *member, e *Event) {
	switch e.Kind {
	case Launched, Advertised, Recovered, Restoring, Restored, Started, StartFailed:
		if e.Reason != HasEntries {
			return
		}
	}

	lacksStepDown := e.Role == Candidate || e.Kind == CannotCampaign
	if m.Shows.Leading && !lacksStepDown {
		m.vouch(e.Until, e)
	}
}

// vouchForLeader reads a line in which a follower names its leader. If it had missed that leader earlier, it would have said so.
func (c *chronicle) vouchForLeader(m *member, e *Event) {
	leader := c.byName[e.Leader]
	if leader == nil || leader == m || !leader.leads && leader.unprovenUntil.IsZero() {
		return
	}

	hasListened := m.Shows.Warnings && m.listensSince.Sub(leader.proof.at) <= briefSilence && m.campaignedAt.Sub(leader.ledUntil) <= maxDelay
	mayHaveRestarted := !m.Shows.Info && !m.launches && m.lastFailed.at.After(leader.proof.at)
	rivalMayHaveWon := !leader.Shows.Leading && m.refusedAt.After(leader.ledUntil) && e.At.Sub(leader.proof.at) > c.detection
	if hasListened && !mayHaveRestarted && !rivalMayHaveWon {
		leader.vouch(e.At, e)
	}

	if e.Kind == RefusedVote {
		m.refusedAt = e.At
	}
}

// suspend ends the time in which a server is taken to lead. Later lines can still prove that time.
func (m *member) suspend(at time.Time) {
	if m.leads {
		m.leads = false
		m.unprovenUntil = at
	}
}

// retract takes back that a suspended leader led after the last line that proves it.
func (c *chronicle) retract(m *member) {
	until := m.unprovenUntil
	m.unprovenUntil = time.Time{}
	if until.IsZero() || until.Sub(m.proof.at) <= briefSilence {
		return
	}

	after := c.noteEarlier(ChangeSilence, m, m.proof)
	if after == nil {
		after = c.since(m.proof.at.Add(1))
	} else if !m.Shows.Leading || m.proof.server != m.Name {
		after[0].variant = proofEnds
	}

	rewrite(after, m, StateLeads, StateSilent)
	for _, then := range after {
		if then.leader == m {
			then.leader = nil
		}
	}
}

// losesTrack reports whether it is unknown for a while between two times whether anybody leads.
func (c *chronicle) losesTrack(from, to time.Time) bool {
	moments := c.since(from)
	for i := 1; i < len(moments) && moments[i-1].at.Before(to); i++ {
		if then := moments[i-1]; then.leader == nil && then.vacancy == nil && moments[i].at.Sub(then.at) > c.detection {
			return true
		}
	}
	return false
}

// reviewSilence takes back that a leader has led during its last silence, if one of the lines that end it speaks against that.
func (c *chronicle) reviewSilence(m *member, e *Event) {
	if !m.Shows.Info || m.wokeAt.IsZero() || e.At.Sub(m.wokeAt) > maxDelay {
		return
	}

	quiet := m.wokeAt.Sub(m.quietFrom)
	isReviewed := !m.beforeQuiet.at.Before(m.wokeAt)
	if isReviewed || quiet <= c.detection || !c.skipsPipelineEnd(m, e) && !c.skipsRetries(m, e, quiet) {
		return
	}

	before := m.leadership
	m.proof = m.beforeQuiet
	c.crown(m, e)

	m.term = before.term
	m.wokeAt = before.wokeAt
	m.quietFrom = before.quietFrom
	m.beforeQuiet = m.proof
}

// skipsRetries reports whether a leader has left out retries during its silence, so that it may not have run.
func (c *chronicle) skipsRetries(m *member, e *Event, quiet time.Duration) bool {
	if !lostInNetwork(e) || c.byName[e.Peer] == nil {
		return false
	}

	f := c.byName[e.Peer].failure
	wasRetrying := f != nil && f.caller == m && f.timesOut && f.last.at.Before(m.wokeAt)
	return wasRetrying && f.pace > 0 && quiet > 3*f.pace
}

// skipsPipelineEnd reports whether a leader fails to reach a peer after a silence, and never logs the end of their pipeline.
// So it may have restarted without INFO, and won again.
func (c *chronicle) skipsPipelineEnd(m *member, e *Event) bool {
	peer := c.byName[e.Peer]
	if !e.is(unanswered) || peer == nil {
		return false
	}

	hasPipeline := peer.acceptedFrom == m && !peer.pipedAt.IsZero()
	return hasPipeline && e.Kind == RequestFailed && m.MayHideStart(e.At) && m.covers(e.At.Add(briefSilence))
}

// isRefusal reports whether a request has failed because nothing listens at the address of its peer.
func isRefusal(e *Event) bool {
	return e.Kind == RequestFailed && strings.Contains(gistOf(e), "refused")
}

// isOut reports whether a server neither leads nor follows.
func (c *chronicle) isOut(m *member, now time.Time) bool {
	hasEnded := m.life == lifeStopped || m.life == lifeSealed || m.life == lifeDead
	stillCampaigns := m.lastRole == Candidate && m.Shows.Info && m.covers(now)
	return hasEnded || stillCampaigns || !now.After(m.outUntil)
}

// showOut records that a server neither leads nor follows at a time. If that lasts, the next campaign shows it again.
func (c *chronicle) showOut(m *member, at time.Time) {
	m.outUntil = later(m.outUntil, at.Add(max(c.detection, c.round)))
}

// nobodyLeads reports whether the lines rule out a leader in the current vacancy: the log of each voter would show one, or too few
// voters remain for a quorum.
func (c *chronicle) nobodyLeads(now time.Time) bool {
	if c.entriesShowLeader(now) {
		return false
	}

	voters, out, watched := 0, 0, 0
	for _, m := range c.members {
		if m.removed || m.hasNoVote {
			continue
		}

		voters++
		switch {
		case c.isOut(m, now):
			out++
		case m == c.vacancy.doubted && !m.Shows.Info: // it may have removed the follower that misses it
		case m.lastRole == Leader && m.reign != nil && !m.reign.proven: // it may have won before its log begins
		case m.wouldShowLeading(now) && (m.lastRole != "" || m.launches):
			watched++
		}
	}

	if !c.knowsVoters {
		voters = max(voters, votersMin, c.stored.voters())
	}

	// Half of the voters are enough to block a quorum, but a server without a usable log may have changed the configuration.
	return out+watched == voters || 2*out > voters || 2*out == voters && c.covered
}

// votersMin is the size of a cluster whose lines mention fewer servers, and have no configuration.
const votersMin = 3

// followVoters reads a configuration. One that a server starts with can be outdated, so it never takes a vote away.
func (c *chronicle) followVoters(e *Event) {
	isCurrent := e.Kind == Reconfigured || !c.knowsVoters
	if isCurrent {
		for _, m := range c.members {
			m.hasNoVote = true
		}
	}

	c.knowsVoters = true
	for _, listed := range e.Members {
		if m := c.byName[listed.Name]; m != nil && !listed.Nonvoter {
			m.hasNoVote = false
		}
	}
}

// provesVacancy reports whether a win shows that nobody has led since the vacancy began. The winner has the entries of any leader
// in between, so it would have named that one when it timed out.
func (c *chronicle) provesVacancy(e *Event) bool {
	v := c.vacancy
	winner := c.byName[e.Server]
	last := c.lastLeader
	isNextTerm := last != nil && last.term > 0 && e.Term == last.term+1 && v.followsLeader
	mayBeTransfer := winner.timedOutAt.Before(winner.candidateSince)
	hasListened := winner.ShowsAt(v.From).Warnings && !mayBeTransfer && !winner.listensSince.After(v.From) && !winner.timedOutAt.Before(v.From)

	return isNextTerm || hasListened && !v.lastMayHaveLedOn() && (v.followsLeader || c.covered) || e.At.Sub(v.From) <= c.detection
}

// lastMayHaveLedOn reports whether the leader before a vacancy can have gone on, without new entries, while the others were cut off from it.
func (v *vacancy) lastMayHaveLedOn() bool {
	old := v.last
	if old == nil {
		return false
	}

	isUnwatched := old.last.at.IsZero() || old.begins.After(v.From.Add(old.Clock.Offset))
	wasMissed := old.lastFailed.at.After(v.From)

	// A request can time out although its peer runs, and a line of its own shows that it did.
	mayHaveRun := old.lastAbsent.at.Before(v.From) || old.last.at.After(v.From)
	return isUnwatched && wasMissed && mayHaveRun
}
