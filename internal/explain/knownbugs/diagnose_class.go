package knownbugs

import (
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Rules that only Diagnose and random runs check. Package rules has the others.
const (
	// HistoryRule says that one order of the clients' calls explains all answers.
	HistoryRule = cond.Linearizability
	// PanicRule says that raft only panics if a disk operation fails.
	PanicRule = "raft-does-not-panic"
	// healthyRule says that a healthy cluster does what it is asked for.
	healthyRule = "healthy-cluster-serves"
	// storedRule says that a node only accepts a peer's request if the disk operations for it have succeeded.
	storedRule = "stored-before-answer"
	// ProcessRule says that the cluster's process neither dies nor gets stuck. The events cannot show
	// that, so Diagnose never reports it.
	ProcessRule = "process"
)

// ViolationClass says what kind of violation something is. Violations of the same class count as one bug. It
// has no times, nodes or indexes, so it stays the same while a scenario shrinks.
type ViolationClass struct {
	Rule     string   `json:"rule"`
	Findings []string `json:"findings"` // names of the findings that explain it, sorted; none if it is new
	Place    string   `json:"place"`    // file and function in raft, like "raft.go, appendEntries"; "" if unknown; see also InApp

	// NearMiss says that a disk error has made raft's memory differ from its log, but no finding's damage has come of it.
	NearMiss bool `json:"-"`
	// Upgrade says that the two releases of an app do not fit together. Equal ignores it, so that shrinking can drop a
	// needless upgrade.
	Upgrade bool `json:"-"`
	// Hangs says that the user's code has kept the cluster's process from continuing.
	Hangs bool `json:"-"`

	// These only choose the advice.
	symptom catalog.ViolationCause
	batches comparedBatches
}

// New reports whether nothing explains the class.
func (c ViolationClass) New() bool { return len(c.Findings) == 0 && !c.NearMiss }

// Equal reports whether both have the same rule, explanation and place.
func (c ViolationClass) Equal(o ViolationClass) bool {
	return c.Rule == o.Rule && c.NearMiss == o.NearMiss && c.Place == o.Place && slices.Equal(c.Findings, o.Findings)
}

// String returns one line, like "state-machine-safety by wrong-commit in raft.go, appendEntries".
func (c ViolationClass) String() string {
	s := c.Rule
	if c.NearMiss {
		s += " after a disk error"
	} else if !c.New() {
		s += " by " + strings.Join(c.Findings, " and ")
	}
	if c.Place != "" {
		s += " in " + c.Place
	}
	return s
}

// Diagnosis is a violation with its class.
type Diagnosis struct {
	Class     ViolationClass  `json:"class"`
	Violation rules.Violation `json:"violation"`

	inWindow bool // it was made without the beginning of the run
}

// Places in raft that several findings and violations share.
const (
	inAppendEntries   = "raft.go, appendEntries"
	inDispatchLogs    = "raft.go, dispatchLogs"
	inInstallSnapshot = "raft.go, installSnapshot"
	inProcessLogs     = "raft.go, processLogs"
)

// placeInRaft returns where in raft an unexplained violation happened. It keeps new bugs apart that break
// the same rule.
func (s *violationContext) placeInRaft() string {
	switch {
	case s.Violation.App:
		return s.placeInApp()
	case s.breaksRule(rules.FollowerCatchesUp):
		return s.placeOfLag()
	case s.breaksRule(rules.LeaderExists):
		return "raft.go, runCandidate"
	case s.breaksRule(rules.WriteCommits):
		return "raft.go, leaderLoop"
	case s.isDifference() && len(s.lives) > 0: // any function may have set the variable
		return ""
	case s.breaksRule(rules.CachedLastEntry, rules.StoredConfiguration) && len(s.involved(catalog.Snapshot)) == 0:
		return s.placeOf(s.lastChange(s.culprit))
	case s.breaksRule(HistoryRule) && len(s.Violation.Machines) > 0:
		return s.placeOf(s.Machine(s.Violation.Machines[0]))
	case s.breaksRule(rules.LeaderAppendOnly):
		return inDispatchLogs
	case s.lacksEntry() && len(s.lives) > 0:
		if crashOf(s.lives[0]).Cause == catalog.PanicAtApply {
			return inProcessLogs
		}
		return "api.go, NewRaft"
	}
	// The machine that changed last shows what raft was doing.
	var last replay.MachineView
	for _, id := range s.Violation.Machines {
		if m := s.Machine(id); m.Known() && (!last.Known() || facts.LastEvent(m) > facts.LastEvent(last)) {
			last = m
		}
	}
	return s.placeOf(last)
}

// placeOf returns the function of raft that a machine stands for, or "".
func (s *violationContext) placeOf(m replay.MachineView) string {
	if !m.Known() {
		return ""
	}
	//raftscope:covers simulatedKind
	//raftscope:except DiskBarrier Heartbeat VoteRPC PreVoteRPC InstallRPC TimeoutNow: no function of raft is named for them
	switch m.Kind().Model() {
	case catalog.Entry:
		return s.placeOfEntry(m)
	case catalog.Append:
		if facts.CauseAs(s.View, m, catalog.StoresBy).Known() {
			return inAppendEntries
		}
		return inDispatchLogs
	case catalog.AppendFollower, catalog.Truncate:
		return inAppendEntries
	case catalog.Install:
		return inInstallSnapshot
	case catalog.Restore, catalog.Snapshot, catalog.Compact:
		return s.placeOfSnapshot(m)
	case catalog.Node, catalog.Election:
		return "raft.go, runCandidate"
	case catalog.Vote, catalog.Meta:
		return "raft.go, requestVote"
	case catalog.Read:
		return "raft.go, verifyLeader"
	case catalog.Exec, catalog.Apply, catalog.ConfigChange, catalog.Transfer, catalog.UserRestore:
		return "raft.go, leaderLoop"
	case catalog.Replication, catalog.AppendRPC:
		return "replication.go, replicate"
	}
	return ""
}

func (s *violationContext) placeOfEntry(m replay.MachineView) string {
	switch state := m.StateName(); {
	case state == catalog.Applying || state == catalog.Applied:
		return "fsm.go, runFSM"
	case state == catalog.Stored && m.Number(catalog.AttrLoaded) != 0:
		return "api.go, NewRaft"
	case s.Node(m.Node()).Role != catalog.Leader:
		return inAppendEntries
	case state == catalog.Committed:
		return "raft.go, leaderLoop"
	}
	return inDispatchLogs
}

func (s *violationContext) placeOfSnapshot(m replay.MachineView) string {
	switch why := m.Text(catalog.AttrWhy); {
	case facts.IsPartOfInstall(s.View, m):
		return inInstallSnapshot
	case why == catalog.WhyStart:
		return "api.go, restoreSnapshot"
	case why == catalog.WhyBackup:
		return "raft.go, restoreUserSnapshot"
	}
	return "snapshot.go, takeSnapshot"
}

// lastChange returns the newest operation that changed a node's log or replaced its data.
func (s *violationContext) lastChange(node string) (last replay.MachineView) {
	for _, kind := range []*sm.Kind{catalog.Append, catalog.Truncate, catalog.Compact, catalog.Restore} {
		if m := s.Newest(kind, node); m.Known() && (!last.Known() || m.BornEvent() > last.BornEvent()) {
			last = m
		}
	}
	return last
}

// placeOfLag says where replication to a follower fails, and why the follower refuses.
func (s *violationContext) placeOfLag() string {
	for _, m := range s.refusals() {
		return inAppendEntries + " (" + facts.RejectionOf(m).Summary() + ")"
	}
	for _, m := range s.involved(catalog.Replication) {
		if m.StateName() == catalog.SendingSnapshot {
			return "replication.go, sendLatestSnapshot"
		}
	}
	return "replication.go, replicate"
}
