package inspect

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// No event has the deadline of one of raft's timers, and most runs leave out heartbeats. So this file gives bounds.

// timeouts are the options of a simulated cluster that its timers depend on.
type timeouts struct {
	facts.Timeouts
	net         sm.Time // the longest latency
	quiet       bool    // heartbeats have no events
	firstLeader string  // only this node campaigns, until it has won
}

// timeoutsOf returns the timeouts of a node. ok is false if the run does not record them.
func timeoutsOf(v replay.View, node string) (t timeouts, ok bool) {
	c, ok := recorded.Cluster(v.Timeline())
	return timeouts{
		Timeouts: facts.TimeoutsOf(v, node), net: sm.Time(c.Net.Hi), quiet: c.Quiet, firstLeader: c.Leader,
	}, ok && !v.Timeline().Dated()
}

func (in *inspector) timers(n replay.NodeState) {
	t, ok := timeoutsOf(in.v, n.Name)
	switch {
	case n.Role == catalog.Alone, n.Stopping:
	case !ok:
		in.add(textField("timers", "not recorded"))
	case n.Paused:
		in.add(textField("timers", "paused"))
	case n.Role == catalog.Leader:
		in.lease(n, t)
	case n.Role == catalog.Follower:
		in.heartbeatTimer(n, t)
	case n.Role == catalog.Candidate:
		if e := in.v.Newest(catalog.Election, n.Name); e.Known() && e.Open() {
			timeout := t.Election
			in.deadline("campaigns again", e.Since()+timeout, max(e.Since(), in.diskDone())+2*timeout)
		}
	}
}

// deadline adds a timer that fires between two times. Raft is late if its main goroutine waits, such as for the disk.
func (in *inspector) deadline(name string, earliest, latest sm.Time) {
	if now := in.v.Now(); latest < now {
		in.add(textField(name, "when raft next checks"))
	} else {
		in.add(Field{name + " in", Window{max(0, earliest-now), latest - now}})
	}
}

// diskDone returns when the node last wrote its term or vote. Raft only starts the timers of a role after that.
func (in *inspector) diskDone() sm.Time {
	switch write := in.v.Newest(catalog.Meta, in.m.Node()); {
	case !write.Known():
		return 0
	case write.Open():
		return max(in.v.Now(), write.Due())
	default:
		return write.Since()
	}
}

// lease adds when a leader has not heard from a majority for LeaderLeaseTimeout (raft.go, checkLeaderLease).
func (in *inspector) lease(n replay.NodeState, t timeouts) {
	q, voters := in.v.Quorum(n.Name), in.v.Voters(n.Name)
	needs := q.Needs()
	if q.HasVote() {
		needs--
	}
	earliest, latest := make([]sm.Time, 0, len(voters)), make([]sm.Time, 0, len(voters))
	for _, peer := range voters {
		if peer == n.Name {
			continue
		}
		contact := max(in.v.Progress(n.Name, peer).Contact, in.m.Since())
		earliest = append(earliest, contact)
		if t.quiet {
			contact = max(contact, in.lastChance(peer, t))
		}
		latest = append(latest, contact)
	}
	if needs == 0 || needs > len(latest) {
		return // it is its own majority
	}
	slices.Sort(earliest)
	slices.Sort(latest)
	from, to := earliest[len(earliest)-needs], latest[len(latest)-needs]
	in.deadline("lease ends", from+t.Lease, to+t.Lease)
	if from < to {
		in.remark(noHeartbeats)
	}
}

const noHeartbeats = "(heartbeats are not recorded)"

// lastChance returns the latest time at which a message without events can have come from a peer.
func (in *inspector) lastChance(peer string, t timeouts) sm.Time {
	v, node, at := in.v, in.m.Node(), in.v.Now()
	follows := in.m.State() == catalog.NodeFollower
	if life := v.Newest(catalog.Node, peer); life.Known() && (!life.Open() || follows && life.State() != catalog.NodeLeader) {
		at = min(at, life.Since()+t.net)
	}
	if cuts := v.CutCommands(); v.IsCut(peer, node) && len(cuts) > 0 {
		at = min(at, v.Timeline().Event(int(cuts[len(cuts)-1])).At+t.net)
	}
	return at
}

// heartbeatTimer adds when a follower has last heard from a leader, and when it would campaign. Raft looks every one to two
// HeartbeatTimeouts whether the last contact is older than one (raft.go, runFollower).
func (in *inspector) heartbeatTimer(n replay.NodeState, t timeouts) {
	now, timeout := in.v.Now(), t.Heartbeat
	from := max(in.m.Since(), in.lastAccepted(catalog.AppendFollower), in.lastAccepted(catalog.Install))
	to := from
	if t.quiet && n.Leader != "" {
		to = max(from, in.lastChance(n.Leader, t))
	} else if c, ok := in.v.FieldChange(n.Name, []replay.Field{replay.FieldLeader}); t.quiet && ok {
		to = max(from, in.v.Timeline().Event(c.Event).At)
	}
	if n.Leader == "" {
		in.add(textField("leader", "none"))
	} else {
		in.add(textField("leader", n.Leader), Field{"heard", Ago{now - to, now - from}})
	}
	switch {
	case !in.v.Quorum(n.Name).HasVote():
		in.add(textField("campaigns", "never: it is no voter"))
	case t.firstLeader != "" && t.firstLeader != n.Name && n.Leader == "" && !in.v.Newest(catalog.Replication, t.firstLeader).Known():
		in.add(textField("campaigns", "not before "+t.firstLeader+" has led"))
	case from < to && to == now:
		in.add(Field{"campaigns after", Silence{timeout, 3 * timeout}})
	default:
		granted := in.lastAccepted(catalog.Vote)
		in.deadline("campaigns", max(from, granted)+timeout, max(to, granted, in.diskDone())+3*timeout)
	}
	if from < to {
		in.remark(noHeartbeats)
	}
}

// lastAccepted returns when the node has last said yes to a request of a kind, which raft counts as contact. It is 0 if
// none of the newest ones is such a request.
func (in *inspector) lastAccepted(kind *sm.Kind) (at sm.Time) {
	const back = 64
	for m := range in.v.Recent(kind, in.m.Node(), back) {
		if m.StateName() == catalog.Done && (kind != catalog.Vote || catalog.ParseLabel(m.Label()).Form != catalog.LabelPreVote) {
			at = max(at, m.Since())
		}
	}
	return at
}
