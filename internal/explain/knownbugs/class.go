package knownbugs

import (
	"slices"
	"strings"

	"raftscope/replay/cond"
	"raftscope/replay/rules"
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
