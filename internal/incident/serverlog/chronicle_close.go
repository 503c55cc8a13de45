package serverlog

import (
	"slices"
	"time"
)

// closeChronicles ends the chronicles after the last line. It returns the story's Chronology, or nil if it has none.
func (t *teller) closeChronicles() *Chronology {
	var all, timed []*chronicle
	for _, v := range t.logs {
		all = addNew(all, v.chronicle)
		if !v.untimed {
			timed = addNew(timed, v.chronicle)
		}
	}

	for _, c := range all {
		c.close()
	}
	if len(timed) != 1 || len(timed[0].moments) == 0 {
		return nil
	}
	return timed[0].chronology()
}

// close draws the conclusions from the lines that have not come.
func (c *chronicle) close() {
	c.expire(c.end)
	if v := c.vacancy; v != nil {
		v.Ongoing = true
		v.planned = c.endsInShutdown() && !v.From.Before(c.firstStop())
		v.To = c.end
		v.counts = !v.planned
		c.tally.add(v)
		if v.suspected != nil {
			c.doubtLeader(v.suspected, v.lastLine, v.From)
		}
	}

	for _, m := range c.members {
		if m.hasRestartedSinceFailure() {
			c.eraseFailure(m)
		}

		switch {
		case m.leads && c.end.Sub(m.last.at) > repeatWindow:
			c.doubtLeader(m, m.last, c.end)
		case m.life == lifeRunning:
			c.fallSilent(m, m.usualPause(), c.end)
		}
	}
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
	if c.lastLeader != nil {
		ch.LastLeader = c.lastLeader.Name
	}
	if c.endsInShutdown() {
		ch.Shutdown = c.firstStop()
	}
	if v := c.tally.worst; v != nil && v.first != nil {
		ch.Worst = &Outage{From: v.From, To: v.To, Ongoing: v.Ongoing, cause: changeAt(v.first)}
	}

	for i, now := range c.moments {
		p := periodAt(now, shown)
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
	}

	for i := range shown {
		state := now.states[i]
		if state == presumed && p.Leader != "" && now.called[i] {
			state = StateUp
		} else if state == presumed {
			state = StateSilent
		}
		p.States = append(p.States, state)
	}
	return p
}
