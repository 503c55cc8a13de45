package reasons

import "raftscope/sm/catalog"

// Cause tells the ways to break one invariant apart. It is empty if the invariant says it all.
type Cause string

// The causes, by invariant.
const (
	// durable-log
	LogHasGap     Cause = "log-has-gap"     // entries are neither in the log nor in the snapshot
	LogShrank     Cause = "log-shrank"      // a real server has lost an entry while it was not recorded
	LostAtRestart Cause = "lost-at-restart" // a node does not find what it had stored

	// acknowledged-write
	LostMajority    Cause = "lost-majority"     // by a power cut. The leader may still repair that
	CountedLostCopy Cause = "counted-lost-copy" // the power cut came before the ok

	// state-machine-safety
	WrongApply Cause = "wrong-apply" // a real server's FSM has got another entry than the next committed one

	// catalogue
	ForbiddenMove Cause = "forbidden-move"

	// one-server
	MissedEntry    Cause = "missed-entry"    // the handler has read an old state
	UnappliedWrite Cause = "unapplied-write" // it has answered a write that has no entry
	RepeatedWrite  Cause = "repeated-write"  // several entries have carried the request
	DistortedWrite Cause = "distorted-write" // an entry has not done what its request does on a single server
	OtherAnswer    Cause = "other-answer"    // nothing explains the difference

	// handler-returns
	LeakedGoroutine Cause = "leaked-goroutine"

	// snapshot-restores and restore-replaces
	LaterApply Cause = "later-apply" // the restored state was equal, but an entry then had another effect
)

// Move is a change of a machine's state, by the names of the states.
type Move struct {
	From string `json:"from"`
	To   string `json:"to"`
}

// The moves that remove an entry too late, in words.
var (
	removals = map[string]string{catalog.Truncated: "was truncated", catalog.Overwritten: "was overwritten"}
	tooLate  = map[string]string{
		catalog.Committed: "after it was committed",
		catalog.Applying:  "while it was being applied",
		catalog.Applied:   "after it was applied",
	}
)

// SpelledOut words a forbidden move, without its subject. objection comes from ParseMove.
func (m Move) SpelledOut(objection string) string {
	removal, when := removals[m.To], tooLate[m.From]
	if removal != "" && when != "" {
		return removal + " " + when
	}
	return "went from " + m.From + " to " + m.To + objection
}
