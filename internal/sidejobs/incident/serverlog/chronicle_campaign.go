package serverlog

import (
	"cmp"
	"slices"
	"time"
)

// candidacy is what the lines show of a server as a candidate.
type candidacy struct {
	campaigns *stateClaim // that it is one
	timedOut  bool        // in this candidacy, so that is no transfer
	retries   int         // in this candidacy

	campaignedAt time.Time
	roundsSince  time.Time // when the round before its current one began, or else the current one
}

// followCampaign reads what a line says about the candidacy of its server.
func (c *chronicle) followCampaign(m *chronicleServer, e *Event) {
	switch {
	case e.Kind == HeartbeatTimeout:
		c.endCandidacy(m)
		c.campaign(m, e)
	case e.hasTrait(newRound):
		c.campaign(m, e)
	case e.Role != Candidate:
		c.endCandidacy(m)
	}
}

func (c *chronicle) campaign(m *chronicleServer, e *Event) {
	isFirst := m.campaigns == nil
	isTimeout := e.Kind != BecameCandidate
	switch {
	case isFirst:
		m.roundsSince = e.At
	case isTimeout:
		m.roundsSince = m.campaignedAt
	}

	c.extend(&m.campaigns, e)
	m.campaignedAt = e.At
	m.hasNoVote = false
	if !isTimeout {
		return
	}

	m.timedOut = true
	c.contest(e.At)
	if e.Kind == ElectionTimeout {
		m.retries++
	}
	if m.run != nil {
		m.run.addCampaign(e.At)
	}
	if named := c.byName[e.Leader]; named != nil && named != c.missed {
		c.missed = named
		c.missedAt = e.At
	}
	if v := c.vacancy; v != nil {
		v.troubled = true
		v.stuck = v.stuck || m.retries >= minRounds
	}

	if e.Kind == HeartbeatTimeout {
		c.note(ChangeTimeout, m, e)
	}
}

func (c *chronicle) endCandidacy(m *chronicleServer) {
	if m.campaigns != nil {
		c.endCalls(m)
	}
	c.drop(&m.campaigns)
	m.timedOut = false
	m.retries = 0
}

// absentVoters are voters that cannot follow a leader.
type absentVoters struct {
	campaigning, refusing, idle []string
	missed                      string // the leader that a timeout names, if any
}

// findMajority begins a vacancy at a candidate's line, if a majority cannot follow a leader.
func (c *chronicle) findMajority(m *chronicleServer, e *Event) {
	if m.campaigns == nil || !m.timedOut {
		return
	}

	stillLeads := c.leader != nil && c.leader.leads.reaches(e.At)
	mayStillLead := c.vacancy == nil && c.missed != nil && c.missed.replicatesUntil.After(e.At)
	if stillLeads || mayStillLead {
		return
	}

	out := 0
	for _, other := range c.members {
		if other.isAbsentFor(m, e.At) {
			out++
		}
	}
	isMajority := out >= c.quorum()

	if c.vacancy == nil && isMajority {
		c.vacateByMajority(m, e)
	}
	if c.vacancy != nil {
		c.vacancy.blocked = isMajority
	}
}

// isAbsentFor reports whether a voter cannot follow a leader, by lines that are as recent as a candidate's last round.
// The rounds serve as the clock, because they scale with the cluster's timeouts.
func (m *chronicleServer) isAbsentFor(candidate *chronicleServer, now time.Time) bool {
	hasNoRaft := m.idle != nil && m.stage.lacksRaft() && m.wouldShowLeading(now)
	isAbsent := hasNoRaft || m.campaignsWith(candidate, now) || m.refuses.reaches(candidate.roundsSince)
	return isAbsent && m.votes()
}

func (m *chronicleServer) campaignsWith(candidate *chronicleServer, now time.Time) bool {
	if m.campaigns == nil {
		return false
	}
	return m.campaigns.reaches(candidate.roundsSince) || m.wouldShowLeading(now)
}

func (c *chronicle) vacateByMajority(m *chronicleServer, e *Event) {
	last := cmp.Or(c.missed, c.lastLeader)
	if c.leader != nil {
		c.depose(c.leader, e)
	}

	v := c.beginVacancy(last, e)
	v.troubled = true
	v.beganEarlier = true
	v.planned = last == nil || last.stage.isLeaving()
	if c.missed != nil {
		v.troubledFrom = c.missedAt
		v.majority.missed = c.missed.Name
	}

	for _, other := range c.members {
		switch {
		case !other.isAbsentFor(m, e.At):
		case other.campaignsWith(m, e.At):
			v.majority.campaigning = append(v.majority.campaigning, other.Name)
		case other.refuses != nil:
			v.majority.refusing = append(v.majority.refusing, other.Name)
		default:
			v.majority.idle = append(v.majority.idle, other.Name)
		}
	}
	c.note(ChangeTimeout, m, e).details = showsMajority
}

// stillCampaigns reports whether a server is a candidate when the logs end.
func (c *chronicle) stillCampaigns() bool {
	return slices.ContainsFunc(c.members, func(m *chronicleServer) bool { return m.campaigns.reaches(c.end.Add(-resolution)) })
}
