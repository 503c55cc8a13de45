package serverlog

import (
	"cmp"
	"slices"
	"time"
)

// chronicle follows the servers of one scene through all their lines, before any are thinned out. It alone decides who led.
// It makes the Leadership and the Chronology, marks the lines that only their past explains, and knows which troubles have ended.
//
// Logs often tell late what has happened: that a server was killed only shows at its next start. So it can rewrite its moments.
// The files chronicle_*.go follow the processes, their data, the leader, the times without one, and who answers whom.
type chronicle struct {
	members []*member // the first columnsMax have a column
	byName  map[string]*member
	covered bool // each server has a log in which a win would show

	releveled []*member // whose level changes

	moments []*moment // by time
	unused  []*moment // that were dropped, to save the garbage collector's work
	omitted int
	end     time.Time // of the last line so far
	changed bool      // the current line may have changed a state

	leader     *member // nil if nobody is known to lead
	lastLeader *member
	handover   time.Time // when a follower last became a candidate without a timeout, as in a transfer
	vacancy    *vacancy  // nil unless the lines show that nobody leads
	tally      outageTally
	spans      Leadership // only complete after the last line

	reigns      []*reign  // by time; of a long log, only those that the finders need
	reignCount  int       // including the others
	contestedAt time.Time // of the last timeout or outage
	knowsVoters bool

	endsAbruptly bool // see mayBeUnloggedStop

	directories

	detection time.Duration // how long a follower can believe in a leader that is gone: three heartbeat timeouts
	round     time.Duration // how long a campaign can take, if that is longer

	nextExpiry time.Time // before this, no failure expires
}

// columnsMax is how many servers a chronology shows.
const columnsMax = 9

// member is what a chronicle knows of a server.
type member struct {
	*server
	column int      // -1 if it has none
	Shows  Coverage // at the current line, unlike that of its server

	deaths deathWatch
	lifetime
	leadership
	contact

	reign   *reign  // nil unless it has the role of leader by its own lines
	follows *member // as its application has last said

	hasNoVote      bool
	listensSince   time.Time // its first line, or its last start
	outUntil       time.Time // see showOut
	candidateSince time.Time
	timedOutAt     time.Time
	campaignedAt   time.Time
	refusedAt      time.Time     // when it last refused a candidate because of its leader
	leftOfficeAt   time.Time     // when its last reign ended
	round          time.Duration // between its last two campaigns

	lastKind Kind
	lastRole Role
	last     citation // its newest line, at the end of all repeats so far
	pause    Gap      // the last one between its lines
}

// citation is a line that may later turn out to begin a row. It is much smaller than its event.
type citation struct {
	at     time.Time
	server string
	line   Line
}

func citationOf(e *Event) citation { return citation{e.At, e.Server, e.Line} }

// moment is a change, with the states from there on.
type moment struct {
	at      time.Time
	kind    ChangeKind
	subject *member
	line    Event
	variant variant
	follows *vacancy // that it ends
	hidden  bool     // a later line has shown that it does not matter
	spanned bool     // it is part of the spans

	standing
	vacancy *vacancy  // that it lies in
	until   time.Time // if the next moment was dropped
}

// standing is what is known of each column.
type standing struct {
	leader *member // also one without a column
	states [columnsMax]State
	called [columnsMax]bool // see contact.called
}

// variant is what a change means beyond its line.
type variant uint16

