package serverlog

import (
	"slices"
	"time"
)

// leaderVacancy is a time in which no line shows a leader. It begins at the leader's dated step-down or stop, or when a majority
// campaigns or refuses connections. It ends at the next line that shows a leader.
type leaderVacancy struct {
	From, To time.Time
	first    *claimMoment
	last     *chronicleServer // the leader before it, if a line tells
	lastTerm uint64           // of that one, if its log tells
	majority absentVoters     // that begins it, if one does

	beganEarlier bool      // than its first line
	planned      bool      // it follows an orderly stop or a leave, or is the first election
	troubled     bool      // it has a line that a transfer would not have
	troubledFrom time.Time // the first timeout, if that came earlier
	stuck        bool      // more campaigns have failed than a split vote explains
	blocked      bool      // at the newest campaign, a majority could not follow a leader

	// The rest is only known once it has ended.
	watched    *stateClaim // that a win would be in the logs
	disproved  bool        // a server has led in it after all
	mistaken   bool        // the last leader has, so it was none
	certain    bool        // no missing log or level can hide a leader
	lacksVoter bool        // a server that may vote has no log
	ongoing    bool
	counts     bool // as an outage
}

// length is 0 for nil.
func (v *leaderVacancy) length() time.Duration {
	if v == nil {
		return 0
	}
	return v.To.Sub(v.From)
}

// beginVacancy begins a vacancy after a leader, which may be nil.
func (c *chronicle) beginVacancy(last *chronicleServer, e *Event) *leaderVacancy {
	v := &leaderVacancy{From: e.At, To: e.At, troubledFrom: e.At, last: last}
	if last != nil {
		v.lastTerm = last.term
	}

	c.vacancy = v
	c.leader = nil
	c.changed = true
	return v
}

// endVacancy ends the vacancy at a line that shows a leader. It returns nil if there is none.
func (c *chronicle) endVacancy(e *Event) *leaderVacancy {
	v := c.vacancy
	if v == nil {
		return nil
	}

	v.To = e.At
	if c.byName[e.Server].wouldShowLeading(v.From) { // even if this line takes its vote
		v.watched = c.watchUntil(v, e.At)
	}
	if e.hasTrait(winning) {
		v.certain = c.covered
		if v.lastTerm > 0 && e.Term == v.lastTerm+1 { // no term lies between them
			v.watched = &stateClaim{from: v.From, last: citation{e.At, e.Line}}
		}
	}

	c.vacancy = nil
	c.changed = true
	c.count(v)
	return v
}

// closeVacancy ends the vacancy in which the logs end.
func (c *chronicle) closeVacancy(v *leaderVacancy) {
	v.To = c.end
	v.ongoing = true
	v.watched = c.watchUntil(v, c.end)
	v.disproved = c.overrides.doubtsEnd()

	staysBlocked := v.blocked && c.stillCampaigns()
	v.certain = c.covered || staysBlocked
	c.count(v)
}

// watchUntil returns the claim that each voter's log would show a win, from the beginning of a vacancy to at most some time.
func (c *chronicle) watchUntil(v *leaderVacancy, to time.Time) *stateClaim {
	watched := stateClaim{from: v.From, last: citation{at: to}}
	voters := 0
	for _, m := range c.members {
		if !m.votes() {
			continue
		}

		mayLead := m.lastRole == "" || m.reign != nil
		if mayLead || m.last.at.IsZero() || m.levels != nil || !m.wouldShowLeading(v.From) {
			return nil
		}

		voters++
		if end := m.watchEnd(); !end.After(watched.last.at) {
			watched.last = citation{end, m.last.line}
		}
	}

	if voters < max(c.voters(), 1) {
		return nil
	}
	return &watched
}

// watchEnd returns until when a server's log would show a win.
func (m *chronicleServer) watchEnd() time.Time {
	end := m.ends
	if !m.lastInfo.IsZero() { // see MayHideStart
		end = m.lastInfo
	}
	return end.Add(-m.Clock.Offset)
}

// noticeable is how long a planned change can leave clients without a leader before that counts as an outage.
// It only decides what is worth a headline: shorter times are reported too.
const noticeable = 5 * time.Second

// count decides whether a vacancy that has ended is an outage, and adds it to the tally.
func (c *chronicle) count(v *leaderVacancy) {
	if v.mistaken {
		return
	}

	v.disproved = v.disproved || c.entriesShowLeader(v)
	v.certain = v.certain || v.watched.reaches(v.To)
	v.certain = v.certain && !v.disproved
	v.lacksVoter = c.lacksVoter()

	isShutdown := v.ongoing && c.endsInShutdown() && !v.From.Before(c.firstStop())
	isUnplanned := v.troubled && !v.planned
	isFault := !isShutdown && (isUnplanned || v.stuck)
	if isFault {
		c.contest(v.From)
		c.tally.addTime(v.troubledFrom, v.To)
	}

	// Without a timeout, the logs may just lack the end of a transfer.
	lasts := v.troubled && v.certain && v.length() > noticeable
	isLong := lasts || v.watched.reaches(v.From.Add(noticeable))
	isNoticed := isLong && v.last != nil && !isShutdown
	v.counts = isFault || isNoticed
	c.tally.add(v)
}

// outageTally sums up the vacancies.
type outageTally struct {
	outages  int
	worst    *leaderVacancy
	election time.Duration // the longest vacancy that is no outage
	times    []Outage      // in which a fault has cost the leader. In a long log, some are joined with the time between them
	end      time.Time     // the latest of those
}

func (t *outageTally) add(v *leaderVacancy) {
	if !v.counts {
		if v.certain && !v.ongoing {
			t.election = max(t.election, v.length())
		}
		return
	}

	t.outages++
	if v.ongoing || v.length() >= t.worst.length() {
		t.worst = v
	}
}

func (t *outageTally) addTime(from, to time.Time) {
	if len(t.times) == momentsMax {
		for i := range momentsMax / 2 {
			t.times[i] = Outage{From: t.times[2*i].From, To: t.times[2*i+1].To}
		}
		t.times = t.times[:momentsMax/2]
	}
	t.times = append(t.times, Outage{From: from, To: to})
	t.end = later(t.end, to)
}

// overlaps reports whether a time touches an outage. Its first line comes a timeout after its cause.
func (t *outageTally) overlaps(from, to time.Time) bool {
	if from.After(t.end) {
		return false
	}
	for _, o := range slices.Backward(t.times) { // most questions are about the newest one
		if !from.After(o.To) && !to.Before(o.From.Add(-maxError)) {
			return true
		}
	}
	return false
}
