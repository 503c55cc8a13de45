package serverlog

import (
	"cmp"
	"slices"
	"time"
)

// vacancy is a time in which the lines show no leader. When it ends, only the parts remain in which they rule one out.
type vacancy struct {
	Outage
	first    *moment
	planned  bool // it follows a start, a transfer or an orderly stop
	troubled bool // a line in it cannot be of a transfer
	repeats  bool // an election in it has timed out
	counts   bool // it is an outage; only known once it has ended

	last          *member // the leader before it, if a line tells
	followsLeader bool    // that one is known to have led until it began
	beganEarlier  bool    // than its first line: no leader is known before it, or only that one's next start shows it
	noticedLate   bool    // its first line is of a campaign, which comes a timeout after the leader is gone

	doubted *member  // a leader that may still be one, because only a follower has timed out
	namedBy *member  // that follower, if it names this leader
	stirred citation // the first sign since then that the leader runs

	proven         []provenPart
	isProven       bool // the last part lasts until now
	unprovenRounds int  // since then
	nextCheck      time.Time
}

// provenPart is a time in which the lines rule out a leader.
type provenPart struct{ from, to citation }

// partsMax limits the memory for a vacancy.
const partsMax = 32

// length is 0 for nil.
func (v *vacancy) length() time.Duration {
	if v == nil {
		return 0
	}
	return v.Duration()
}

// isWorthTelling reports whether the length of a vacancy, which may be nil, says more than how long its last campaign took.
func (v *vacancy) isWorthTelling() bool {
	return v.length() >= time.Millisecond && (v.counts || !v.beganEarlier)
}

// outage needs the first moment.
func (v *vacancy) outage() *Outage {
	return &Outage{From: v.From, To: v.To, Ongoing: v.Ongoing, cause: changeAt(v.first)}
}

func (v *vacancy) stir(e *Event) {
	if v.stirred.at.IsZero() {
		v.stirred = citationOf(e)
	}
}

// leaderStirs reports whether the doubted leader has shown that it runs, at a time when its log would have had a step-down.
func (v *vacancy) leaderStirs() bool {
	return v.doubted != nil && !v.stirred.at.IsZero() && v.doubted.Shows.Leading && v.doubted.ShowsAt(v.stirred.at).Leading
}

// vacate begins a vacancy, unless there is one.
func (c *chronicle) vacate(e *Event, planned bool) {
	if c.vacancy == nil {
		last := cmp.Or(c.byName[e.Leader], c.lastLeader)
		c.vacancy = &vacancy{Outage: Outage{From: e.At, To: e.At}, planned: planned, last: last}
		c.vacancy.beganEarlier = last == nil || !planned && (e.Kind == Launched || e.Kind == Started)
		c.vacancy.noticedLate = !planned && (e.is(newRound) || e.Kind == HeartbeatTimeout || e.Reason == Vote)
		c.vacancy.followsLeader = e.Kind == HeartbeatTimeout && e.Leader != "" || last != nil && e.At.Sub(last.proof.at) <= c.detection
	}

	v := c.vacancy
	v.troubled = v.troubled || e.is(complaint) && e.Kind != PeerNewerTerm && (e.Reason != Vote || c.leader != nil)
	c.leader = nil
	c.changed = true
}

// reviewVacancy draws the conclusions from the time that has passed before a line.
func (c *chronicle) reviewVacancy(now time.Time) {
	switch v := c.vacancy; {
	case v.leaderStirs() && now.Sub(v.stirred.at) > briefSilence:
		c.withdrawDoubt(v.stirred)
	case v.isProven && now.After(v.nextCheck):
		v.isProven = c.nobodyLeads(now)
		v.nextCheck = now.Add(maxDelay)
	case !v.isProven && len(v.proven) == partsMax:
		c.endVacancy(now, nil)
	}
}

// proveVacancy extends the proven time up to a line of m, if it can.
func (c *chronicle) proveVacancy(m *member, e *Event) {
	v := c.vacancy
	v.To = e.At
	if !v.isProven && e.Kind == ElectionTimeout {
		v.unprovenRounds++
	}
	if !v.isProven && !c.nobodyLeads(e.At) {
		return
	}

	// However long a campaign takes, it shows no leader if the next one of the same candidacy does not either.
	n := len(v.proven)
	isNextRound := n > 0 && v.unprovenRounds <= 1 && e.Role == Candidate && m.Shows.Warnings && !m.candidateSince.After(v.proven[n-1].to.at)
	if !v.isProven && !isNextRound {
		v.proven = append(v.proven, provenPart{from: citationOf(e)})
	}

	v.isProven = true
	v.unprovenRounds = 0
	v.proven[len(v.proven)-1].to = citationOf(e)
}

// momentsOf returns the moments that lie in a vacancy.
func (c *chronicle) momentsOf(v *vacancy) []*moment {
	return slices.DeleteFunc(slices.Clone(c.since(v.From)), func(then *moment) bool { return then.vacancy != v })
}

// withdrawDoubt rewrites a vacancy in which the leader has turned out to be running.
func (c *chronicle) withdrawDoubt(proof citation) {
	leader := c.vacancy.doubted
	for _, m := range c.members {
		if m.failure != nil && m.failure.caller != leader {
			c.eraseFailure(m)
		}
	}

	doubtful := c.momentsOf(c.vacancy)
	rewrite(doubtful, leader, StateSilent, StateLeads)
	for _, then := range doubtful {
		then.vacancy = nil
		then.leader = leader
	}

	leader.leads = true
	leader.missed = false
	leader.timedOut = false
	leader.ledUntil = later(leader.ledUntil, proof.at)
	leader.proof = citation{leader.ledUntil, proof.server, proof.line}
	leader.unprovenUntil = time.Time{}
	c.leader = leader
	c.vacancy = nil
	c.changed = true
}

