package finding

import (
	"slices"

	"raftscope/internal/base/source"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// Places in the user's code.
const (
	inFSM       = "your state machine"
	inStore     = "your log store"
	inServer    = "your code that calls raft"
	inSnapshots = "your snapshot store"
	atLock      = "your lock" // it stops virtual time, and the code may be correct
)

// InApp reports whether the user's code is to blame, and not raft.
func (c Class) InApp() bool {
	return slices.Contains([]string{inFSM, inServer, inStore, inSnapshots, atLock}, c.Place)
}

// Blame says whose fault a class is for which InApp holds, and what usually causes it.
func (c Class) Blame() string {
	if c.Rule == catalog.RuleStateVisible {
		return "The nodes' states were not compared. Set App.State to a function that returns your data, and keep that small."
	}
	if c.Place == atLock {
		return "If the holder unlocks it later, this is no bug in your code, and none in raft. " +
			"raftscope can only wait for a mutex in virtual time with Go 1.26 or 1.27, on amd64 or arm64."
	}
	if !rules.Known(c.Rule) && c.Rule != ProcessRule {
		return "This raftscope is too old to explain the rule."
	}
	if c.Upgrade {
		return "The cause is in your upgrade, not in raft. App.Old and App.New must give each command the same effect, and read each" +
			" other's snapshots. App.New must also read the old files. If a difference is intended, hide it with App.State or App.Answer."
	}
	return "The cause is in " + c.Place + ", not in raft." + map[string]string{
		rules.StateMachineSafety: " Does Apply use the clock, random numbers, the order of a map or a global? Does it repeat entries after a restart?" +
			" If the field may differ, leave it out with App.State.",
		catalog.RuleSameAnswer: " Does the result depend on the clock, random numbers or the order of a map? If a part of it may differ, leave that out with App.Answer.",
		catalog.RuleSnapshotRestores: " Persist must write everything that Apply uses, and Restore must read all of it." +
			" Persist must return the sink's errors, and Release must clean up. If a field may differ, leave it out with App.State.",
		catalog.RuleSnapshotFrozen:  " Snapshot must copy the data, because raft calls Persist later.",
		catalog.RuleRestoreReplaces: " Restore must discard the old data first, including caches.",
		catalog.RuleSnapshotStore:   " raftscope only uses that store if App.Snapshots opens it.",
		catalog.RuleAppliedOnce:     " App.Once promises that Apply recognizes a retry.",
		catalog.RuleServesAgain:     " Has a leader loop ended, or missed a change of the leader? It must get ready in each term, and retry after an error.",
		catalog.RuleHandlerReturns: " A handler must return, so give a wait for another request a timeout. Goroutines must end with their call," +
			" or else with ctx, because Serve runs many times in one process.",
		catalog.RuleOneServer: " Does it read without VerifyLeader, or on a new leader before a Barrier? Does it check before Apply, or repeat an Apply?" +
			" If the read may be stale, say so with App.Stale.",
	}[c.Rule]
}

// DeathClass returns the class for a cluster's process that has died or is stuck. blame is nil unless the user's code did it.
func DeathClass(blame *source.Blame) Class {
	switch {
	case blame == nil:
		return Class{Rule: ProcessRule}
	case blame.Cause == source.CauseLock:
		return Class{Rule: ProcessRule, Place: atLock}
	case blame.Serves:
		return Class{Rule: ProcessRule, Place: inServer}
	}
	return Class{Rule: ProcessRule, Place: inFSM}
}

// placeInApp returns the part of the user's code that a violation is about.
func (s *scene) placeInApp() string {
	if s.breaks(catalog.RuleLogStore) {
		return inStore
	}
	if s.breaks(catalog.RuleSnapshotStore) {
		return inSnapshots
	}
	if s.breaks(catalog.RuleOneServer, catalog.RuleServesAgain, catalog.RuleHandlerReturns) {
		return inServer
	}
	return inFSM
}

// followsUpgrade reports whether nodes differ or fail after one has been upgraded. The spare state machines only run one release.
func (s *scene) followsUpgrade() bool {
	nodeFails := s.breaks(catalog.RuleFSMReturns, catalog.RuleSnapshotRestores) && len(s.lives) > 0
	return s.Violation.App && (nodeFails || s.breaks(rules.StateMachineSafety, catalog.RuleSameAnswer)) &&
		slices.ContainsFunc(s.ByKind(catalog.Node), func(life *replay.Machine) bool { return s.Of(life).Upgraded() })
}

// causeInApp is causeOf for a violation by the user's code. That code is excused if raft has given it wrong entries or data.
// The detectors of most findings only fit raft's own rules, so they are not asked.
func (r *run) causeInApp(s *scene) cause {
	switch {
	case s.breaks(catalog.RuleStateVisible, catalog.RuleLogStore, catalog.RuleSnapshotStore):
		return cause{}
	case r.misled != nil:
		return *r.misled
	case s.Overridden, s.differentData() && s.byUser():
		return cause{byUser: true}
	case failedInstall.explains(s), s.breaks(catalog.RuleFSMReturns) && (data{s.View, s.culprit}).hasFailedInstall():
		return cause{finding: &failedInstall}
	case s.breaks(catalog.RuleOneServer) && lateAnswer.explains(s):
		return cause{finding: &lateAnswer}
	case s.breaks(catalog.RuleOneServer) && nonvoterRead.explains(s):
		return cause{finding: &nonvoterRead}
	case s.differsByBackup():
		return cause{finding: &lostRestore}
	}
	return cause{}
}

// misleadsApp reports whether state machines may get different entries after the violation.
func (s *scene) misleadsApp() bool {
	return s.breaks(rules.ElectionSafety, rules.LeaderAppendOnly, rules.LogMatching, rules.LeaderCompleteness, rules.StateMachineSafety, rules.OneConfiguration)
}
