package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// This file finds the changed variable that keeps raft from its next step. For example:
//
//	corrupt raft n1 startIndex=100
//	write n1 set x 1
//
// All three nodes store entry 3, and n1 gets both answers. No operation is open, so no event shows what the write waits for. But the
// value lasts as long as n1 leads, and no majority has entry 100. So CommitBlockage returns BelowStart for that change.
//
// An earlier change alone proves nothing. Each function checks that the value is still in force, and that raft's rule stops at it.

// VariableBlockage is a changed variable that keeps its node from committing, sending or applying. The zero value means none.
type VariableBlockage struct {
	Effect BlockageEffect
	Change replay.Corruption
	Index  uint64 // see the effects
	Peer   string
}

// BlockageEffect says what a [VariableBlockage] does.
type BlockageEffect uint8

// The effects.
const (
	BelowStart     BlockageEffect = iota + 1 // the leader commits nothing until a majority has Index
	Uncounted                                // it has not counted the copies since the match index of Peer was raised
	MatchForgotten                           // Peer had confirmed Index, and is not asked again
	IndexReused                              // it had committed Index before it stored another entry there
	EntryMissing                             // a request to Peer needs Index, and the leader has neither that nor a snapshot
	EntryHidden                              // the leader takes Index for its last entry, so it sends no later one
	CommitCapped                             // a follower takes Index for its last entry, so it commits no later one
	AppliesSkipped                           // a follower applies nothing until its leader has committed Index
)

// Exists reports whether there is a blockage.
func (b VariableBlockage) Exists() bool { return b.Effect != 0 }

// lastChange returns the newest change of a field in a node's present life. A leader's variables end with its leadership.
func lastChange(v replay.View, node string, variable raftvar.Variable, peer string) (_ replay.Corruption, ok bool) {
	for _, c := range slices.Backward(v.Corruptions()) {
		if c.Node != node || c.Field != (raftvar.Field{Variable: variable, Peer: peer}) {
			continue
		}

		life := v.Newest(catalog.Node, node)
		isSameLife := IsOpen(life) && life.Life() == c.Life
		return c, isSameLife && (!variable.Spec().OfLeader || LastMove(life) < c.Event)
	}
	return replay.Corruption{}, false
}

// CommitBlockage returns what keeps a leader from committing an entry, although enough followers have answered.
func CommitBlockage(v replay.View, leader string, index uint64) VariableBlockage {
	if c, ok := lastChange(v, leader, raftvar.StartIndex, ""); ok && index < c.New && !hasMajority(v, leader, c.New) {
		return VariableBlockage{Effect: BelowStart, Change: c, Index: c.New}
	}

	if c, ok := lastChange(v, leader, raftvar.LastLogIndex, ""); ok && c.New < index {
		entry := EntryAt(v, leader, index)
		if entry.Known() && entry.BornEvent() > c.Event && ViewBefore(v, entry).Node(leader).Commit >= index {
			return VariableBlockage{Effect: IndexReused, Change: c, Index: index}
		}
	}

	for _, peer := range v.Voters(leader) {
		switch c, ok := lastChange(v, leader, raftvar.MatchIndex, peer); {
		case !ok || v.Progress(leader, peer).Match != c.New:
		case c.New < index && index <= c.Old && !hasMajority(v, leader, index):
			return VariableBlockage{MatchForgotten, c, index, peer}
		case c.Old < index && index <= c.New && !hasCountedSince(v, c):
			return VariableBlockage{Uncounted, c, index, peer}
		}
	}
	return VariableBlockage{}
}

// hasMajority reports whether a leader takes an index for stored on a majority.
func hasMajority(v replay.View, leader string, index uint64) bool {
	return v.Quorum(leader).Majority(func(voter string) bool { return matchOf(v, leader, voter) >= index })
}

// hasCountedSince reports whether another match index has risen after a change. Only that makes raft count (commitment.go, match).
func hasCountedSince(v replay.View, c replay.Corruption) bool {
	then := ViewAt(v, c.At)
	return slices.ContainsFunc(v.Voters(c.Node), func(voter string) bool {
		return voter != c.Field.Peer && matchOf(v, c.Node, voter) > matchOf(then, c.Node, voter)
	})
}

func matchOf(v replay.View, leader, voter string) uint64 {
	if voter == leader {
		return LastStored(v, leader)
	}
	return v.Progress(leader, voter).Match
}

