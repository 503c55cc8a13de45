package serverlog

import (
	"slices"
	"time"
)

// closeChronicles ends the chronicles after the last line. It returns the story's Chronology, or nil if it has none.
func (t *teller) closeChronicles() *Chronology {
	var timed []*chronicle
	for _, v := range t.logs {
		if !v.untimed {
			timed = addNew(timed, v.chronicle)
		}
	}

	for _, c := range t.allChronicles() {
		c.close()
	}
	for _, v := range t.logs {
		v.Leadership = v.chronicle.spans
	}
	if len(timed) != 1 || len(timed[0].moments) == 0 {
		return nil
	}

	t.story.Leadership = timed[0].spans
	return timed[0].chronology()
}

func (t *teller) allChronicles() (all []*chronicle) {
	for _, v := range t.logs {
		all = addNew(all, v.chronicle)
	}
	return all
}

// close draws the conclusions from the lines that have not come.
func (c *chronicle) close() {
	c.expire(c.end)
	if c.vacancy != nil {
		c.reviewVacancy(c.end)
	}
	c.findLaterTerm()
	c.checkMembers()
	if v := c.vacancy; v != nil {
		c.closeVacancy(v)
	}

	for _, m := range c.members {
		if m.hasRestartedSinceFailure() {
			m.worked = later(m.worked, m.failure.last.at.Add(1))
			c.eraseFailure(m)
		}
		if f := m.failure; f != nil && f.isOneDelay() && f.caller == c.leader {
			c.eraseFailure(m)
		}

		c.expireOverdue(m, c.end)
		staysAbsent := m.failure != nil && m.lastFailed.at.Sub(m.lastAbsent.at) <= c.detection
		if !staysAbsent && !c.endsInShutdown() {
			c.doubtStop(m, c.end)
		}

		runs := m.Shows.Leading && m.stillRuns(c.end.Add(-c.detection))
		if !runs && c.end.Sub(m.ledUntil) > c.detection || c.overruled.doubtsEnd() {
			m.suspend(c.end)
		}
		c.retract(m)
		if m.life == lifeRunning && !m.leads && !runs {
			c.fallSilent(m, m.usualPause(), c.end)
		}
		if m.life == lifeLaunched && !runs && c.end.Sub(m.last.at) > c.detection { // its new level may hide that raft starts
			rewrite(c.noteEarlier(ChangeSilence, m, m.last), m, StateStarting, StateSilent)
		}
	}

	for _, m := range c.members {
		c.forgetCalls(m)
	}
	c.addSpans(c.moments)
}

// doubtStop takes back that a server stays stopped after its log ends, unless requests to it still fail at once.
func (c *chronicle) doubtStop(m *member, now time.Time) {
	last := m.last
	if m.lastAbsent.at.After(last.at) {
		last = m.lastAbsent
	}
	if c.stateOf(m) != StateStopped || now.Sub(last.at) <= c.detection {
		return
	}

	if after := c.noteEarlier(ChangeSilence, m, last); after != nil {
		switch last {
		case m.last:
			after[0].variant = logEnds
		case m.lastFailed:
			after[0].variant = failuresEnd
		}
		if f := m.failure; f != nil && !c.isOverdue(f, now) {
			rewrite(c.since(later(f.first.at, last.at)), m, StateStopped, StateUnreachable)
		}
		rewrite(after, m, StateStopped, StateSilent)
	}
}

// forgetCalls takes back that followers are up because a leader does not complain, where others show it leading after its log ends.
func (c *chronicle) forgetCalls(leader *member) {
	if leader.proof.at.Sub(leader.last.at) <= c.detection || leader.stillRuns(leader.proof.at.Add(-c.detection)) {
		return
	}

	for i, then := range c.noteEarlier(ChangeSilence, leader, leader.last) {
		if i == 0 {
			then.variant = logEnds
		}
		if then.leader == leader {
			clear(then.called[:])
		}
	}
}

// closeVacancy ends the vacancy in which the logs end. The winner of a first campaign may have no line for that.
func (c *chronicle) closeVacancy(v *vacancy) {
	if v.leaderStirs() && !v.isProven {
		c.withdrawDoubt(v.stirred)
		return
	}

	v.Ongoing = (v.repeats || c.covered || v.Duration() > c.detection) && c.nobodyLeads(c.end) && !c.overruled.doubtsEnd()
	c.endVacancy(c.end, nil)
}

