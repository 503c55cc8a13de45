package inspect

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func (in *inspector) timers(n replay.NodeState) {
	c, ok := in.v.Timeline().Options()
	switch {
	case n.Role == catalog.Alone, n.Stopping:
	case !ok, in.v.Records().Dates:
		in.addText("timers", "not recorded")
	case n.Paused:
		in.addText("timers", "paused")
	case n.Role == catalog.Leader:
		in.lease(n, c.Quiet)
	case n.Role == catalog.Follower:
		in.heartbeatTimer(n)
	case n.Role == catalog.Candidate:
		in.deadline("campaigns again", facts.TimerOf(in.v, n).Campaigns)
	}
}

// deadline adds a timer that fires between two times. Raft is late if its main goroutine waits, such as for the disk.
func (in *inspector) deadline(name string, at facts.TimeBounds) {
	if now := in.v.Now(); at.Hi < now {
		in.addText(name, "when raft next checks")
	} else {
		in.add(Field{name + " in", DurationBounds{max(0, at.Lo-now), at.Hi - now}})
	}
}

// lease adds when a leader has not heard from a majority for LeaderLeaseTimeout (raft.go, checkLeaderLease).
func (in *inspector) lease(n replay.NodeState, quiet bool) {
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
		if quiet {
			contact = max(contact, facts.LastChance(in.v, n.Name, peer))
		}
		latest = append(latest, contact)
	}
	if needs == 0 || needs > len(latest) {
		return // it is its own majority
	}
	slices.Sort(earliest)
	slices.Sort(latest)
	from, to := earliest[len(earliest)-needs], latest[len(latest)-needs]
	lease := facts.TimeoutsOf(in.v, n.Name).Lease
	in.deadline("lease ends", facts.TimeBounds{Lo: from + lease, Hi: to + lease})
	if from < to {
		in.remark(noHeartbeats)
	}
}

const noHeartbeats = "(heartbeats are not recorded)"

// heartbeatTimer adds when a follower has last heard from a leader, and when it would campaign.
func (in *inspector) heartbeatTimer(n replay.NodeState) {
	now, t := in.v.Now(), facts.TimerOf(in.v, n)
	from, to := max(t.Contact.Lo, in.m.Since()), max(t.Contact.Hi, in.m.Since())
	if n.Leader == "" {
		in.addText("leader", "none")
	} else {
		in.add(textField("leader", n.Leader), Field{"heard", elapsedBounds{now - to, now - from}})
	}
	switch first := facts.YieldsTo(in.v, n); {
	case !in.v.Quorum(n.Name).HasVote():
		in.addText("campaigns", "never: it is no voter")
	case first != "":
		in.addText("campaigns", "not before "+first+" has led")
	case from < to && to == now:
		in.add(Field{"campaigns after", silenceBounds{t.Timeout, 3 * t.Timeout}})
	default:
		in.deadline("campaigns", t.Campaigns)
	}
	if from < to {
		in.remark(noHeartbeats)
	}
}
