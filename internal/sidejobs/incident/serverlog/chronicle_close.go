package serverlog

// closeChronicles ends the chronicles after the last line. It returns the story's Chronology, or nil if it has none.
func (t *chapterRunner) closeChronicles() *Chronology {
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
	t.story.first = t.lines[0].At
	t.story.last = t.lines.last().Until
	return timed[0].chronology(t.story)
}

func (t *chapterRunner) allChronicles() (all []*chronicle) {
	for _, v := range t.logs {
		all = addNew(all, v.chronicle)
	}
	return all
}

// close takes into account how the logs end.
func (c *chronicle) close() {
	c.findLaterTerm()
	c.checkMembers()
	for _, m := range c.members {
		c.confirmByOtherLines(m)
	}
	if c.vacancy != nil {
		c.closeVacancy(c.vacancy)
	}

	// The last lines of different servers can change places.
	last := c.activeClaims()
	for _, k := range last.appendClaims(nil) {
		if k.reaches(c.end.Add(-maxDelay)) {
			k.confirm(c.end, k.last.line)
		}
	}
	c.spans = c.leadership()
}

// confirmByOtherLines extends a server's last state for as long as its process logs about other things.
func (c *chronicle) confirmByOtherLines(m *chronicleServer) {
	if m.runsUntil.IsZero() || !m.Shows.Leading {
		return
	}

	until := m.runsUntil.Add(-m.Clock.Offset)
	m.idle.confirm(until, m.last.line)
	if m.Shows.Warnings {
		m.campaigns.confirm(until, m.last.line)
	}
	if m.lastRole == Leader && m.lastLed.reaches(m.last.at) && !c.overrides.doubtsEnd() {
		m.lastLed.confirm(until, m.last.line)
	}
}

// chronology needs the story for the wording of times.
func (c *chronicle) chronology(s *Story) *Chronology {
	ch := &Chronology{
		Omitted: c.omitted, Outages: c.tally.outages, LongestElection: c.tally.election,
		overrides: c.overrides, storedVoters: c.stored.voters(), withoutLogs: c.withoutLogs(), newIDs: c.withNewIDs(),
		lastStates: map[State][]string{},
	}
	for _, m := range c.columns() {
		ch.Servers = append(ch.Servers, m.Name)
		state := m.stage.state()
		ch.lastStates[state] = append(ch.lastStates[state], m.Name)
		if m.removed {
			ch.removed = append(ch.removed, m.Name)
		}
	}

	if last := c.stored.newest().Last; c.sameClock && last.Sub(c.end) > maxError {
		ch.laterEntry = last
	}
	if c.lastLeader != nil && !c.overrides.doubtsEnd() {
		ch.LastLeader = c.lastLeader.Name
	}
	if c.endsInShutdown() {
		ch.Shutdown = c.firstStop()
	}

	for p := range c.pieces() {
		ch.addPiece(s, p)
	}
	if v := c.tally.worst; v != nil {
		ch.Worst = ch.outageOf(s, v)
	}
	if v := c.vacancy; v != nil && !v.counts {
		ch.lastVacancy = ch.outageOf(s, v)
	}
	return ch
}

// outageOf needs the rows. If the logs can hide a leader, the outage ends with the last row that rules one out.
func (ch *Chronology) outageOf(s *Story, v *leaderVacancy) *Outage {
	o := &Outage{From: v.From, To: v.To, Ongoing: v.ongoing, cause: s.changeAt(v.first), unshown: v.length(), endsLogs: v.ongoing}
	o.mayHideLeader = v.lacksVoter || !v.certain
	o.mayBeLonger = v.beganEarlier
	o.lookBack(s.Leadership)
	if v.certain {
		return o
	}

	o.To = v.From
	o.Ongoing = false
	for _, p := range ch.Rows {
		if p.NoLeader && !p.From.Before(v.From) && !p.To.After(v.To) {
			o.To = p.To
		}
	}
	return o
}

// lookBack finds how much earlier an outage can have begun. A leader that is killed or paused logs nothing.
func (o *Outage) lookBack(all Leadership) {
	before := all.During(o.From.Add(-1), o.From.Add(-1))
	if len(before) == 0 || before[0].Led != LedByUnknown {
		return
	}

	unknown := before[0]
	o.unknownBefore = o.From.Sub(unknown.From)
	o.mayBeLonger = o.mayBeLonger || o.unknownBefore > resolution

	isFirstSpan := all[0].Led == LedByUnknown && all[0].To.Equal(unknown.To) // then the outage can be older than the logs
	if o.mayBeLonger && !isFirstSpan {
		o.EarliestFrom = unknown.From
	}
}
