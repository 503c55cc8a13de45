package facts

import (
	"raftscope/internal/base/reasons"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// TamperingAt returns what a user has broken up to a moment. Forged files only count once they have broken an invariant.
func TamperingAt(v replay.View) (t reasons.Tampering) {
	if broken := v.BrokenRules(); len(broken) > 0 {
		newest := broken[len(broken)-1].InternalReason().Tampering
		t.Election = newest.Election
		t.Logs = newest.Logs
	}
	for _, c := range recorded.Corruptions(v.Timeline(), v.Events()) {
		t = t.With(c.Node, c.Change)
	}
	return t
}

// TamperingBeforePanic returns what a user had broken when raft ended a node's life. It is zero if the life ended in another way.
func TamperingBeforePanic(v replay.View, life replay.MachineView) reasons.Tampering {
	crash := catalog.ParseCrash(life.Text(catalog.AttrReason))
	if !crash.IsPanic() && crash.Cause != catalog.CrashNoStart {
		return reasons.Tampering{}
	}
	return TamperingAt(v.Timeline().At(SetAt(life, catalog.AttrReason)))
}

// TrustsCommits reports whether a commit proves that a majority has the entry, and that it is safe. That ends when a user sets one
// of raft's variables.
func TrustsCommits(v replay.View) bool {
	return len(recorded.Corruptions(v.Timeline(), v.Events())) == 0
}

// RiskAfterCommit returns the risk of an entry that some node has committed.
func RiskAfterCommit(v replay.View, entry *replay.Machine) Risk {
	if TrustsCommits(v) {
		return Safe
	}
	return SafetyOf(v, entry).Risk
}

// IsForcedTimeout reports whether an election began because a user made its node's timer expire.
func IsForcedTimeout(v replay.View, election replay.MachineView) bool {
	life := Before(v, election).Newest(catalog.Node, election.Node())
	if !life.Known() || life.Number(catalog.AttrTimedOut) == 0 {
		return false
	}
	return v.Timeline().Event(SetAt(life, catalog.AttrTimedOut)).At == election.Born()
}

// LacksEntriesToSend reports whether a changed variable makes a leader look for an entry that its log does not have. For a peer's
// next index, it reads the previous entry, and all up to the one that it takes for its last.
func LacksEntriesToSend(v replay.View, leader string, next uint64) bool {
	if TrustsCommits(v) {
		return false
	}

	log := v.LogSpan(leader)
	_, last := v.RaftEnd(leader)
	for index := max(next-1, log.Covered()+1, log.Untracked.Last+1); index <= max(last, next-1); index++ {
		if _, ok := TermAt(v, leader, index); !ok {
			return true
		}
	}
	return false
}