// endVacancy keeps the proven parts of the vacancy, or all of it. It returns the vacancy if all of it remains.
// The line that ends it may be nil.
func (c *chronicle) endVacancy(now time.Time, by *Event) *vacancy {
	v := c.vacancy
	if v == nil {
		return nil
	}

	isWin := by != nil && by.is(winning)
	v.isProven = v.isProven && (isWin || v.Ongoing) // any other sign of a leader can come late
	isWhole := v.isProven && len(v.proven) == 1 && c.beginsProven(v, v.proven[0]) || isWin && c.provesVacancy(by)

	v.To = now
	c.vacancy = nil
	c.changed = true
	if v.doubted != nil {
		c.retract(v.doubted)
	}

	if isWhole {
		c.count(v)
		return v
	}
	if v.troubled && !v.planned { // it may have been an outage
		c.tally.addTime(v.From, v.To)
		c.tally.addUnproven(v)
	}
	c.keepProven(v)
	return nil
}

// beginsProven reports whether a part of a vacancy comes as soon as the servers can notice that the leader is gone.
func (c *chronicle) beginsProven(v *vacancy, part provenPart) bool {
	return part.from.at.Sub(v.From) <= c.detection
}

// keepProven replaces a vacancy that has ended by its proven parts.
func (c *chronicle) keepProven(v *vacancy) {
	for _, then := range c.momentsOf(v) {
		then.vacancy = nil
	}

	for i, proven := range v.proven {
		lasts := v.isProven && i == len(v.proven)-1
		isBrief := proven.to.at.Sub(proven.from.at) <= briefSilence
		isInstant := proven.to.at.Equal(v.From)
		if isBrief && (isInstant || !v.troubled || v.planned || !v.followsLeader || i > 0) && !lasts {
			continue
		}

		part := &vacancy{Outage: Outage{From: v.From, To: proven.to.at}, first: v.first, planned: v.planned, troubled: v.troubled}
		if i > 0 || !c.beginsProven(v, proven) || v.first == nil {
			part.From = proven.from.at
			part.first = c.splitAt(proven.from, vacancyBegins)
		}

		var end *moment
		if lasts {
			part.To = v.To
			part.Ongoing = v.Ongoing
		} else {
			end = c.splitAt(proven.to, vacancyEnds)
		}

		moments := c.since(part.From)
		for _, then := range moments[max(slices.Index(moments, part.first), 0):] {
			if then == end || then.at.After(part.To) {
				break
			}
			then.vacancy = part
		}
		c.count(part)
	}
}

// splitAt returns a new moment at a line. It is not among the others if that time is no longer known.
func (c *chronicle) splitAt(cited citation, why variant) *moment {
	split := &moment{at: cited.at, kind: ChangeSilence, line: Event{Server: cited.server, Line: cited.line}}
	if after := c.noteEarlier(ChangeSilence, nil, cited); after != nil {
		split = after[0]
	}
	split.variant = why
	return split
}

// count adds a proven vacancy to the tally.
func (c *chronicle) count(v *vacancy) {
	switch {
	case v.Ongoing && c.endsInShutdown() && !v.From.Before(c.firstStop()):
		v.planned = true
	case v.Ongoing && c.mayBeUnloggedStop(v):
		c.endsAbruptly = true
	case v.Ongoing:
		v.counts = !v.planned || v.Duration() > c.detection
	default:
		v.counts = !v.planned || v.Duration() > maxSplitVote
	}

	if v.counts {
		c.contest(v.From)
	}
	c.tally.add(v)
}

// mayBeUnloggedStop reports whether all logs end just as the leader steps down without a complaint. Some programs log no stop.
func (c *chronicle) mayBeUnloggedStop(v *vacancy) bool {
	runsOn := func(m *member) bool { return m.stillRuns(v.From.Add(briefFailure)) }
	isStepDown := v.first != nil && (v.first.line.Kind == BecameFollower || isLeaderNews(v.first.line.Kind))
	return isStepDown && !v.troubled && v.Duration() < briefSilence && !slices.ContainsFunc(c.members, runsOn)
}

// outageTally sums up the vacancies.
type outageTally struct {
	outages  int
	worst    *vacancy
	election time.Duration // the longest vacancy that is no outage
	times    []Outage      // of the outages, also unproven ones. In a long log, some are joined with the time between them
	end      time.Time     // the latest of those

	openLoss    *Outage // the longest time after a lost quorum in which the lines neither show a leader nor rule one out
	lastVacancy *Outage // in which the logs end, if it is no outage
}

func (t *outageTally) addUnproven(v *vacancy) {
	isLoss := v.first != nil && v.first.line.Reason == NoQuorum && v.Duration() > maxError
	if isLoss && (t.openLoss == nil || v.Duration() > t.openLoss.Duration()) {
		t.openLoss = v.outage()
	}
}

func (t *outageTally) add(v *vacancy) {
	if !v.counts {
		if !v.Ongoing {
			t.election = max(t.election, v.Duration())
		} else if v.first != nil {
			t.lastVacancy = v.outage()
		}
		return
	}

	t.outages++
	if v.Ongoing || v.length() >= t.worst.length() {
		t.worst = v
	}
	t.addTime(v.From, v.To)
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
