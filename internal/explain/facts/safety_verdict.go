package facts

import (
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// LossVerdict answers one question about a request: can it still be lost? What its client was told is another fact.
//
// On three healthy nodes, a write passes through these:
//
//	the leader stores it           VerdictAtRisk
//	a follower stores it           VerdictSafe       no node can win an election without it
//	the leader hears of that       VerdictCommitted
//
// If the leader is cut off after the first line, it passes through these instead:
//
//	a rival entry is on two disks  VerdictNoEffect   its fate is still undecided
//	the rival is committed         VerdictLost
type LossVerdict uint8

// The verdicts.
const (
	NoVerdict LossVerdict = iota // it is no request, or its source does not show raft's logs
	VerdictNeverStored
	VerdictAtRisk
	VerdictSafe
	VerdictCommitted
	VerdictCached // a power cut can still take it
	VerdictNoEffect
	VerdictLost

	// These claim less, because the events prove none of the others.
	VerdictUncommitted      // its risk is unknown
	VerdictCommittedAtRisk  // a node can win without it, although no copy is cached. That takes a lost disk write or a changed variable
	VerdictCommittedInDoubt // the same, but its risk is unknown
	VerdictUnrecorded       // the recordings do not show its fate
)

// VerdictOf returns the verdict about all attempts of a call. p is their progress: see ProgressOfCall.
func VerdictOf(v replay.View, call ClientCall, p *WriteProgress) LossVerdict {
	verdict := verdictOfAttempts(v, call, p)

	// A client that retries can get its command into another entry.
	hasFailed := verdict == VerdictNeverStored || verdict == VerdictNoEffect || verdict == VerdictLost
	if retries := call.Pending && p.Extent == AttemptLost; hasFailed && retries {
		return VerdictAtRisk
	}
	return verdict
}

func verdictOfAttempts(v replay.View, call ClientCall, p *WriteProgress) LossVerdict {
	// A node that is cut off can still have an entry as applied, although the only leader has forgotten it.
	mayBeTakenBack := p.Told == catalog.ToldOK && v.HasLostStorage() && len(call.Applied) <= 1

	switch {
	case p.Fate == "", isAppliedUncommitted(v, p.Outcome):
		return NoVerdict
	case p.Fate == replay.FateNeverStored:
		return VerdictNeverStored
	case p.IsGone(), mayBeTakenBack && p.Entry == v.Outcome(call.Last().Machine).Entry && IsBeyondRescue(v, call.Last().Machine):
		return VerdictLost
	case p.Fate == replay.FateUnknown:
		return VerdictUnrecorded
	case IsCommitted(p.Fate):
		return verdictAfterCommit(p)
	}

	switch prospect := ProspectOfCall(v, call); {
	case prospect == WillTakeEffect:
		return VerdictSafe
	case prospect == CannotTakeEffect:
		return VerdictNoEffect
	case p.Risk == UnknownRisk:
		return VerdictUncommitted
	}
	return VerdictAtRisk
}

func verdictAfterCommit(p *WriteProgress) LossVerdict {
	switch {
	case p.Risk == Safe:
		return VerdictCommitted
	case len(p.Weak.Cached) > 0:
		return VerdictCached
	case p.Risk == AtRisk:
		return VerdictCommittedAtRisk
	}
	return VerdictCommittedInDoubt
}
