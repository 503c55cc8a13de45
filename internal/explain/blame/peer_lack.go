package blame

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
)

// This file finds the commands behind a facts.FollowerLack. It does not decide what is in a follower's way.

// Follower returns why a node lacks entries of its leader, or the news that they are committed.
func Follower(v replay.View, node string) Causes {
	leader := v.NewestLeader()
	if leader == "" || leader == node {
		return nil
	}

	// A short delay only counts if nothing stops the follower.
	w := peerWait{View: v, node: leader, messages: entries, since: v.Now(), took: v.Overdue()}
	if found := w.obstacles(node); len(found) > 0 {
		return found
	}
	w.took = followerPatience
	return w.obstacles(node)
}

// followerPatience is about the round trip at which a follower falls behind. Larger batches make up for less.
const followerPatience = 10 * noticeable

// behindLack returns the faults behind a lack, and those that the requests have met before its cause took over.
func (w peerWait) behindLack(lack facts.FollowerLack) Causes {
	peer := lack.Node
	away := absence(w.View, w.node, peer)
	if lack.Cause.Separates() && len(away) > 0 { // the leader's own end is none of these, and hides no fault of its requests
		return away
	}

	// A peer that is shutting down still takes requests, so its command can be here without being the cause.
	all := Join(away, w.behindCause(lack), w.onRequests(peer))
	if len(all) == 0 {
		return w.backlog(peer)
	}
	return all
}

// behindCause returns the faults behind a cause that does not separate the two nodes. Those of a request are left to onRequests.
func (w peerWait) behindCause(lack facts.FollowerLack) Causes {
	switch lack.Cause {
	case facts.LackUnreadableEntry:
		return badEntry(w.View, latency.UnreadableLog{Node: lack.Leader, Index: lack.Index})
	case facts.LackVariable:
		return blockedBy(w.View, lack.Blockage)
	case facts.LackOversized:
		return bandwidth(w.View, lack.Leader, lack.Node)
	case facts.LackBusyDisk, facts.LackFullQueue, facts.LackSnapshotRead, facts.LackUnreadableSnapshot:
		return Join(holdsOn(w.View, lack.Op), faultsOf(w.View, lack.Op, w.took))
	}

	// Bytes that take long leave no mark on a request.
	if latency.PendingPeer(w.View, lack.Leader, lack.Node).Cause.Resource == latency.OnBandwidth {
		return bandwidth(w.View, lack.Leader, lack.Node)
	}
	return nil
}

// backlog returns why a peer did not get the oldest entry that it lacks, when that was new.
func (w peerWait) backlog(peer string) Causes {
	lag := facts.LagOf(w.View, w.node, peer)
	if lag.Entries() == 0 {
		return nil
	}
	then := facts.FirstView(w.View, 0, func(v replay.View) bool { return facts.LastStored(v, w.node) > lag.Has })
	return absence(then, w.node, peer)
}
