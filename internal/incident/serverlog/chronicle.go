package serverlog

import (
	"cmp"
	"slices"
	"time"
)

// chronicle follows the servers of one scene through all their lines, before any are thinned out. It makes the Chronology, marks
// the lines that only their past explains, and knows which troubles have ended.
//
// Logs often tell late what has happened: that a server was killed only shows at its next start. So it can rewrite its moments.
// chronicle_life.go follows the processes, chronicle_leader.go the leader, and chronicle_contact.go who answers whom.
type chronicle struct {
	members []*member // the first columnsMax have a column
	byName  map[string]*member
	covered bool // each server has a log in which a win would show

	moments []*moment // by time
	omitted int
	end     time.Time // of the last line so far
	changed bool      // the current line may have changed a state

	leader     *member // nil if nobody is known to lead
	lastLeader *member
	handover   time.Time // when a follower last became a candidate without a timeout, as in a transfer
	vacancy    *vacancy  // nil unless the lines show that nobody leads
	tally      outageTally

	nextExpiry time.Time // before this, no failure or vacancy expires
}

// columnsMax is how many servers a chronology shows.
const columnsMax = 9

// member is what a chronicle knows of a server.
type member struct {
	*server
	column  int  // -1 if it has none
	verbose bool // its log has lines of the level INFO

	lifetime
	leadership
	contact

	campaignedAt time.Time
	round        time.Duration // between its last two campaigns

	last  Event     // its newest line; only the times, the kind, the role and the line
	heard time.Time // when its lines end, with their repeats
	pause Gap       // the last one between its lines
}

// moment is a change, with the states from there on.
type moment struct {
	at      time.Time
	kind    ChangeKind
	subject *member
	line    Event
	variant variant
	follows *vacancy // that it ends
	hidden  bool     // a later line has shown that it does not matter

	standing
	vacancy *vacancy  // that it lies in
	until   time.Time // if the next moment was dropped
}

// standing is what is known of each column.
type standing struct {
	states [columnsMax]State
	called [columnsMax]bool // see contact.called
}

// variant is what a change means beyond its line.
type variant uint8

const (
	startsSealed      variant = 1 << iota
	startsUnannounced         // its log shows orderly stops, and has none before this start
	failuresEnd               // without an answer
)

// presumed is the state of a server that no line shows as running or failing. It is up while a leader calls it without complaint,
// and else silent.
const presumed State = "presumed"

// chroniclesOf returns the chronicle of each server with a log. Its scenes are those of scenesOf.
func chroniclesOf(all []*server) map[string]*chronicle {
	type scene struct {
		cluster int
		file    string
	}
	byScene := map[scene]*chronicle{}
	byServer := map[string]*chronicle{}
	for _, v := range all {
		if !v.HasLog() {
			continue
		}

		key := scene{v.Cluster, sayIf(v.untimed, v.Files[0])}
		if byScene[key] == nil {
			byScene[key] = newChronicle(all, v.Cluster)
		}
		byServer[v.Name] = byScene[key]
	}
	return byServer
}

func newChronicle(all []*server, cluster int) *chronicle {
	c := &chronicle{byName: map[string]*member{}, covered: true}
	for _, v := range all {
		if v.Cluster == cluster {
			m := &member{server: v, column: -1, verbose: v.hasInfo}
			c.members = append(c.members, m)
			c.byName[v.Name] = m
			c.covered = c.covered && m.verbose && !v.untimed
		}
	}

	slices.SortStableFunc(c.members, func(a, b *member) int { return min(len(b.Files), 1) - min(len(a.Files), 1) })
	shown := c.members[:min(len(c.members), columnsMax)]
	slices.SortFunc(shown, func(a, b *member) int { return cmp.Compare(a.Name, b.Name) })
	for i, m := range shown {
		m.column = i
	}
	return c
}

// read takes the next line, which m wrote.
func (c *chronicle) read(m *member, rec *record) {
	e := &rec.Event
	if !e.At.Before(c.nextExpiry) {
		c.expire(e.At)
	}
	c.end = later(c.end, e.Until)
	if e.Kind == NeighborFailed {
		return
	}

	if e.At.Sub(m.heard) > maxDelay {
		m.pause = Gap{From: m.heard, To: e.At}
	}
	if m.lapsed && !isAlarm(e.Kind) {
		m.lapsed = false
		c.changed = true
	}
	c.followProcess(m, rec)
	c.followLeader(m, e)
	if e.Peer != "" && e.Peer != m.Name {
		c.followContact(m, c.byName[e.Peer], e)
	}
	if c.changed {
		c.noteState(m, e)
	}

	m.last.At = e.At
	m.last.Until = e.Until
	m.last.Kind = e.Kind
	m.last.Role = e.Role
	m.last.Line = e.Line
	m.heard = later(m.heard, e.Until)
}

