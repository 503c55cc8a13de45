package blame

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// VoterHurdle is what a fault has put in the way of a running voter.
type VoterHurdle struct {
	Node string
	Work *sm.Kind // of the slow operation, or nil if the others have a wrong address for the node
	By   Causes
}

// Elections returns the faults that keep every voter from replacing a leader that is gone or frozen. It returns none if any voter
// has a free way, because the others' faults cost no time then.
func Elections(v replay.View) (all Causes, hurdles []VoterHurdle) {
	gone, ok := leaderGoneAt(v)
	if !ok {
		return nil, nil
	}

	for _, node := range v.Nodes() {
		if !v.Node(node).Up || !v.Quorum(node).HasVote() {
			continue
		}
		found := hindrances(v, node, gone)
		if len(found) == 0 && !isOutrun(v, node) {
			return nil, nil
		}
		all = Join(all, found)
	}

	for _, node := range v.Nodes() {
		for _, op := range []replay.MachineView{facts.MainBlockerOf(v, node).Root, lateWork(v, node, gone)} {
			isSlowed := facts.FaultOn(op).Slows() && !v.Node(node).Frozen
			if by := Operation(v, op); isSlowed && slices.ContainsFunc(by, all.Has) {
				hurdles = append(hurdles, VoterHurdle{node, op.Kind().Model(), by})
			}
		}
		if by := address(v, node); slices.ContainsFunc(by, all.Has) {
			hurdles = append(hurdles, VoterHurdle{Node: node, By: by})
		}
	}
	return all, hurdles
}

// leaderGoneAt returns when the last leader has stepped down or was frozen. ok is false if one is at work.
func leaderGoneAt(v replay.View) (_ sm.Time, ok bool) {
	if facts.IsLeaderless(v) {
		last, _ := lastStepDown(v)
		return last.At, true
	}

	leader := v.Node(v.NewestLeader())
	if frozenBy := freeze(v, leader.Name); leader.Frozen && len(frozenBy) > 0 {
		return v.Injected().BegunAt(frozenBy[0]).From, true
	}
	return 0, false
}

// hindrances returns the faults that keep a voter from campaigning, or from a majority of votes.
func hindrances(v replay.View, node string, gone sm.Time) Causes {
	w, _ := votesFor(v, node)
	blocked := map[string]Causes{}
	for _, peer := range v.Voters(node) {
		if peer == node {
			continue
		}
		if found := Join(w.obstacles(peer), Operation(v, lateWork(v, peer, gone))); len(found) > 0 || w.isMissing(peer) {
			blocked[peer] = found
		}
	}
	return Join(w.decisive(blocked), faultsOf(v, facts.MainBlockerOf(v, node).Root, w.took), Operation(v, lateWork(v, node, gone)))
}

// lateWork returns what a follower still did for its leader long after that was gone, or the zero view. Raft takes the end of such
// work for contact with the leader (raft.go, appendEntries). So the follower denies votes, and campaigns late.
func lateWork(v replay.View, node string, gone sm.Time) replay.MachineView {
	if n := v.Node(node); n.Role != catalog.Follower || n.Leader == "" {
		return replay.MachineView{}
	}

	late := gone + facts.TimeoutsOf(v, node).Heartbeat/2
	for _, kind := range [...]*sm.Kind{catalog.Truncate, catalog.Restore, catalog.Append} {
		if op := v.Newest(kind, node); op.Known() && !op.Open() && op.Since() > late && len(Operation(v, op)) > 0 {
			return op
		}
	}
	return replay.MachineView{}
}

// isOutrun reports whether a voter cannot win because too many of the running voters have a newer log.
func isOutrun(v replay.View, node string) bool {
	own, isKnown := facts.LogEndOf(v, node)
	return isKnown && deniesMajority(v.Voters(node), func(peer string) bool {
		other, ok := facts.LogEndOf(v, peer)
		return !v.Node(peer).Up || ok && other.Compare(own) > 0
	})
}
