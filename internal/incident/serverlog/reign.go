package serverlog

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// reign is one server's leadership, as far as its own lines show it.
type reign struct {
	leader string
	term   uint64 // 0 if its start is not in the log
	lines  events // that it wrote as the leader
	left   *Event // its first line in another role; nil if the log ends first
	end    *Event // that line, or an earlier one that shows the end
	proven bool   // one of its lines cannot have been written after its end
	how    ending
	cause  *Event // the line that says why it ended, if there is one
	next   *reign // the next one in the cluster
	number int    // among all in the cluster
}

// ending is how a leadership ended.
type ending int

const (
	endUnseen    ending = iota // the log ends first
	endMissing                 // in lines that the log lacks
	endStopped                 // the server stopped or crashed
	endLease                   // it heard from no quorum
	endNewerTerm               // a peer answered with a newer term
	endDisk                    // it could not store entries
	endOnPurpose               // it transferred the leadership, or removed itself
	endSilently                // it became a follower without a reason: a request had a newer term
)

// lost reports whether the server ran on and did not want to step down.
func (r *reign) lost() bool {
	return r.how != endUnseen && r.how != endStopped && r.how != endOnPurpose
}

func (r *reign) start() *Event { return r.lines[0] }

// open reports whether the server still has the role before the line with an order.
func (r *reign) open(order int) bool { return r.left == nil || r.left.order >= order }

// provesReign reports whether a line cannot have been written long after a step-down.
func provesReign(e *Event) bool { return e.is(leading) || e.Kind == Pipelining }

// lastProof returns the last such line, or else the first line.
func (r *reign) lastProof() *Event { return cmp.Or(r.lines.lastWhere(provesReign), r.start()) }

// findReigns returns the leaderships by time. Of those that began in settled lines, only some remain: see settleReigns.
func (c *scene) findReigns() []*reign {
	all, settled := slices.Clone(c.past.reigns), c.history.settled
	open := map[string]*reign{}
	for _, r := range all {
		end := settled
		if r.open(settled) {
			r.end, r.left, r.how, r.cause, open[r.leader] = nil, nil, endUnseen, nil, r
		} else {
			end = r.left.order
		}
		rest := c.by[r.leader].after(r.start()).before(end)
		r.lines = append(r.lines[:1:1], rest.where(func(e *Event) bool { return e.Role == Leader })...)
		if r.next != nil && r.next.start().order >= settled {
			r.next = nil
		}
	}
	for _, v := range c.servers {
		all = append(all, c.newReigns(v, open[v.Name])...)
	}
	for _, r := range all {
		if r.open(settled) {
			r.endAtNewerTerm(c.by[r.leader])
		}
	}
	fresh := all[len(c.past.reigns):]
	slices.SortFunc(fresh, func(a, b *reign) int { return inOrder(a.start(), b.start()) })
	for i, r := range fresh {
		r.number = c.past.reignCount + i
	}
	for i, r := range all {
		// Without aligned clocks, a later line can be of an earlier term.
		for _, next := range all[i+1:] {
			if r.next != nil || next.number > r.number+maxLogs {
				break
			}
			if next.proven && (next.term == 0 || next.term > r.term) {
				r.next = next
			}
		}
	}
	return all
}

