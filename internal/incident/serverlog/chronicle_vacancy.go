package serverlog

import (
	"slices"
	"time"
)

// vacancy is a time in which the lines show no leader.
type vacancy struct {
	Outage
	first   *moment
	planned bool // it follows a start, a transfer or an orderly stop
	counts  bool // it is an outage; only known once it has ended

	doubted *member  // a leader that may still be one, because only a follower has timed out
	shown   citation // the last line that shows it

	// The last leader may have been down since its last line, unless a follower misses it only now.
	suspected *member
	lastLine  citation
}

// length is 0 for nil.
func (v *vacancy) length() time.Duration {
	if v == nil {
		return 0
	}
	return v.Duration()
}

func (v *vacancy) suspect(leader *member) {
	v.suspected = leader
	v.lastLine = leader.last
}

// vacate begins a vacancy, or makes one certain.
func (c *chronicle) vacate(e *Event, planned bool) {
	if c.vacancy == nil {
		c.vacancy = &vacancy{Outage: Outage{From: e.At}, planned: planned}
	}
	c.vacancy.doubted = nil
	c.vacancy.confirm(e)
	c.leader = nil
	c.changed = true
}

func (v *vacancy) confirm(e *Event) {
	v.To = e.At
	v.shown = citation{e.At, e.Server, e.Line}
}

// withdrawDoubt rewrites a vacancy in which the leader has turned out to be running.
func (c *chronicle) withdrawDoubt(e *Event) {
	v, leader := c.vacancy, c.vacancy.doubted
	doubtful := slices.DeleteFunc(slices.Clone(c.since(v.From)), func(then *moment) bool { return then.vacancy != v })
	for _, then := range doubtful {
		then.vacancy = nil
	}
	for _, m := range c.members {
		if m.failure != nil && m.failure.caller != leader {
			c.eraseFailure(m)
		}
	}
	rewrite(doubtful, leader, StateSilent, StateLeads)

	leader.leads = true
	leader.missed = false
	leader.timedOut = false
	leader.ledUntil = later(leader.ledUntil, e.At)
	c.leader = leader
	c.vacancy = nil
	c.changed = true
}

// expireVacancy ends a vacancy at its last campaign, if a server whose log would not show it may have won.
func (c *chronicle) expireVacancy(now time.Time) {
	v := c.vacancy
	if v == nil || c.covered || now.Sub(v.To) <= maxSplitVote {
		return
	}

	c.endVacancy(v.To)
	for _, then := range c.noteEarlier(ChangeSilence, nil, v.shown) {
		then.vacancy = nil
	}
}

// endVacancy returns the vacancy that it ends, or nil.
func (c *chronicle) endVacancy(at time.Time) *vacancy {
	v := c.vacancy
	if v == nil {
		return nil
	}

	v.To = at
	v.counts = v.counts || !v.planned || v.Duration() > maxSplitVote
	c.tally.add(v)
	c.vacancy = nil
	c.changed = true
	if v.suspected != nil {
		c.doubtLeader(v.suspected, v.lastLine, v.From)
	}
	return v
}

// doubtLeader takes back that a server led from its last line until a time.
func (c *chronicle) doubtLeader(m *member, last citation, until time.Time) {
	if until.Sub(last.at) <= time.Second {
		return
	}

	if after := c.noteEarlier(ChangeSilence, m, last); after != nil {
		rewrite(after[:len(after)-len(c.since(until.Add(1)))], m, StateLeads, StateSilent)
	}
}

// outageTally sums up the vacancies.
type outageTally struct {
	outages  int
	worst    *vacancy
	election time.Duration // the longest vacancy that is no outage
	times    []Outage      // in a long log, some are joined with the time between them
}

func (t *outageTally) add(v *vacancy) {
	if !v.counts {
		if !v.Ongoing {
			t.election = max(t.election, v.Duration())
		}
		return
	}

	t.outages++
	if v.Ongoing || v.length() >= t.worst.length() {
		t.worst = v
	}

	if len(t.times) == momentsMax {
		for i := range momentsMax / 2 {
			t.times[i] = Outage{From: t.times[2*i].From, To: t.times[2*i+1].To}
		}
		t.times = t.times[:momentsMax/2]
	}
	t.times = append(t.times, Outage{From: v.From, To: v.To})
}

// overlaps reports whether a time touches an outage. Its first line comes a timeout after its cause.
func (t *outageTally) overlaps(from, to time.Time) bool {
	return slices.ContainsFunc(t.times, func(o Outage) bool { return !from.After(o.To) && !to.Before(o.From.Add(-maxError)) })
}
