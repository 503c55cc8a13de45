package knownbugs

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// Places in the user's code.
const (
	inCode      = "your code"
	inFSM       = "your state machine"
	inStore     = "your log store"
	inServer    = "your code that calls raft"
	inSnapshots = "your snapshot store"
	atLock      = "your lock" // it stops virtual time, and the code may be correct
)

// InApp reports whether the violation shows in the user's code, and no known bug of raft explains it.
func (c ViolationClass) InApp() bool {
	return slices.Contains([]string{inCode, inFSM, inServer, inStore, inSnapshots, atLock}, c.Place)
}

// Leaks reports whether the user's code leaves goroutines behind.
func (c ViolationClass) Leaks() bool { return c.symptom == catalog.LeakedGoroutine }

// symptom returns what chooses the advice, if the rule does not.
func (s *violationContext) symptom() catalog.ViolationCause {
	cause := s.Violation.Reason.Cause
	hasWritten := func(call replay.MachineView) bool { return call.Text(catalog.AttrStored) == catalog.StoredYes }
	if cause == catalog.MissedEntry && slices.ContainsFunc(s.involved(catalog.Exec), hasWritten) {
		return catalog.DistortedWrite
	}
	return cause
}

// appAdvice is the advice for a failure of an app.
type appAdvice struct {
	check  string
	option string // a field of sim.App that may help
}

// remedies are by rule.
var remedies = map[string]appAdvice{
	rules.StateMachineSafety: {"Does Apply use the clock, random numbers, the order of a map or a global? Does it repeat entries after a restart?", "State"},
	catalog.RuleSameAnswer:   {"Does the result depend on the clock, random numbers or the order of a map?", "Answer"},
	catalog.RuleSnapshotRestores: {"Persist must write everything that Apply uses, and Restore must read all of it. " +
		"Persist must return the sink's errors, and Release must clean up.", "Ignore"},
	catalog.RuleSnapshotFrozen:  {check: "Snapshot must copy the data, because raft calls Persist later."},
	catalog.RuleRestoreReplaces: {check: "Restore must discard the old data first, including caches."},
	catalog.RuleSnapshotStore:   {option: "Snapshots"},
	catalog.RuleAppliedOnce:     {check: "Apply must recognize a retry."},
	catalog.RuleServesAgain:     {check: "Has a leader loop ended, or missed a change of the leader? It must get ready in each term, and retry after an error."},
	catalog.RuleHandlerReturns: {check: "A handler must return, without a panic or an endless wait. " +
		"Goroutines must end with their call, or else with ctx, because Serve runs many times in one process."},
}

// remediesBySymptom take precedence.
var remediesBySymptom = map[catalog.ViolationCause]appAdvice{
	catalog.LeakedGoroutine: {check: "Goroutines must end with their call, or else with ctx, because Serve runs many times in one process."},

	catalog.MissedEntry:    {"Does it read without VerifyLeader, or on a new leader before a Barrier?", "Stale"},
	catalog.UnappliedWrite: {check: "Does it answer before Apply has succeeded, or turn an error into an answer? After an error, the write may still be applied."},
	catalog.RepeatedWrite:  {check: "An Apply that has failed may still take effect. Give the request an ID, so that the FSM recognizes a retry."},
	catalog.DistortedWrite: {check: "Does it check the state before Apply, or repeat an Apply? Make such a check in the FSM."},
	catalog.OtherAnswer:    {"The single server starts anew for each request. Does the answer depend on the node, or on the handler's own memory?", "Answer"},
}

func (c ViolationClass) remedy() appAdvice {
	if c.batches.differ() {
		return appAdvice{check: "The entry came in different batches: " + c.batches.String() + ". ApplyBatch must give the same result " +
			"however raft groups the entries. If it does, something else in it is not deterministic."}
	}
	if c.symptom == catalog.LaterApply { // the two state machines need not have applied the entry at the same time
		r := remedies[c.Rule]
		r.check = "The states were equal after Restore, and only a later Apply made a difference. " +
			"If Apply reads the clock, use Log.AppendedAt instead. Otherwise, " + r.check
		return r
	}
	return cmp.Or(remediesBySymptom[c.symptom], remedies[c.Rule])
}

