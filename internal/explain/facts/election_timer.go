package facts

import (
	"time"

	"raftscope/internal/base/bounds"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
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

// NodeTimeouts are a node's HeartbeatTimeout, ElectionTimeout and LeaderLeaseTimeout.
type NodeTimeouts struct{ Heartbeat, Election, Lease sm.Time }

// TimeoutsOf returns the timeouts of a node, after the commands reload and timeouts. They are zero if the run does not record them.
func TimeoutsOf(v replay.View, node string) NodeTimeouts {
	c, ok := v.Settings(node)
	life := v.Newest(catalog.Node, node)
	if !ok || !life.Known() {
		return NodeTimeouts{}
	}
	// Raft only reads the lease when it starts, and it must not exceed the HeartbeatTimeout.
	first, _ := v.Timeline().At(life.BornEvent()).Settings(node)
	lease := min(sm.Time(c.LeaderLeaseTimeout), scaled(first.HeartbeatTimeout, life.AtBirth()))
	return NodeTimeouts{scaled(c.HeartbeatTimeout, life), scaled(c.ElectionTimeout, life), lease}
}

// ShortenedLease returns the LeaderLeaseTimeout with which a node would start now. ok is false if that is the cluster's own.
func ShortenedLease(v replay.View, node string) (lease sm.Time, ok bool) {
	factor := 1.0 // a node that is down has no life that shows it
	for _, f := range v.Injected().On(faultlist.Timeouts, faultlist.Target{Node: node}) {
		factor = f.Command.(grammar.Timeouts).Factor
	}
	c, _ := v.Settings(node)
	lease = scaledBy(c.HeartbeatTimeout, factor)
	return lease, lease < sm.Time(c.LeaderLeaseTimeout)
}

func scaled(timeout time.Duration, life replay.MachineView) sm.Time {
	return scaledBy(timeout, float64(catalog.ParseFactor(life.Text(catalog.AttrTimeouts))))
}

func scaledBy(timeout time.Duration, factor float64) sm.Time {
	return max(sm.Time(float64(timeout)*factor), sm.Time(bounds.TimeoutMin))
}

// HeartbeatInterval returns the shortest time between two heartbeats of a leader, or 0 if that is not known.
func HeartbeatInterval(v replay.View, leader string) sm.Time {
	r := v.Newest(catalog.Replication, leader)
	if leader == "" || !r.Known() {
		return 0
	}
	if now := TimeoutsOf(v, leader).Heartbeat; now != TimeoutsOf(ViewBefore(v, r), leader).Heartbeat {
		return now / 10 // the attribute is from before a reload
	}
	return sm.Time(r.Number(catalog.AttrHeartbeatEvery))
}

// Most runs have no events for heartbeats. So this file gives bounds for a node's last contact.

// TimeBounds are the earliest and the latest time at which something happens.
type TimeBounds struct{ Lo, Hi sm.Time }

// Exact reports whether the time is known.
func (b TimeBounds) Exact() bool { return b.Lo == b.Hi }

// atLeast returns the bounds of the later of two times.
func (b TimeBounds) atLeast(at sm.Time) TimeBounds { return TimeBounds{max(b.Lo, at), max(b.Hi, at)} }

// contactsBack limits the search among a node's newest messages.
const contactsBack = 64

// lastContact returns when a follower last accepted a leader's request, or granted a vote. Zero is never.
func lastContact(v replay.View, n replay.NodeState) (b TimeBounds) {
	//raftscope:covers handlingKind
	for _, kind := range []*sm.Kind{catalog.AppendFollower, catalog.Install, catalog.Vote} {
		for m := range v.Recent(kind, n.Name, contactsBack) {
			isPreVote := kind == catalog.Vote && IsPreVote(m)
			if m.Life() == n.Life && m.StateName() == catalog.Done && !isPreVote {
				b = b.atLeast(m.Since())
			}
		}
	}
	switch c := OptionsOf(v); {
	case !c.Quiet:
	case n.Leader != "":
		b = b.atLeast(sureHeartbeat(v, n))
		b.Hi = max(b.Hi, LastChance(v, n.Name, n.Leader))
	default: // it may have had heartbeats until it forgot its leader
		if forgot, ok := v.FieldChange(n.Name, []replay.NodeField{replay.FieldLeader}); ok {
			b.Hi = max(b.Hi, v.Timeline().Event(forgot.Event).At)
		}
	}
	return b
}

// LastChance returns the latest time at which a node can have got a message without events from a peer.
func LastChance(v replay.View, node, peer string) sm.Time {
	c := OptionsOf(v)
	return min(v.Now(), lastSend(v, node, peer)+sm.Time(c.Net.Hi))
}

// lastSend returns the latest time at which such a message can have left.
func lastSend(v replay.View, node, peer string) sm.Time {
	at, follows := v.Now(), v.Node(node).Role == catalog.Follower
	if life := v.Newest(catalog.Node, peer); life.Known() && (!life.Open() || follows && life.State() != catalog.NodeLeader) {
		at = life.Since()
	}
	if v.IsCut(peer, node) {
		at = min(at, lastCutOrHeal(v))
	}
	if v.Node(peer).Frozen {
		froze := SetAt(v.Newest(catalog.Node, peer), catalog.AttrFrozen)
		at = min(at, v.Timeline().Event(froze).At)
	}
	return at
}

func lastCutOrHeal(v replay.View) sm.Time {
	if cuts := v.CutCommands(); len(cuts) > 0 {
		return v.Timeline().Event(int(cuts[len(cuts)-1])).At
	}
	return 0
}

// sureHeartbeat returns a time since which a follower must have had a heartbeat, or zero. After each answer, its leader waits
// at most a fifth of the HeartbeatTimeout (replication.go, heartbeat). But a lost heartbeat delays the next one by the RPC
// timeout and a backoff, so the link must have been intact for that long.
func sureHeartbeat(v replay.View, n replay.NodeState) sm.Time {
	end := lastSend(v, n.Name, n.Leader) - 1
	then := v.Timeline().AtTime(end).Later(end)
	if !v.Records().Repeatable || !getsHeartbeats(then, n.Leader, n.Name) || then.IsCut(n.Name, n.Leader) {
		return 0
	}
	c := OptionsOf(v)
	timeout, elected := TimeoutsOf(then, n.Leader).Heartbeat, then.Newest(catalog.Node, n.Leader).Since()
	disturbed := max(lastCutOrHeal(then), v.Newest(catalog.Node, n.Name).Since())
	if m := NewestTo(v, catalog.Heartbeat, n.Leader, n.Name, contactsBack); m.Known() && m.Fault().Verb != "" {
		if disturbed = max(disturbed, m.Since()); m.Open() {
			return 0
		}
	}
	at := end - timeout/5 - 2*sm.Time(c.Net.Hi)
	if at < elected || disturbed >= max(elected, end-sm.Time(c.RPCTimeout)-timeout) {
		return 0
	}
	return at
}

// getsHeartbeats reports whether no known fault keeps a leader's heartbeats from a node.
func getsHeartbeats(v replay.View, leader, node string) bool {
	if !HearsLeader(v, leader, node) || v.Node(node).Frozen {
		return false
	}
	m := NewestTo(v, catalog.Heartbeat, leader, node, contactsBack)
	if !IsOpen(m) || m.StateName() != catalog.Sent {
		return true
	}
	_, lost := v.Lost(m.Machine)
	return !lost && !m.IsHeld()
}

// RefusesAfterSilence reports whether a follower refused a candidate of a later term for the sake of its leader, although that
// leader had surely been silent for a whole HeartbeatTimeout. vote is the handler of the request.
func RefusesAfterSilence(t *replay.Timeline, vote replay.MachineView) bool {
	if !IsKind(vote, catalog.Vote) || !IsIn(vote, catalog.Rejected) || RejectionOf(vote).Cause != catalog.RejectHasLeader {
		return false
	}

	v := t.At(LastMove(vote) + 1)
	n := v.Node(vote.Node())
	showsContacts := t.Records().Repeatable && !MayLackAnswers(v)
	if !showsContacts || n.Role != catalog.Follower || n.Leader == "" || vote.Number(catalog.AttrTerm) <= n.Term {
		return false
	}

	heard := lastContact(v, n).Hi
	if request := v.Newest(catalog.AppendFollower, n.Name); request.Known() { // it may be rejected or unfinished
		heard = max(heard, request.Since())
	}
	timeout := TimeoutsOf(v, n.Name).Heartbeat
	return timeout > 0 && v.Now()-heard > timeout
}
