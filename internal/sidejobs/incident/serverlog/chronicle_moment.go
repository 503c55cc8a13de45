package serverlog

import (
	"cmp"
	"slices"
	"time"
)

// claimMoment is a change, with the claims from there on.
type claimMoment struct {
	at      time.Time
	kind    ChangeKind
	subject *chronicleServer
	line    Event
	details changeDetails

	follows *leaderVacancy // that a win ends
	run     *failureRun    // that begins or ends here
	death   *undatedDeath  // that happens here or later

	activeClaims
	until time.Time // if the next moment was dropped
}

// changeDetails is what a change means beyond its line.
type changeDetails uint16

const (
	startsSealed      changeDetails = 1 << iota
	startsAgain                     // it has run before, and no line shows the end of that
	startsUnannounced               // the same, although its log would show an orderly stop
	logBegins                       // with a banner that can be much older
	lacksTime                       // the line is a banner, and the next time can be much later
	showsDeath                      // an undated one has happened by now
	showsMajority                   // see leaderVacancy.majority
	followsWin                      // a leader steps down although another one has won
)

// note adds a moment for the current line.
func (c *chronicle) note(kind ChangeKind, subject *chronicleServer, e *Event) *claimMoment {
	if len(c.moments) >= momentsMax {
		c.dropMoments()
	}

	now := c.newMoment()
	*now = claimMoment{at: e.At, kind: kind, subject: subject, line: *e, activeClaims: c.activeClaims()}
	if c.vacancy != nil && c.vacancy.first == nil {
		c.vacancy.first = now
	}
	c.moments = append(c.moments, now)
	c.changed = false
	return now
}

func (c *chronicle) newMoment() *claimMoment {
	n := len(c.unused)
	if n == 0 {
		return new(claimMoment)
	}

	m := c.unused[n-1]
	c.unused = c.unused[:n-1]
	return m
}

// noteState makes sure that the newest moment has the current claims. One line can have several effects.
func (c *chronicle) noteState(m *chronicleServer, e *Event) {
	if n := len(c.moments); n > 0 {
		newest := c.moments[n-1]
		if newest.at.Equal(e.At) && newest.line.Line == e.Line && newest.vacancy == c.vacancy {
			newest.activeClaims = c.activeClaims()
			c.changed = false
			return
		}
	}
	c.note(ChangeOther, m, e)
}

// momentsMax limits the memory for a long log, and momentsKept is how many of the older half remain at that limit.
const (
	momentsMax  = 1024
	momentsKept = 128
)

// dropMoments removes the older moments that matter least.
func (c *chronicle) dropMoments() {
	type ranked struct {
		*claimMoment
		index, weight int
		vacant        time.Duration
	}

	old := make([]ranked, momentsMax/2)
	for i, m := range c.moments[:len(old)] {
		old[i] = ranked{m, i, weightOf(m), m.vacancy.length()}
	}
	slices.SortFunc(old, func(a, b ranked) int {
		if a.weight != b.weight {
			return b.weight - a.weight
		}
		if a.vacant != b.vacant {
			return cmp.Compare(b.vacant, a.vacant)
		}
		return a.index - b.index
	})

	for _, r := range old[momentsKept:] {
		if r.index > 0 && c.moments[r.index-1] != nil && c.moments[r.index-1].until.IsZero() {
			c.moments[r.index-1].until = r.at
		}
		if r.kind != ChangeOther {
			c.omitted++
		}
		if !c.refersTo(r.claimMoment) {
			c.unused = append(c.unused, r.claimMoment)
		}
		c.moments[r.index] = nil
	}
	c.moments = slices.DeleteFunc(c.moments, func(m *claimMoment) bool { return m == nil })
}

// refersTo reports whether a moment is still needed after it is dropped.
func (c *chronicle) refersTo(m *claimMoment) bool {
	mayBeWorst := m.vacancy == c.vacancy || m.vacancy == c.tally.worst
	beginsOutage := m.beginsVacancy() && mayBeWorst
	return beginsOutage || m.subject.unseal == m
}

func (now *claimMoment) beginsVacancy() bool { return now.vacancy != nil && now.vacancy.first == now }