// endAtNewerTerm ends a leadership at an answer with a newer term, if the log lacks the step-down, as one without INFO does.
func (r *reign) endAtNewerTerm(own events) {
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

// newReigns returns the leaderships of a server that begin after the settled lines. r is the one that it has there, or nil.
func (c *scene) newReigns(v *Server, r *reign) (all []*reign) {
	lines := c.by[v.Name].from(c.history.settled)
	for i, e := range lines {
		if r != nil && e.Kind == BecameLeader && r.lastProof().Kind == Won {
			r.lines = events{e} // both lines tell of one win
			continue
		}
		if r != nil && (e.Role != Leader && e.Role != "" || e.is(winning)) {
			r.proven = r.proven || e.Kind == SteppedDown
			r.finish(e, lines[i+1:])
			if r = nil; !e.is(winning) {
				continue
			}
		}
		switch {
		case r != nil && e.Role == Leader:
			r.lines, r.proven = append(r.lines, e), r.proven || provesReign(e)
		case e.is(winning), e.Kind == SteppedDown, e.Role == Leader && e.is(leading|replicating):
			r = &reign{leader: v.Name, lines: events{e}, proven: provesReign(e)}
			if all = append(all, r); e.is(winning) {
				r.term = e.Term
			} else if e.Kind == SteppedDown { // only its last line shows it
				r.finish(e, nil)
				r = nil
			}
		}
	}
	return all
}

// finish records the line that ends a leadership, and finds out why.
func (r *reign) finish(end *Event, next events) {
	r.end, r.left = end, end
	switch {
	case end.marks&whileLeaving != 0 && end.Kind != Launched:
		r.how, r.cause = endOnPurpose, end
	case end.Kind == Started || end.Kind == Launched || endsProcess(end.Kind):
		r.how = endStopped
	case end.Kind == SteppedDown && end.Reason == NoQuorum:
		r.how, r.cause = endLease, end
	case end.Kind == SteppedDown && end.Reason != NewerTerm:
		r.how, r.cause = endOnPurpose, end
	case end.Kind != BecameFollower && end.Kind != SteppedDown:
		r.how = endMissing
	default:
		// The lines of different goroutines can change places.
		r.findCause(append(r.lines.during(end.At.Add(-time.Second), end.At), next[:min(len(next), 8)].during(end.At, end.At)...))
	}
}

// findCause looks among the lines around a step-down for one that explains it.
func (r *reign) findCause(recent events) {
	switch {
	case recent.of(Transferring) != nil:
		r.how, r.cause = endOnPurpose, recent.of(Transferring).last()
	case recent.of(PeerNewerTerm) != nil:
		r.how, r.cause = endNewerTerm, recent.of(PeerNewerTerm).first()
	case recent.where(failsToCommit) != nil:
		r.how, r.cause = endDisk, recent.lastWhere(failsToCommit)
	default:
		r.how, r.cause = endSilently, recent.of(AskedInNewerTerm).lastWhere(func(e *Event) bool { return !e.PreVote })
	}
}

// failsToCommit reports whether a line is of the one disk error at which a leader steps down (raft.go, dispatchLogs).
func failsToCommit(e *Event) bool {
	return e.Kind == DiskFailed && strings.Contains(e.Line.Text, "to commit logs")
}

// silent returns the last line about each peer that did not answer before the lease expired.
func (r *reign) silent() (lines events) {
	for _, e := range slices.Backward(r.lines.of(NoContact).during(r.end.At.Add(-maxDelay), r.end.At)) {
		if !slices.Contains(lines.names(peerOf), e.Peer) {
			lines = append(lines, e)
		}
	}
	return lines
}

// longSilent returns the last line about each other peer, if that is a failure. Raft only warns of a silence for three leases,
// and then logs it as DEBUG (raft.go, checkLeaderLease).
func (r *reign) longSilent(silent events) (lines events) {
	recent := r.lines.having(answered|unanswered).during(r.end.At.Add(-repeatWindow), r.end.At)
	for _, about := range recent.groups(peerOf) {
		last := slices.MaxFunc(about, func(a, b *Event) int { return cmp.Or(a.Until.Compare(b.Until), inOrder(a, b)) })
		hasAnswered := about.having(answered) != nil && about.having(answered).last().order > last.order
		isOnlySlow := last.Kind == NoContact && (silent == nil || last.Silence < 2*shortest(silent))
		if last.IsFailure() && !hasAnswered && !isOnlySlow && !slices.Contains(silent.names(peerOf), last.Peer) {
			lines = append(lines, last)
		}
	}
	return lines
}
