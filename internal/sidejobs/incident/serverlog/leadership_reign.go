package serverlog

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// leaderReign is the time in which a server has the role of leader, by its own lines. Its chronicle begins and ends it.
// The spans say for how much of that time it is known to have led.
type leaderReign struct {
	leader string
	term   uint64    // 0 if its start is not in the log
	lines  eventList // that it wrote as the leader
	left   *Event    // its first line in another role; nil if the log ends first
	end    *Event    // that line, or an earlier one that shows the end
	proven bool      // one of its lines cannot have been written after its end
	how    reignEnd
	cause  *Event       // the line that says why it ended, if there is one
	next   *leaderReign // the next one in the cluster
	number int          // among all in the cluster

	contested bool // a timeout or an outage goes with its end, so that was no transfer
}

// reignEnd is how a leadership ended.
type reignEnd int

const (
	endUnseen    reignEnd = iota // the log ends first
	endMissing                   // in lines that the log lacks
	endStopped                   // the server stopped or crashed
	endLease                     // it heard from no quorum
	endNewerTerm                 // a peer answered with a newer term
	endDisk                      // it could not store entries
	endOnPurpose                 // it transferred the leadership, or removed itself
	endSilently                  // it became a follower without a reason: a request had a newer term
)

// lost reports whether the lines show that the server ran on, and did not want to step down.
func (c *clusterLines) lost(r *leaderReign) bool {
	switch r.how {
	case endLease, endDisk:
		return true
	case endNewerTerm, endSilently:
		return r.contested || r.end.Kind == SteppedDown || c.history.clashes[r.term]
	case endMissing:
		return c.Server(r.leader).ShowsAt(r.end.At).Leading
	}
	return false
}

func (r *leaderReign) start() *Event { return r.lines[0] }

// open reports whether the server still has the role before the line with an order.
func (r *leaderReign) open(order int) bool { return r.left == nil || r.left.order >= order }

// provesReign reports whether a line cannot have been written long after a step-down.
func provesReign(e *Event) bool { return e.hasTrait(leading) || e.Kind == Pipelining }

// lastProof returns the last such line, or else the first line.
func (r *leaderReign) lastProof() *Event { return cmp.Or(r.lines.lastWhere(provesReign), r.start()) }

// isWonAgain reports whether a line tells of the win with which a reign has just begun. The reign may be nil.
// Raft logs "election won" and then its new state, and an application can log it after the first failed requests.
func (r *leaderReign) isWonAgain(e *Event) bool {
	if r == nil || !e.hasTrait(winning) {
		return false
	}

	first := r.start()
	return e.Kind == BecameLeader && first.Kind == Won || e.Kind == NowLeads && !first.hasTrait(winning)
}

// followReign marks the lines at which a server takes or leaves the role of leader. The chronicle gets those back in cite.
func (c *chronicle) followReign(m *chronicleServer, e *Event, isSameWin bool) {
	r := m.reign
	isBack := !m.Shows.Leading && !m.deposedAt.IsZero() && e.Role == Leader && provesReign(e) && e.At.Sub(m.deposedAt) > maxError
	switch {
	case isSameWin:
		e.marks |= beginsReign
	case r == nil && e.Kind == SteppedDown, r != nil && (e.hasTrait(winning) || isBack && r.start().At.Before(m.deposedAt)):
		e.marks |= beginsReign | endsReign
	case r == nil:
		if e.hasTrait(winning) || e.Role == Leader && e.hasTrait(leading|replicating) {
			e.marks |= beginsReign
		}
	case e.Role != Leader && e.Role != "", e.Kind == Launched:
		e.marks |= endsReign
	}

	if r != nil && !r.proven && provesReign(e) && (isSameWin || !e.hasTrait(winning)) {
		c.prove(r)
	}
}

// cite takes a line that followReign has marked, once it has its place among the events.
func (c *chronicle) cite(e *Event) {
	m := c.byName[e.Server]
	begins, ends := e.marks&beginsReign != 0, e.marks&endsReign != 0
	if ends && m.reign != nil {
		c.leave(m, e)
	}
	if !begins {
		return
	}

	if m.reign != nil { // the second line of its win
		if e.Kind == BecameLeader {
			m.reign.lines = eventList{e}
		}
		return
	}

	r := &leaderReign{leader: m.Name, lines: eventList{e}, number: c.reignCount}
	if e.hasTrait(winning) {
		r.term = e.Term
	}
	m.reign = r
	c.reigns = append(c.reigns, r)
	c.reignCount++

	if provesReign(e) {
		c.prove(r)
	}
	if e.Kind == SteppedDown { // only its last line shows it
		c.leave(m, e)
	}
}

func (c *chronicle) leave(m *chronicleServer, e *Event) {
	r := m.reign
	r.left = e
	m.reign = nil

	isChallenged := e.marks&endsLate != 0 || slices.ContainsFunc(c.members, func(other *chronicleServer) bool { return other.timedOut })
	r.contested = isChallenged && c.contestedAt.Sub(r.start().At) > maxDelay
}

// contest records a timeout or the beginning of an outage. A transfer has neither, before its step-down or in the vacancy after it.
func (c *chronicle) contest(at time.Time) {
	c.contestedAt = later(c.contestedAt, at)

	since := at
	if c.vacancy != nil {
		since = c.vacancy.From
	}
	if n := len(c.reigns); n > 0 {
		r := c.reigns[n-1]
		r.contested = r.contested || r.left != nil && !since.After(r.left.At)
	}
}

