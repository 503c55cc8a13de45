package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ElectionStalemate proves that no node can win an election until a fault ends. It only counts faults that leave raft no chance. So
// elections can also fail forever without one, for example if a rule drops the requests.
type ElectionStalemate struct {
	Out  []VoteReason // of the voters that can neither campaign nor vote: VoterDown, NodeFrozen, or MainBlocked by a held operation
	Cuts bool         // enough voters are left, but cuts keep them apart
}

// StalemateOf returns why nobody can win. ok is false if there is a leader, if somebody may win, or if no election has ever begun.
func StalemateOf(v replay.View) (s ElectionStalemate, ok bool) {
	if !IsLeaderless(v) || MayLackAnswers(v) || !v.Newest(catalog.Election, "").Known() || mayChangeVoters(v) {
		return s, false
	}

	var voters []string
	for _, node := range v.Roster() {
		if n := v.Node(node); n.Unseen { // it may be winning right now
			return ElectionStalemate{}, false
		} else if n.Life > 0 {
			voters = append(voters, v.Voters(node)...)
		}
	}
	slices.Sort(voters)
	for _, voter := range slices.Compact(voters) {
		if r := WhyOut(v, voter); r.Cause != 0 {
			s.Out = append(s.Out, r)
		}
	}

	for _, node := range v.Nodes() {
		q := v.Quorum(node)
		campaigns := q.HasVote() || v.Node(node).Role == catalog.Candidate
		if !campaigns || WhyOut(v, node).Cause != 0 {
			continue
		}
		if q.Majority(func(voter string) bool { return s.mayGrant(v, node, voter) }) {
			return ElectionStalemate{}, false
		}
		s.Cuts = s.Cuts || q.Majority(func(voter string) bool { return !s.isOut(voter) })
	}
	return s, s.Cuts || len(s.Out) > 0
}

// IsLeaderless reports whether the events show that no node leads.
func IsLeaderless(v replay.View) bool {
	return v.NewestLeader() == "" && v.Records().Raft && v.UnseenLeader() == ""
}

// mayChangeVoters reports whether the nodes disagree on the voters, while entries of a former leader can still arrive.
func mayChangeVoters(v replay.View) bool {
	nodes := v.Nodes()
	differs := func(node string) bool { return !slices.Equal(v.Voters(node), v.Voters(nodes[0])) }
	if !slices.ContainsFunc(nodes, differs) {
		return false
	}
	return slices.ContainsFunc([]*sm.Kind{catalog.AppendRPC, catalog.AppendFollower, catalog.InstallRPC, catalog.Install}, func(kind *sm.Kind) bool {
		return len(v.Unfinished(kind)) > 0
	})
}

// WhyOut returns why a node takes no part in elections until a fault ends. It is zero if the node does.
func WhyOut(v replay.View, node string) VoteReason {
	switch n := v.Node(node); {
	case !n.Up:
		return downReason(v, node)
	case n.Frozen:
		return VoteReason{Cause: NodeFrozen, At: v, Node: node}
	}
	if r := diskReason(v, node, MainBlocked); r.Fault.Held() {
		return r
	}
	return VoteReason{}
}

func (s ElectionStalemate) isOut(voter string) bool {
	return slices.ContainsFunc(s.Out, func(r VoteReason) bool { return r.Node == voter })
}

// mayGrant reports whether a candidate can get a voter's vote, in its present election or in a later one.
func (s ElectionStalemate) mayGrant(v replay.View, candidate, voter string) bool {
	if detour, wrong := v.Detour(candidate, voter); voter == candidate || wrong && detour.Reaches != "" {
		return true // raft counts the answer of any node at the voter's address
	}
	return s.Obstacle(v, candidate, voter).Cause == 0 || hasPromised(v, candidate, voter)
}

// hasPromised reports whether a candidate has a voter's vote, or can still get one that the voter was asked for before a fault.
func hasPromised(v replay.View, candidate, voter string) bool {
	election := v.Newest(catalog.Election, candidate)
	if !IsOpen(election) || RoundOf(election) != catalog.VoteRPC {
		return false
	}
	b := BallotOf(v, election)
	i := slices.IndexFunc(b.Votes, func(x BallotVote) bool { return x.Voter == voter })
	if i < 0 || b.Votes[i].Answer != Awaited {
		return i >= 0 && b.Votes[i].Answer == Granted
	}

	handler := b.Handler(b.Votes[i])
	isDeciding := IsOpen(handler) && WhyOut(v, voter).Cause == 0
	return (isDeciding || IsIn(handler, catalog.Done)) && !v.IsCut(voter, candidate)
}

// Obstacle returns why a candidate gets no answer from a voter as long as the stalemate lasts. It is zero if it can get one.
func (s ElectionStalemate) Obstacle(v replay.View, candidate, voter string) VoteReason {
	for _, r := range s.Out {
		if r.Node == voter {
			return r
		}
	}
	switch {
	case v.IsCut(candidate, voter):
		return VoteReason{Cause: LinkCut, At: v, Node: candidate, Peer: voter}
	case v.IsCut(voter, candidate):
		return VoteReason{Cause: LinkCut, At: v, Node: voter, Peer: candidate}
	}
	return VoteReason{}
}

// AwaitsExpiry reports whether a fault with for=DURATION has not run out yet.
func AwaitsExpiry(v replay.View) bool { return len(Expiries(v)) > 0 }

// Expiries returns the times from a moment on at which the option for= ends a fault.
func Expiries(v replay.View) (all []sm.Time) {
	run := v.Timeline()
	for _, event := range v.Commands() {
		if c := run.CommandAt(int(event)); c.Refused || c.Class.Passive() {
			continue
		}
		e := run.Event(int(event))
		typed, _ := grammar.ParseRecorded(e.Text) // a grammar.Recorded has no duration
		if len(typed) != 1 {
			continue
		}
		if timed, ok := typed[0].(grammar.Timed); ok && e.At+sm.Time(timed.For) >= v.Now() {
			all = append(all, e.At+sm.Time(timed.For))
		}
	}
	return all
}