// stateOf returns the state of a server now.
func (c *chronicle) stateOf(m *member) State {
	switch {
	case m.leads:
		return StateLeads
	case m.removed && !m.life.isLeaving():
		return StateRemoved
	case m.life == lifeDead:
		return StateDown
	case m.life == lifeStopping, m.life == lifeStopped:
		return StateStopped
	case m.life == lifeSealing, m.life == lifeSealed:
		return StateSealed
	case m.life == lifeLaunched:
		return StateStarting
	case m.failure != nil && m.failure.campaigns:
		return StateCutOff
	case m.failure != nil:
		return StateUnreachable
	case m.missed, m.lapsed:
		return StateSilent
	case m.life == lifeRunning:
		return StateUp
	case m.called:
		return presumed
	}
	return StateUnknown
}

func (c *chronicle) standing() (now standing) {
	for i, m := range c.members[:min(len(c.members), columnsMax)] {
		now.states[i] = c.stateOf(m)
		now.called[i] = m.called
	}
	return now
}

// note adds a moment for the current line.
func (c *chronicle) note(kind ChangeKind, subject *member, e *Event) *moment {
	if len(c.moments) >= momentsMax {
		c.dropMoments()
	}

	now := &moment{at: e.At, kind: kind, subject: subject, line: *e, standing: c.standing(), vacancy: c.vacancy}
	if c.vacancy != nil && c.vacancy.first == nil {
		c.vacancy.first = now
	}
	c.moments = append(c.moments, now)
	c.changed = false
	return now
}

// noteState makes sure that the newest moment has the current states. One line can have several effects, and so can the lines
// that a server writes at once.
func (c *chronicle) noteState(m *member, e *Event) {
	c.changed = false
	now := c.standing()
	n := len(c.moments)
	if n == 0 {
		c.note(ChangeOther, m, e)
		return
	}

	newest := c.moments[n-1]
	switch {
	case newest.standing == now && newest.vacancy == c.vacancy:
	case e.At.Sub(newest.at) <= maxDelay && newest.line.Server == m.Name && newest.vacancy == c.vacancy:
		newest.standing = now
	default:
		c.note(ChangeOther, m, e)
	}
}

// since returns the moments that begin at or after a time.
func (c *chronicle) since(at time.Time) []*moment {
	i, _ := slices.BinarySearchFunc(c.moments, at, func(m *moment, at time.Time) int { return m.at.Compare(at) })
	return c.moments[i:]
}

// noteEarlier adds a moment for a line that has only now turned out to matter. It returns nil if that time is no longer known.
func (c *chronicle) noteEarlier(kind ChangeKind, subject *member, e *Event, at time.Time) *moment {
	i := len(c.moments) - len(c.since(at.Add(1)))
	if i == 0 || !c.moments[i-1].until.IsZero() {
		return nil
	}

	before := c.moments[i-1]
	earlier := &moment{at: at, kind: kind, subject: subject, line: *e, standing: before.standing, vacancy: before.vacancy}
	c.moments = slices.Insert(c.moments, i, earlier)
	return earlier
}

// rewrite replaces a state of a server in some moments.
func rewrite(moments []*moment, m *member, old, now State) {
	for _, then := range moments {
		if m.column >= 0 && then.states[m.column] == old {
			then.states[m.column] = now
		}
	}
}

// expire ends the failures and the vacancy that no line has confirmed for long.
func (c *chronicle) expire(now time.Time) {
	c.nextExpiry = now.Add(time.Second)
	for _, m := range c.members {
		if m.failure != nil && now.Sub(m.failure.last.Until) > repeatWindow {
			c.expireFailure(m)
		}
	}
	c.expireVacancy(now)
}

// momentsMax limits the memory for a long log, and momentsKept is how many of the older half remain at that limit.
const (
	momentsMax  = 1024
	momentsKept = 128
)

// dropMoments removes the older moments that matter least.
func (c *chronicle) dropMoments() {
	old := c.moments[:momentsMax/2]
	ranked := slices.Clone(old)
	slices.SortStableFunc(ranked, func(a, b *moment) int {
		return cmp.Or(cmp.Compare(weightOf(b), weightOf(a)), cmp.Compare(b.vacancy.length(), a.vacancy.length()))
	})
	dropped := map[*moment]bool{}
	for _, m := range ranked[momentsKept:] {
		dropped[m] = true
		if !m.hidden {
			c.omitted++
		}
	}

	for i, m := range old[1:] {
		if dropped[m] && old[i].until.IsZero() {
			old[i].until = m.at
		}
	}
	c.moments = slices.DeleteFunc(c.moments, func(m *moment) bool { return dropped[m] })
}
