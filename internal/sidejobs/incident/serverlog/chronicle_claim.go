package serverlog

import "time"

// resolution is the precision of the coarsest logs. Lines of different servers can change places within it.
const resolution = time.Second

// citation is a line with a time that it shows. It is much smaller than its event.
type citation struct {
	at   time.Time
	line Line
}

// stateClaim is a state that holds from one line to the last line that confirms it. Nil is a claim that never holds.
//
// The moments share a claim for as long as no line contradicts it. So a confirmation reaches back to all of them.
type stateClaim struct {
	from time.Time
	last citation
}

// begin replaces a claim by one that begins at a line.
func (c *chronicle) begin(k **stateClaim, e *Event) {
	*k = &stateClaim{from: e.At, last: citation{e.At, e.Line}}
	c.changed = true
}

// drop ends a claim at its last confirmation.
func (c *chronicle) drop(k **stateClaim) {
	if *k != nil {
		*k = nil
		c.changed = true
	}
}

// extend confirms a claim until the last repeat of a line. It begins one if there is none.
func (c *chronicle) extend(k **stateClaim, e *Event) {
	if *k == nil {
		c.begin(k, e)
	}
	(*k).confirm(e.Until, e.Line)
}

func (k *stateClaim) confirm(at time.Time, line Line) {
	if k != nil && at.After(k.last.at) {
		k.last = citation{at, line}
	}
}

// reaches reports whether a claim is confirmed at a time or later.
func (k *stateClaim) reaches(at time.Time) bool { return k != nil && !k.last.at.Before(at) }

// outlastsBurst reports whether a claim rests on more than one instant. A leader that wakes from a pause blames all peers at once.
func (k *stateClaim) outlastsBurst() bool { return k != nil && k.last.at.Sub(k.from) > maxDelay }

// activeClaims is the claims that no line has contradicted yet.
type activeClaims struct {
	servers [columnsMax]serverClaims
	quorum  int // 0 if the voters are unknown

	leader  *chronicleServer // also one without a column
	leads   *stateClaim      // of that one
	vacancy *leaderVacancy
}

// serverClaims is the standing of one server. The fields of member describe the claims.
type serverClaims struct {
	stage  processStage
	votes  bool
	hasLog bool

	idle, leads, campaigns, unreached, refuses, removal *stateClaim
}

func (c *chronicle) activeClaims() activeClaims {
	now := activeClaims{leader: c.leader, vacancy: c.vacancy}
	if c.knowsVoters || c.covered || c.stored.voters() > 0 {
		now.quorum = c.quorum()
	}
	if c.leader != nil {
		now.leads = c.leader.leads
	}

	for i, m := range c.columns() {
		now.servers[i] = serverClaims{
			stage: m.stage, votes: m.votes(), hasLog: m.HasLog(),
			idle: m.idle, leads: m.leads, campaigns: m.campaigns, unreached: m.unreached, refuses: m.refuses, removal: m.removal,
		}
	}
	return now
}

// appendClaims appends the claims that are not nil.
func (s *activeClaims) appendClaims(all []*stateClaim) []*stateClaim {
	add := func(some ...*stateClaim) {
		for _, k := range some {
			if k != nil {
				all = append(all, k)
			}
		}
	}

	add(s.leads)
	for _, v := range s.servers {
		add(v.idle, v.leads, v.campaigns, v.unreached, v.refuses, v.removal)
	}
	if s.vacancy != nil {
		add(s.vacancy.watched)
	}
	return all
}

// stateAt returns what the claims say of a time. led says whether any server leads then.
func (v *serverClaims) stateAt(at time.Time, led bool) State {
	isUnreached := v.unreached.reaches(at) && v.unreached.outlastsBurst()
	switch {
	case v.leads.reaches(at):
		return StateLeads
	case v.idle.reaches(at):
		return v.stage.state()
	case v.removal.reaches(at):
		return StateRemoved
	case led && v.campaigns.reaches(at) && isUnreached:
		return StateCutOff
	case v.campaigns.reaches(at):
		return StateUp
	case v.campaigns != nil && !led: // it may still campaign, which would say more
		return StateSilent
	case isUnreached:
		return StateUnreachable
	case !v.hasLog:
		return StateUnknown
	}
	return StateSilent
}

// rulesOutLeader reports whether a win would be in the logs, or whether too few voters remain that could follow a leader.
// With trustsRefusals, a voter that refuses connections counts as down.
func (s *activeClaims) rulesOutLeader(at time.Time, trustsRefusals bool) bool {
	if s.vacancy == nil || s.vacancy.disproved {
		return false
	}

	out := 0
	for _, v := range s.servers {
		hasNoRaft := v.stage.lacksRaft() && v.idle.reaches(at)
		isOut := hasNoRaft || v.campaigns.reaches(at) || trustsRefusals && v.refuses.reaches(at)
		if v.votes && isOut {
			out++
		}
	}
	isMajority := s.quorum > 0 && out >= s.quorum
	return isMajority || s.vacancy.watched.reaches(at)
}
