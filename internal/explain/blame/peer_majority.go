package blame

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/election"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// uncommitted returns why a leader has no majority for an entry, which it could send since some time.
func uncommitted(v replay.View, entry *replay.Machine, since, took sm.Time) Causes {
	w := peerWait{View: v, node: entry.Node(), messages: entries, since: since, took: took}
	if v.Node(w.node).Role != catalog.Leader {
		return nil
	}
	return w.noMajority(func(peer string) bool { return v.Progress(w.node, peer).Match < facts.IndexOf(entry) })
}

// Uncommitted returns why the leader does not commit its next entry, or why there is no leader.
func Uncommitted(v replay.View) Causes {
	leader := v.Node(v.NewestLeader())
	if next := v.LogBetween(leader.Name, leader.Commit+1, leader.Commit+1); len(next) > 0 {
		return uncommitted(v, next[0], v.Now(), v.Overdue())
	}
	return leaderless(v)
}

// noMajority returns the faults that leave a node without a majority. Raft tolerates those of a minority, so it returns none then.
func (w peerWait) noMajority(isLate func(peer string) bool) Causes {
	blocked := map[string]Causes{}
	for _, peer := range w.Voters(w.node) {
		if peer == w.node || !isLate(peer) {
			continue
		}
		if found := w.obstacles(peer); len(found) > 0 || w.isMissing(peer) {
			blocked[peer] = found
		}
	}
	return w.decisive(blocked)
}

// decisive returns the faults of some blocked peers that deny the node a majority.
func (w peerWait) decisive(blocked map[string]Causes) (all Causes) {
	voters := w.Voters(w.node)
	for _, voter := range voters {
		all = Join(all, blocked[voter])
	}

	isBlocked := func(peer string) bool {
		_, ok := blocked[peer]
		return ok
	}
	if !deniesMajority(voters, isBlocked) {
		return nil
	}

	// If the leader is cut off, it makes no difference that a follower is also down.
	sufficient := slices.DeleteFunc(slices.Clone(all), func(fault int) bool {
		return !w.hitsAll(fault) && !deniesMajority(voters, func(peer string) bool { return blocked[peer].Has(fault) })
	})
	if len(sufficient) > 0 {
		all = sufficient
	}
	if slices.ContainsFunc(all, w.hitsAll) { // other members would have fared no better
		return all
	}
	return Join(all, w.costlyChange(isBlocked))
}

// isMissing reports whether a peer cannot help even without a fault: it has never started, it is just becoming a voter, or it
// waits for a snapshot.
func (w peerWait) isMissing(peer string) bool {
	_, committed := w.Members(w.node)
	isNew := committed != nil && committed.Of(peer) != replay.Voter
	needsSnapshot := w.messages == entries && facts.LackOf(w.View, w.node, peer).Cause == facts.LackSnapshot
	return isNew || needsSnapshot || w.Node(peer).Life == 0 && !w.Unseen(peer)
}

// deniesMajority reports whether the voters that are not blocked are too few.
func deniesMajority(voters []string, isBlocked func(string) bool) bool {
	return len(slices.DeleteFunc(slices.Clone(voters), isBlocked)) < election.Majority(len(voters))
}

// hitsAll reports whether a fault is a rule that would also hit the peers that are absent.
func (w peerWait) hitsAll(fault int) bool {
	rule, _ := commandAt[grammar.Fault](w.View, fault)
	if w.sparesHealthyPeers(rule.Ops.Kind) {
		return false
	}

	isFromNode := rule.Ops.From == w.node || rule.Ops.From == cond.AllNodes
	isToAll := isFromNode && rule.Ops.To == cond.AllNodes
	return rule.Count == 0 && (isToAll || rule.Ops.Node == cond.AllNodes)
}

// sparesHealthyPeers reports whether a peer that is up to date can answer without any operation of a kind.
func (w peerWait) sparesHealthyPeers(kind string) bool {
	//raftscope:covers diskKind messageKind
	//raftscope:except Append AppendRPC Heartbeat VoteRPC PreVoteRPC TimeoutNow: even a healthy peer may need them
	switch kind {
	case catalog.InstallRPC.Name(), catalog.Restore.Name(), catalog.Snapshot.Name(), catalog.Compact.Name(), catalog.Truncate.Name():
		return true
	case catalog.Meta.Name():
		return w.messages != votes
	}
	return false
}

// costlyChange returns the last change of the members, if the voters before it would still have a majority.
func (w peerWait) costlyChange(isBlocked func(string) bool) Causes {
	change := newestFault(w.View, func(c grammar.Change) bool { return c.Verb != grammar.AddNonvoter })
	if len(change) == 0 {
		return nil
	}

	before := w.Timeline().At(change[0]).Voters(w.node)
	wouldBeBlocked := func(peer string) bool {
		return isBlocked(peer) || peer != w.node && len(absence(w.View, w.node, peer)) > 0
	}
	if deniesMajority(before, wouldBeBlocked) {
		return nil
	}
	return change
}
