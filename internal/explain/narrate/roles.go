package narrate

import (
	"slices"
	"time"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// describeRoles describes nodes that become leader, candidate or follower.
func (s *scene) describeRoles() {
	s.find(catalog.Node, "", "", func(c *change) {
		old := s.before.Node(c.node)
		switch {
		case c.entered(catalog.Leader):
			c.described = true
			s.describeLeader(c)
		case c.entered(catalog.Candidate):
			c.described = true
			s.describeCandidate(c, old)
		case c.entered(catalog.Follower) && old.Role == catalog.Leader:
			c.described = true
			s.say(rankRole, stepsDown(s.before, c.node), s.whySteppedDown(c.node, old))
		case c.entered(catalog.Follower):
			c.described = true
			s.describeLostElection(c, old)
		}
	})
}

// stepsDown says what a new follower was. before is the view before the change.
func stepsDown(before replay.View, node string) string {
	switch n := before.Node(node); {
	case n.Role == catalog.Leader:
		return node + " steps down as leader of term " + itoa(n.Term)
	case n.Role == catalog.Candidate:
		if e := before.Newest(catalog.Election, node); e.Known() && e.Life() == n.Life {
			return node + " gives up its election for " + e.Subject()
		}
	}
	return node + " follows again"
}

// describeLostElection describes a candidate that becomes follower.
func (s *scene) describeLostElection(c *change, old replay.NodeState) {
	lost := ""
	s.find(catalog.Election, c.node, catalog.Lost, func(e *change) {
		e.described = true
		lost = s.whyLost(e)
	})
	why := s.newerTerm(c.node, old)
	if why != "" {
		s.stepped = append(s.stepped, c.node)
	}
	s.say(rankRole, stepsDown(s.before, c.node), why, lost)
}

// whySteppedDown says why a leader stepped down, or "" if the events do not say.
func (s *scene) whySteppedDown(node string, old replay.NodeState) string {
	if why := s.newerTerm(node, old); why != "" {
		s.stepped = append(s.stepped, node)
		return why
	}
	if a := s.first(catalog.Append, node, catalog.Failed); a != nil {
		if a.m.DoneAnyway() {
			return ": its own disk reports an error"
		}
		return ": it cannot store entries on its own disk"
	}
	if s.logged(node, "failed to contact quorum of nodes") {
		var silent []string
		var longest time.Duration
		failed := ""
		for i := range s.events {
			if e := &s.events[i]; e.Node == node {
				if peer, t, ok := contact(e.Text); ok {
					d, _ := time.ParseDuration(t)
					least := ""
					if s.isFailedContact(node, peer, d) {
						least, failed = "at least ", ". The real silence is longer, because raft mistook a failed request for an answer"
					}
					silent = append(silent, "from "+peer+" for "+least+rounded(t))
					longest = max(longest, d)
				}
			}
		}
		if len(silent) > 0 {
			s.important = true
			s.say(rankSilence, node, " has heard nothing ", list(silent), failed, s.notDue(node, longest))
		}
		return ": its lease (LeaderLeaseTimeout) has expired"
	}
	if s.logged(node, "new leader elected, stepping down") {
		return ": while it made sure that it leads, a node of a newer term refused its heartbeat"
	}
	if m := s.lateRejection(node); m.Known() {
		_, peer := ends(m)
		return ": " + peer + "'s answer showed it a term newer than its " + itoa(old.Term)
	}
	return ownRequest(s.after, node)
}

// isFailedContact reports whether raft's last contact with the peer was a failed request on a
// pipeline. Raft counts it as contact, because pipelineDecode does not look at the error.
func (s *scene) isFailedContact(leader, peer string, silence time.Duration) bool {
	const back, near = 256, time.Millisecond
	for m := range s.after.Recent(catalog.AppendRPC, leader, back) {
		if _, to := ends(m); to != peer || m.StateName() != catalog.Failed || m.Number(catalog.AttrPipelined) == 0 {
			continue
		}
		if ago := time.Duration(s.at - m.Since()); (ago - silence).Abs() < near {
			return true
		}
	}
	return false
}

// notDue says that the leader had no heartbeat to send while its lease ran. Its lease is then too
// short for its HeartbeatTimeout.
func (s *scene) notDue(leader string, silence time.Duration) string {
	r := s.before.Newest(catalog.Replication, leader)
	if !r.Known() {
		return ""
	}
	every := time.Duration(r.Number(catalog.AttrHeartbeatEvery))
	if every <= silence {
		return ""
	}
	return ". But no heartbeat was due: it sends one every " + every.String() + " to " + (2 * every).String() +
		" (a tenth to a fifth of HeartbeatTimeout), and its lease is shorter than that"
}

// rounded rounds a duration from raft's log to milliseconds.
func rounded(t string) string {
	d, err := time.ParseDuration(t)
	if err != nil {
		return t
	}
	return d.Round(time.Millisecond).String()
}

// lateRejection finds a recent answer that showed the leader a newer term. The leader may step down
// later, if its main goroutine was busy.
func (s *scene) lateRejection(node string) replay.MachineView {
	const back = 256
	for i := s.from - 1; i >= max(0, s.from-back); i-- {
		e := s.t.Event(i)
		if e.Type != sm.Attributed || e.Node != node || e.Key != catalog.AttrReason {
			continue
		}
		m := s.after.Machine(e.Machine)
		if catalog.ParseRefusal(e.Text).Cause == catalog.RefuseNewerTerm && m.Known() && m.Kind().Model() == catalog.AppendRPC {
			return m
		}
	}
	return replay.MachineView{}
}

// awaitsLeader says how long a node that has just started waits for a leader.
func (s *scene) awaitsLeader(node string) string {
	if !s.after.Quorum(node).HasVote() {
		return "waits for a leader: it is not a voter, so it starts no election"
	}
	return "waits for a leader until its HeartbeatTimeout expires"
}

// writesMeta reports whether a node writes its term or its vote.
func (s *scene) writesMeta(node string) bool {
	return slices.ContainsFunc(s.changes, func(c *change) bool { return c.node == node && c.kind == catalog.Meta })
}