// Blame says where to look for the cause of a class for which InApp holds.
func (c ViolationClass) Blame() string {
	where := "No known bug of raft explains this, so look at " + c.Place + " first. "
	switch {
	case c.Rule == catalog.RuleStateVisible:
		return "The nodes' states were not compared."
	case c.Place == atLock:
		return "If the holder unlocks it later, this is no bug in your code, and none in raft. " +
			"raftscope can only wait for a mutex in virtual time with Go 1.27, on amd64 or arm64."
	case c.Rule == ProcessRule:
		return "The run has ended in " + c.Place + ". The cause may be in another place."
	case !rules.Known(c.Rule):
		return "This raftscope is too old to explain the invariant."
	case c.Upgrade:
		return "This follows your upgrade. Both releases must give each command the same effect, and read each other's snapshots. " +
			"The new one must also read the old files."
	case slices.Contains(withoutRaft, c.Rule):
		where = "The cause is in " + c.Place + ", not in raft. "
	}
	return strings.TrimSpace(where + c.remedy().check)
}

// withoutRaft are the rules that are only tested on spare state machines, which no raft calls.
var withoutRaft = []string{catalog.RuleSnapshotFrozen, catalog.RuleRestoreReplaces, catalog.RuleAppliedOnce}

// Option returns the field of sim.App that may help, or "". Events do not show whether it is set: see app.App.Suggest.
func (c ViolationClass) Option() string {
	if !c.InApp() {
		return ""
	}
	return c.remedy().option
}

// DeathClass returns the class for a cluster's process that has died or is stuck. blame is nil unless the user's code did it.
func DeathClass(blame *source.Blame) ViolationClass {
	switch {
	case blame == nil:
		return ViolationClass{Rule: ProcessRule}
	case blame.Cause == source.CauseLock:
		return ViolationClass{Rule: ProcessRule, Place: atLock, Hangs: true}
	case blame.Cause == source.CauseHang, blame.Cause == source.CauseOutside: // any goroutine may keep this one waiting
		return ViolationClass{Rule: ProcessRule, Place: inCode, Hangs: true}
	case blame.Serves:
		return ViolationClass{Rule: ProcessRule, Place: inServer}
	}
	return ViolationClass{Rule: ProcessRule, Place: inCode}
}

// placeInApp returns the part of the user's code that a violation is about.
func (s *violationContext) placeInApp() string {
	switch s.Rule {
	case catalog.RuleLogStore:
		return inStore
	case catalog.RuleSnapshotStore:
		return inSnapshots
	case catalog.RuleOneServer, catalog.RuleServesAgain, catalog.RuleHandlerReturns:
		return inServer
	}
	return inFSM
}

// followsUpgrade reports whether nodes differ or fail after one has been upgraded. The spare state machines only run one release.
func (s *violationContext) followsUpgrade() bool {
	nodeFails := s.breaksRule(catalog.RuleFSMReturns, catalog.RuleSnapshotRestores) && len(s.lives) > 0
	return s.Violation.App && (nodeFails || s.breaksRule(rules.StateMachineSafety, catalog.RuleSameAnswer)) &&
		slices.ContainsFunc(s.ByKind(catalog.Node), func(life *replay.Machine) bool { return s.Of(life).Upgraded() })
}

// causeInApp is causeOf for a violation by the user's code. That code is excused if raft has given it wrong entries or data.
// The detectors of most findings only fit raft's own rules, so they are not asked.
func (r *runDiagnosis) causeInApp(s *violationContext) violationCause {
	switch {
	case s.breaksRule(catalog.RuleStateVisible, catalog.RuleLogStore, catalog.RuleSnapshotStore):
		return violationCause{}
	case r.misled != nil:
		return *r.misled
	case s.Overridden, s.differentData() && s.byUser():
		return violationCause{byUser: true}
	case failedInstall.explains(s), s.breaksRule(catalog.RuleFSMReturns) && (nodeData{s.View, s.culprit}).hasFailedInstall():
		return violationCause{finding: &failedInstall}
	case s.breaksRule(catalog.RuleOneServer) && lateAnswer.explains(s):
		return violationCause{finding: &lateAnswer}
	case s.breaksRule(catalog.RuleOneServer) && nonvoterRead.explains(s):
		return violationCause{finding: &nonvoterRead}
	case s.differsByBackup():
		return violationCause{finding: &lostRestore}
	}
	return violationCause{}
}

// misleadsApp reports whether state machines may get different entries after the violation.
func (s *violationContext) misleadsApp() bool {
	return s.breaksRule(rules.ElectionSafety, rules.LeaderAppendOnly, rules.LogMatching, rules.LeaderCompleteness, rules.StateMachineSafety, rules.OneConfiguration)
}
