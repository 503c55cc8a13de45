package facts

import (
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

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
