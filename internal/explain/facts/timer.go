package facts

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ElectionTimer says when a follower or a candidate starts its next election, if nothing reaches it before.
//
// Unlike in the Raft paper, a heartbeat does not restart a follower's timer. That fires every one to two HeartbeatTimeouts, and
// only then does raft check whether the last contact is one HeartbeatTimeout old (raft.go, runFollower). A candidate's
// timer fires after one to two ElectionTimeouts (runCandidate). No event has these random deadlines.
type ElectionTimer struct {
	Candidate bool
	Timeout   sm.Time
	Contact   TimeBounds // a follower's last one; zero is never
	Campaigns TimeBounds // raft is late if its main goroutine is blocked then
	Fires     sm.Time    // next; zero without a [TimerReading]

	since sm.Time // when the node entered its role, or its round of the election
}

// TimerReading is what raft's memory held at a moment.
type TimerReading struct {
	At, Fires, Contact sm.Time
	Timeout            sm.Time // of the [ElectionTimer] then
}

// CanTimeOut reports whether a timer can make a node campaign, and the run records its timeouts.
func CanTimeOut(v replay.View, n replay.NodeState) bool {
	waits := n.Up && !n.Paused && !n.Stopping && (n.Role == catalog.Follower || n.Role == catalog.Candidate)
	return v.Records().SimulatedNetwork && waits && v.Quorum(n.Name).HasVote() && YieldsTo(v, n) == "" && !v.Restoring(n.Name).Known()
}

// YieldsTo returns the node that must win before a follower may campaign, because of the cluster's option leader. It is "" otherwise.
func YieldsTo(v replay.View, n replay.NodeState) string {
	c := OptionsOf(v)
	if c.Leader == n.Name || n.Role != catalog.Follower || v.Newest(catalog.Replication, "").Known() {
		return ""
	}
	return c.Leader
}

// MissesHeartbeats reports whether a node is a candidate, or a follower that no leader reaches.
func MissesHeartbeats(v replay.View, n replay.NodeState) bool {
	return n.Role == catalog.Candidate || n.Role == catalog.Follower && !getsHeartbeats(v, n.Leader, n.Name) && !getsHeartbeats(v, v.NewestLeader(), n.Name)
}

// TimerOf returns what the events say about the timer of a follower or a candidate.
func TimerOf(v replay.View, n replay.NodeState) ElectionTimer {
	run, life := v.Timeline(), v.Newest(catalog.Node, n.Name)
	t := ElectionTimer{Candidate: n.Role == catalog.Candidate, since: life.Since()}
	if e := v.Newest(catalog.Election, n.Name); t.Candidate && e.Known() {
		t.since = max(t.since, e.Since())
	}
	timeout := func(at replay.View) sm.Time {
		if t.Candidate {
			return TimeoutsOf(at, n.Name).Election
		}
		return TimeoutsOf(at, n.Name).Heartbeat
	}
	t.Timeout = timeout(v)
	first := timeout(run.At(max(life.BornEvent()+1, run.AtTime(t.since-1).Events()))) // a longer timeout does not restart the timer
	t.Campaigns = TimeBounds{t.since + min(first, t.Timeout), max(t.since, setupEnd(v, n.Name)) + 2*t.Timeout}
	if t.Candidate {
		if first != t.Timeout { // raft may have kept the old timer, or restarted it at the change
			t.Campaigns.Hi = max(t.Campaigns.Hi+2*(first-t.Timeout), v.Now()+2*t.Timeout)
		}
		return t
	}
	if t.Contact = lastContact(v, n); t.Contact.Lo > 0 {
		t.Campaigns.Lo = max(t.Campaigns.Lo, t.Contact.Lo+t.Timeout)
	}
	if t.Contact.Hi > 0 { // the timer can fire just too early, and then draw its longest wait
		t.Campaigns.Hi = max(t.Campaigns.Hi, t.Contact.Hi+3*t.Timeout)
	}
	return t
}

// setupEnd returns when a node last wrote its term or vote, or restored a snapshot. The timer of a role starts after that.
func setupEnd(v replay.View, node string) (at sm.Time) {
	for _, kind := range []*sm.Kind{catalog.Meta, catalog.Restore} {
		if m := v.Newest(kind, node); IsOpen(m) {
			at = max(at, v.Now(), m.Due())
		} else if m.Known() {
			at = max(at, m.Since())
		}
	}
	return at
}

// With returns the timer of the time now, narrowed by a reading. It ignores a reading of another timer.
func (t ElectionTimer) With(r TimerReading, now sm.Time) ElectionTimer {
	if r.Fires == 0 || r.At < t.since || r.At > now || r.Timeout != t.Timeout {
		return t
	}
	if r.Fires > now {
		t.Fires = r.Fires
	}
	if t.Contact.Hi <= r.At {
		t.Contact = TimeBounds{r.Contact, r.Contact}
	}
	t.Contact = t.Contact.atLeast(r.Contact)
	tooOld := func(contact sm.Time) bool { return contact == 0 || r.Fires-contact >= t.Timeout }
	switch {
	case t.Candidate, tooOld(t.Contact.Hi):
		t.Campaigns = TimeBounds{r.Fires, r.Fires}
	case t.Contact.Hi > r.Fires: // it may have fired many times
	case tooOld(t.Contact.Lo):
		t.Campaigns = TimeBounds{r.Fires, min(t.Campaigns.Hi, r.Fires+2*t.Timeout)}
	default:
		t.Campaigns = TimeBounds{r.Fires + t.Timeout, r.Fires + 2*t.Timeout}
	}
	return t
}