// prove makes a reign the successor of the earlier ones that have none. Without aligned clocks, those can be of a later term.
func (c *chronicle) prove(r *leaderReign) {
	r.proven = true
	for _, earlier := range slices.Backward(c.reigns) {
		if earlier.number+maxLogs < r.number {
			return
		}

		isCloser := earlier.number < r.number && (earlier.next == nil || earlier.next.number > r.number)
		if isCloser && (r.term == 0 || r.term > earlier.term) {
			earlier.next = r
		}
	}
}

// explain gives a reign the lines that remain of it, and finds out why it ended, unless the lines around its end are thinned.
func (r *leaderReign) explain(own eventList, settled int) {
	rest := own.after(r.start())
	if r.left != nil {
		rest = rest.before(r.left.order)
	}
	r.lines = append(r.lines[:1:1], rest.where(func(e *Event) bool { return e.Role == Leader })...)
	if !r.open(settled) {
		return
	}

	r.end = nil
	r.cause = nil
	r.how = endUnseen
	if r.left != nil {
		r.finish(r.left, own.after(r.left))
	}
	r.endAtNewerTerm(own)
}

// endAtNewerTerm ends a leadership at an answer with a newer term, if the log lacks the step-down, as one without INFO does.
func (r *leaderReign) endAtNewerTerm(own eventList) {
	if r.how != endUnseen && r.how != endMissing && r.how != endStopped {
		return
	}
	for _, e := range own.from(r.lastProof().order) {
		if e == r.end {
			return
		}
		if e.Kind == PeerNewerTerm {
			r.how, r.cause, r.end = endNewerTerm, e, e
			return
		}
	}
}

// finish records the line that ends a leadership, and finds out why.
func (r *leaderReign) finish(end *Event, next eventList) {
	r.end = end
	switch {
	case end.marks&whileLeaving != 0 && end.Kind != Launched:
		r.how, r.cause = endOnPurpose, end
	case end.Kind == Started || end.Kind == Launched || endsProcess(end.Kind):
		r.how = endStopped
	case end.Kind == SteppedDown && end.Reason == NoQuorum:
		r.how, r.cause = endLease, end
	case end.Kind == SteppedDown && end.Reason != NewerTerm:
		r.how, r.cause = endOnPurpose, end
	case end.Kind != BecameFollower && end.Kind != SteppedDown && !isLeaderNews(end.Kind):
		r.how = endMissing
	default:
		// The lines of different goroutines can change places.
		r.findCause(append(r.lines.during(end.At.Add(-time.Second), end.At), next[:min(len(next), 8)].during(end.At, end.At)...))
	}
}

// findCause looks among the lines around a step-down for one that explains it.
func (r *leaderReign) findCause(recent eventList) {
	switch {
	case recent.ofKind(Transferring, HandsOver) != nil:
		r.how, r.cause = endOnPurpose, recent.ofKind(Transferring, HandsOver).last()
	case recent.ofKind(PeerNewerTerm) != nil:
		r.how, r.cause = endNewerTerm, recent.ofKind(PeerNewerTerm).first()
	case recent.where(failsToCommit) != nil:
		r.how, r.cause = endDisk, recent.lastWhere(failsToCommit)
	default:
		r.how, r.cause = endSilently, recent.ofKind(AskedInNewerTerm).lastWhere(func(e *Event) bool { return !e.PreVote })
	}
}

// failsToCommit reports whether a line is of the one disk error at which a leader steps down (raft.go, dispatchLogs).
func failsToCommit(e *Event) bool {
	return e.Kind == DiskFailed && strings.Contains(e.Line.Text, "to commit logs")
}

// silent returns the last line about each peer that did not answer before the lease expired.
func (r *leaderReign) silent() (lines eventList) {
	for _, e := range slices.Backward(r.lines.ofKind(NoContact).during(r.end.At.Add(-maxDelay), r.end.At)) {
		if !slices.Contains(lines.names(peerOf), e.Peer) {
			lines = append(lines, e)
		}
	}
	return lines
}

// longSilent returns the last line about each other peer, if that is a failure. Raft only warns of a silence for three leases,
// and then logs it as DEBUG (raft.go, checkLeaderLease).
func (r *leaderReign) longSilent(silent eventList) (lines eventList) {
	recent := r.lines.withTrait(answered|unanswered).during(r.end.At.Add(-repeatWindow), r.end.At)
	for _, about := range recent.groups(peerOf) {
		last := slices.MaxFunc(about, func(a, b *Event) int { return cmp.Or(a.Until.Compare(b.Until), inOrder(a, b)) })
		hasAnswered := about.withTrait(answered) != nil && about.withTrait(answered).last().order > last.order
		isOnlySlow := last.Kind == NoContact && (silent == nil || last.Silence < 2*shortest(silent))
		if last.IsFailure() && !hasAnswered && !isOnlySlow && !slices.Contains(silent.names(peerOf), last.Peer) {
			lines = append(lines, last)
		}
	}
	return lines
}

// lingerMax is how long a former leader can go on sending heartbeats to a follower that fails. They only stop when the backoff
// of its AppendEntries ends, which doubles up to 10.24 s (replication.go, replicate).
const lingerMax = 11 * time.Second

// beginsBackoff reports whether a failed request can be the first one in a row.
func beginsBackoff(e *Event) bool {
	_, backoff, isLogged := strings.Cut(e.Line.Text, "backoff time=")
	return !isLogged || strings.HasPrefix(backoff, "10ms")
}

// showsOffice reports whether a line shows that its server leads, whatever came before it.
func showsOffice(e *Event) bool {
	return provesReign(e) || e.hasTrait(replicating) && e.Count > 2 && (e.Until.Sub(e.At) > lingerMax || beginsBackoff(e))
}