// usualPause returns how long a server can be quiet before that says anything. A candidate logs after each election timeout, and
// those differ by a factor of up to two.
func (m *member) usualPause() time.Duration {
	if m.lastRole != Candidate {
		return maxError
	}
	return min(max(2*m.round, maxError), maxSplitVote)
}

func (c *chronicle) chronology() *Chronology {
	ch := &Chronology{Omitted: c.omitted, Outages: c.tally.outages, LongestElection: c.tally.election}
	shown := c.members[:min(len(c.members), columnsMax)]
	for _, m := range shown {
		ch.Servers = append(ch.Servers, m.Name)
	}
	ch.openLoss = c.tally.openLoss
	ch.lastVacancy = c.tally.lastVacancy
	ch.overruled = c.overruled
	ch.storedVoters = c.stored.voters()
	ch.withoutLogs = c.withoutLogs()
	ch.newIDs = c.withNewIDs()
	if last := c.stored.newest().Last; c.sameClock && last.Sub(c.end) > maxError {
		ch.laterEntry = last
	}
	if c.lastLeader != nil && !c.overruled.doubtsEnd() {
		ch.LastLeader = c.lastLeader.Name
	}
	if c.endsInShutdown() {
		ch.Shutdown = c.firstStop()
	}
	if v := c.tally.worst; v != nil && v.first != nil {
		ch.Worst = v.outage()
	}

	var mayBeBack [columnsMax]bool
	for i, now := range c.moments {
		p := periodAt(now, shown)
		c.doubtRemovals(&p, now, &mayBeBack)
		switch {
		case !now.until.IsZero():
			p.To = now.until
		case i+1 < len(c.moments):
			p.To = c.moments[i+1].at
		default:
			p.To = c.end
		}

		continues := ch.addPeriod(p)
		isImplied := now.kind == ChangeSilence || now.kind == ChangeOther || now.kind == ChangeReachable
		if !continues || !now.hidden && !isImplied {
			ch.Events = append(ch.Events, changeAt(now))
		}
	}
	ch.Events = slices.CompactFunc(ch.Events, func(a, b Change) bool {
		return a.Line == b.Line && a.Kind == b.Kind && a.Server == b.Server && a.At.Equal(b.At)
	})
	return ch
}

// addPeriod reports whether a period only continues the last one.
func (ch *Chronology) addPeriod(p Period) (continues bool) {
	if n := len(ch.Rows); n > 0 {
		last := &ch.Rows[n-1]
		if last.To.Equal(p.From) && last.NoLeader == p.NoLeader && last.Outage == p.Outage && slices.Equal(last.States, p.States) {
			last.To = p.To
			return true
		}
	}
	ch.Rows = append(ch.Rows, p)
	return false
}

func periodAt(now *moment, shown []*member) Period {
	p := Period{From: now.at, NoLeader: now.vacancy != nil, Outage: now.vacancy != nil && now.vacancy.counts}
	if i := slices.Index(now.states[:], StateLeads); i >= 0 {
		p.Leader = shown[i].Name
	} else if now.leader != nil && now.leader.column < 0 {
		p.Leader = now.leader.Name
	}

	mayBeAdded := now.vacancy == nil && (now.leader == nil || !now.leader.ShowsAt(now.at).Leading) // by a leader that no log shows
	for i := range shown {
		state := now.states[i]
		if state == presumed && p.Leader != "" && now.called[i] {
			state = StateUp
		} else if state == presumed || state == StateRemoved && mayBeAdded {
			state = StateSilent
		}
		p.States = append(p.States, state)
	}
	return p
}

// doubtRemovals keeps a removed server's state unknown once a leader without a usable log may have added it again.
// mayBeBack carries that from one moment to the next.
func (c *chronicle) doubtRemovals(p *Period, now *moment, mayBeBack *[columnsMax]bool) {
	hidesLeading := func(m *member) bool { return !m.ShowsAt(now.at).Leading && !m.removed }
	for i, state := range p.States {
		switch {
		case now.states[i] != StateRemoved:
			mayBeBack[i] = false
		case mayBeBack[i]:
			p.States[i] = StateSilent
		case state != StateRemoved: // periodAt has doubted it
			mayBeBack[i] = slices.ContainsFunc(c.members, hidesLeading)
		}
	}
}
