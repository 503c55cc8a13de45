package facts

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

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