// SendBlockage returns what keeps a leader from sending its next entries to a peer.
func SendBlockage(v replay.View, leader, peer string) VariableBlockage {
	if !IsTampered(v) {
		return VariableBlockage{}
	}

	next := v.Progress(leader, peer).Next
	missing := v.MissingFor(leader, peer)
	isInVain := missing > 0 && v.Node(leader).Snapshot == 0
	if c, ok := lastChange(v, leader, raftvar.NextIndex, peer); ok && isInVain && next == c.New && missing < next {
		return VariableBlockage{EntryMissing, c, missing, peer}
	}

	if c, ok := SkippedBy(v, leader, missing); ok && isInVain {
		return VariableBlockage{EntryMissing, c, missing, peer}
	}

	if _, backsOff := v.Paused(peer); backsOff { // its retry can still have the last index from before the change
		return VariableBlockage{}
	}
	_, last := v.RaftEnd(leader)
	if c, ok := lastChange(v, leader, raftvar.LastLogIndex, ""); ok && last < next && next <= min(c.Old, LastStored(v, leader)) {
		return VariableBlockage{EntryHidden, c, last, peer}
	}
	return VariableBlockage{}
}

// SkippedBy returns the change that has raised a node's lastLogIndex over an index. The hole that this leaves outlasts a restart.
func SkippedBy(v replay.View, node string, index uint64) (_ replay.Corruption, ok bool) {
	for _, c := range slices.Backward(v.Corruptions()) {
		if c.Node == node && c.Field.Variable == raftvar.LastLogIndex && c.Old < index && index <= c.New {
			return c, true
		}
	}
	return replay.Corruption{}, false
}

// FollowerCommitBlockage returns what keeps a follower from taking over its leader's commit index. Raft limits that to its own last
// index (raft.go, appendEntries).
func FollowerCommitBlockage(v replay.View, node string) VariableBlockage {
	c, ok := lastChange(v, node, raftvar.LastLogIndex, "")
	if _, last := v.RaftEnd(node); !ok || last != c.New || last > v.Node(node).Commit {
		return VariableBlockage{}
	}
	return VariableBlockage{Effect: CommitCapped, Change: c, Index: c.New}
}

// ApplyBlockage returns what keeps a follower from applying a command, and the first such entry. Raft only applies when a request
// raises the commit index (raft.go, appendEntries).
func ApplyBlockage(v replay.View, node string) (b VariableBlockage, first replay.MachineView) {
	c, ok := lastChange(v, node, raftvar.CommitIndex, "")
	if !ok {
		return b, first
	}
	n := v.Node(node)
	if n.Role == catalog.Leader || n.Commit != c.New {
		return b, first
	}

	applied := max(n.Applied, n.Snapshot)
	for _, m := range v.LogBetween(node, applied+1, applied+applyingMax) {
		entry := v.Of(m)
		if _, isClaimed := ClaimOf(v, entry); isClaimed && entry.Text(catalog.AttrType) == catalog.TypeCommand {
			return VariableBlockage{Effect: AppliesSkipped, Change: c, Index: c.New + 1}, entry
		}
	}
	return b, first
}

// ClaimOf returns the change of commitIndex that alone has put an entry into the state committed. That proves no majority, and
// passes nothing to the FSM. ok is false for an entry in any other state.
func ClaimOf(v replay.View, entry replay.MachineView) (c replay.Corruption, ok bool) {
	if !IsTampered(v) || !IsIn(entry, catalog.Committed) {
		return c, false
	}
	return v.Claim(entry.Machine)
}

// CommandOf returns the position of the command that has made a change.
func CommandOf(v replay.View, c replay.Corruption) int {
	if f, _ := faultlist.Newest[grammar.CorruptRaft](v.Timeline().At(c.Event).Injected().All(), nil); f != nil {
		return f.Event
	}
	return c.Event
}

// TamperingAt returns what a user has broken up to a moment. Forged files only count once they have broken an invariant.
func TamperingAt(v replay.View) (t rules.Tampering) {
	if broken := v.BrokenRules(); len(broken) > 0 {
		newest := broken[len(broken)-1].Reason.Tampering
		t.Election = newest.Election
		t.Logs = newest.Logs
	}
	for _, c := range v.Corruptions() {
		t = t.With(c.Node, c.Change)
	}
	return t
}

// TamperingBeforePanic returns what a user had broken when raft ended a node's life. It is zero if the life ended in another way.
func TamperingBeforePanic(v replay.View, life replay.MachineView) rules.Tampering {
	crash := catalog.ParseCrash(life.Text(catalog.AttrReason))
	if !crash.IsPanic() && crash.Cause != catalog.CrashNoStart {
		return rules.Tampering{}
	}

	event := SetAt(life, catalog.AttrReason)
	t := TamperingAt(v.Timeline().At(event))
	if crash.LacksEntry() { // other panics take a disk error
		t.Outages = SplittingOutages(v.Timeline().At(event + 1))
	}
	return t
}

// IsTampered reports whether a user has set one of raft's variables.
func IsTampered(v replay.View) bool { return len(v.Corruptions()) > 0 }

// IsForcedTimeout reports whether an election began because a user made its node's timer expire.
func IsForcedTimeout(v replay.View, election replay.MachineView) bool {
	life := ViewBefore(v, election).Newest(catalog.Node, election.Node())
	if !life.Known() || life.Number(catalog.AttrTimedOut) == 0 {
		return false
	}
	return v.Timeline().Event(SetAt(life, catalog.AttrTimedOut)).At == election.Born()
}