const (
	startsSealed      variant = 1 << iota
	startsUnannounced         // its log shows orderly stops, and has none before this start
	failuresEnd               // without an answer
	proofEnds                 // that its subject leads
	vacancyBegins             // as far as it is proven
	vacancyEnds
	logBegins
	logEnds
	startedEarlier // at an unknown time
	diesLater      // see lifetime.diesLater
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
	c := &chronicle{byName: map[string]*member{}, covered: true, detection: 3 * defaultTimeout}
	for _, v := range all {
		if v.Cluster == cluster {
			m := &member{server: v, column: -1, Shows: v.Shows}
			if v.levels != nil {
				c.releveled = append(c.releveled, m)
			}
			c.members = append(c.members, m)
			c.byName[v.Name] = m
			c.covered = c.covered && v.Shows.Leading && v.levels == nil && !v.untimed
			c.detection = max(c.detection, 3*v.product.timeout)
			c.round = max(c.round, 2*v.product.election)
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
	c.followLevels(e.At)
	if !e.At.Before(c.nextExpiry) {
		c.expire(e.At)
	}
	c.end = later(c.end, e.Until)
	if e.Kind == NeighborFailed {
		return
	}

	if e.is(newRound) {
		c.measureRound(m, e)
	}
	if c.vacancy != nil {
		c.reviewVacancy(e.At)
	}
	if quiet := e.At.Sub(m.last.at); quiet > maxDelay {
		c.resume(m, e, quiet)
	}
	if m.leads {
		c.reviewSilence(m, e)
		c.vouchForItself(m, e)
	}
	if len(e.Members) > 0 {
		c.followVoters(e)
	}
	if m.lapsed && !isAlarm(e.Kind) {
		m.lapsed = false
		c.changed = true
	}
	if e.is(newRound | winning) {
		c.followTerms(e)
	}
	c.followProcess(m, rec)
	m.deaths.read(&m.Server, e)
	c.followLeader(m, e)
	if e.Peer != "" && e.Peer != m.Name {
		c.followContact(m, c.byName[e.Peer], e)
	}
	if c.changed {
		c.noteState(m, e)
	}

	m.lastKind = e.Kind
	m.lastRole = e.Role
	m.last = citation{later(m.last.at, c.steadyUntil(m, e)), m.Name, e.Line}
	if v := c.vacancy; v != nil && (e.is(newRound) || e.Reason == Vote || e.Role == Stopped || e.At.Equal(v.From)) {
		c.proveVacancy(m, e)
	}
}

// resume reads the first line of a server after a quiet time.
func (c *chronicle) resume(m *member, e *Event, quiet time.Duration) {
	m.pause = Gap{From: m.last.at, To: e.At}
	if m.last.at.IsZero() {
		m.listensSince = e.At
		m.wokeAt = e.At
		return
	}

	if quiet > briefSilence {
		m.wokeAt = e.At
		m.quietFrom = m.last.at
		m.beforeQuiet = m.proof
	}

	mayBeAfterStart := !m.wouldShowStart(e.At) && e.Kind != ElectionTimeout || e.Kind == Restoring || e.Kind == Restored
	mayHaveRestarted := mayBeAfterStart && !m.launches && quiet > c.detection
	if mayHaveRestarted && m.life == lifeRunning {
		c.fallSilent(m, c.detection, e.At)
		c.changed = true
	}
	if mayHaveRestarted && m.life == lifeStopped && !m.wouldShowStart(e.At) {
		c.doubtStop(m, e.At)
		c.setLife(m, lifeUnknown, e)
	}

	wasAbsent := mayHaveRestarted && m.lastAbsent.at.After(m.last.at)
	if wasAbsent && c.vacancy != nil && c.vacancy.doubted == m { // if it leads now, it has won again
		c.release(m, e)
	}
}

// stateOf returns the state of a server now.
func (c *chronicle) stateOf(m *member) State {
	switch {
	case m.leads:
		return StateLeads
	case m.removed && m.life != lifeDead:
		return StateRemoved
	case m.life == lifeDead && m.diesLater && m.failure == nil:
		return StateSilent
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
	now.leader = c.leader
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

	now := c.newMoment()
	*now = moment{at: e.At, kind: kind, subject: subject, vacancy: c.vacancy}
	now.line = *e
	now.standing = c.standing()
	if c.vacancy != nil && c.vacancy.first == nil {
		c.vacancy.first = now
	}
	c.moments = append(c.moments, now)
	c.changed = false
	return now
}

func (c *chronicle) newMoment() *moment {
	n := len(c.unused)
	if n == 0 {
		return new(moment)
	}

	m := c.unused[n-1]
	c.unused = c.unused[:n-1]
	return m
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

// noteEarlier adds a moment for a line that has only now turned out to matter, and returns the moments from there on.
// It returns nil if that time is no longer known.
func (c *chronicle) noteEarlier(kind ChangeKind, subject *member, cited citation) []*moment {
	i := len(c.moments) - len(c.since(cited.at.Add(1)))
	if i == 0 || !c.moments[i-1].until.IsZero() {
		return nil
	}

	before := c.moments[i-1]
	if before.kind == kind && before.subject == subject && before.at.Equal(cited.at) {
		return c.moments[i-1:]
	}

	earlier := c.newMoment()
	*earlier = moment{
		at: cited.at, kind: kind, subject: subject, line: Event{Server: cited.server, Line: cited.line},
		standing: before.standing, vacancy: before.vacancy,
	}
	c.moments = slices.Insert(c.moments, i, earlier)
	return c.moments[i:]
}

// rewrite replaces a state of a server in some moments.
func rewrite(moments []*moment, m *member, old, now State) {
	for _, then := range moments {
		if m.column >= 0 && then.states[m.column] == old {
			then.states[m.column] = now
		}
	}
}

// expire ends the failures that no line has confirmed for long.
func (c *chronicle) expire(now time.Time) {
	c.nextExpiry = now.Add(time.Second)
	for _, m := range c.members {
		switch f := m.failure; {
		case f == nil:
		case now.After(f.last.at.Add(c.patienceWith(f))):
			c.expireFailure(m)
		case !f.isWatched():
			c.expireOverdue(m, now)
		}
	}
}

// momentsMax limits the memory for a long log, and momentsKept is how many of the older half remain at that limit.
const (
	momentsMax  = 1024
	momentsKept = 128
)

// dropMoments removes the older moments that matter least.
func (c *chronicle) dropMoments() {
	type ranked struct {
		*moment
		index, weight int
		vacant        time.Duration
	}
	settled := c.moments[:momentsMax/2]
	if i := slices.IndexFunc(settled, func(m *moment) bool { return c.vacancy != nil && m.vacancy == c.vacancy }); i >= 0 {
		settled = settled[:i]
	}
	c.addSpans(settled)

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
		if !r.hidden {
			c.omitted++
		}
		if !c.refersTo(r.moment) {
			c.unused = append(c.unused, r.moment)
		}
		c.moments[r.index] = nil
	}
	c.moments = slices.DeleteFunc(c.moments, func(m *moment) bool { return m == nil })
}

// refersTo reports whether a moment is still needed after it is dropped.
func (c *chronicle) refersTo(m *moment) bool {
	beginsOutage := m.vacancy != nil && (m.vacancy == c.vacancy || m.vacancy == c.tally.worst)
	beginsFailure := m.subject != nil && m.subject.failure != nil && m.subject.failure.first == m
	return beginsOutage || beginsFailure || m.subject != nil && m.subject.unseal == m
}
