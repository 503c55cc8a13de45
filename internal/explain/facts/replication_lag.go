package facts

import (
	"cmp"
	"context"
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// FollowerLag compares a follower's log with its leader's.
type FollowerLag struct {
	Has  uint64 // the follower has stored the leader's entries up to this index
	Goal uint64 // the last index that the leader has stored
}

// Entries returns how many entries the follower lacks.
func (l FollowerLag) Entries() uint64 { return l.Goal - min(l.Goal, l.Has) }

// LagOf measures how far a follower is behind. Entries that conflict with the leader's do not count. For a server that is not
// recorded, it goes by the answers that the leader has got. The cost hardly grows with the run.
func LagOf(v replay.View, leader, follower string) FollowerLag {
	n, l, goal := v.Node(follower), v.Node(leader), LastStored(v, leader)
	if n.Unseen {
		return FollowerLag{v.Progress(leader, follower).Match, goal}
	}
	last, certain := n.Last, max(n.Commit, n.Snapshot)
	if life := v.Newest(catalog.Node, leader); life.Known() && n.LastTerm < l.Term && l.Role == catalog.Leader {
		// All that the leader has added has its own term. This also holds for entries that it has compacted since.
		won, _, _ := life.Entered(catalog.NodeLeader)
		last = min(last, cmp.Or(v.Timeline().At(won).Node(leader).Last, last))
	}
	conflicts := func(entry *replay.Machine) bool { return v.Contradicts(entry, leader) }
	switch {
	case last > l.Last, slices.ContainsFunc(v.LogBetween(follower, last, last), conflicts):
		return FollowerLag{certain, goal}
	case last < n.Last: // after a lost write, even committed entries can conflict
		return FollowerLag{max(n.Snapshot, min(last, LastStored(v, follower))), goal}
	}
	return FollowerLag{LastStored(v, follower), goal}
}

// LastStored returns the last index that a node has on its disk, in its log or in a snapshot.
func LastStored(v replay.View, node string) uint64 {
	span := v.LogSpan(node)
	return max(span.Stored, span.Covered())
}

// WasFollowing reports whether a leader was replicating to a running member then, in the term and to the life that they have now.
// Pass the same view twice to ask about one moment.
func WasFollowing(then, now replay.View, leader, follower string) bool {
	l, n := then.Node(leader), then.Node(follower)
	members, _ := then.Members(leader)
	sameTenure := l.Role == catalog.Leader && l.Term == now.Node(leader).Term
	sameLife := (n.Up || n.Unseen) && n.Life == now.Node(follower).Life
	return leader != follower && sameTenure && sameLife && members != nil && members.Of(follower) != replay.Outside
}

// BehindSince returns the first view in which the leader could have sent the oldest entry that a follower lacks. It returns v if
// the follower lacks none, or does not follow. Before its loaded part, a long run only has samples, so the view can be too late.
func BehindSince(v replay.View, leader, follower string) replay.View {
	if LagOf(v, leader, follower).Entries() == 0 || !WasFollowing(v, v, leader, follower) {
		return v
	}
	return FirstView(v, 0, couldSend(v, leader, follower))
}

// ExactlyBehindSince is BehindSince, but loads earlier parts of a long run. If it cannot, the time can be too late, and
// isExact is false.
func ExactlyBehindSince(ctx context.Context, v replay.View, leader, follower string) (_ sm.Time, isExact bool) {
	began := BehindSince(v, leader, follower)
	for began.Events() <= began.Timeline().FirstEvent() {
		around, err := window.RunOf(v.Timeline()).At(ctx, began.Events())
		if err != nil {
			return began.Now(), false
		}
		if around.Timeline().FirstEvent() >= began.Timeline().FirstEvent() {
			break
		}
		began = FirstView(around, 0, couldSend(v, leader, follower))
	}
	return began.Now(), true
}

// couldSend returns the test whether a leader could have sent the oldest entry that a follower lacks in v.
func couldSend(v replay.View, leader, follower string) func(then replay.View) bool {
	has := LagOf(v, leader, follower).Has
	return func(then replay.View) bool {
		return WasFollowing(then, v, leader, follower) && LastStored(then, leader) > has
	}
}

// FirstView returns the first view with at least from events in which something is true. It must be true in v, and stay true once it is.
func FirstView(v replay.View, from int, holds func(replay.View) bool) replay.View {
	t := v.Timeline()
	return t.At(from + sort.Search(v.Events()-from, func(i int) bool { return holds(t.At(from + i)) }))
}

// TermAt returns the term of the entry that a node's log has at an index.
func TermAt(v replay.View, node string, index uint64) (term uint64, ok bool) {
	var room [1]*replay.Machine
	for _, entry := range v.AppendLog(room[:0], node, index, index) {
		term, _, ok = entry.Position()
	}
	return term, ok
}
