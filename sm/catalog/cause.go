package catalog

// ViolationCause tells the ways to break one invariant apart. It is empty if the invariant says it all.
type ViolationCause string

// The causes, by invariant.
const (
	// durable-log
	LogHasGap     ViolationCause = "log-has-gap"     // entries are neither in the log nor in the snapshot
	LogShrank     ViolationCause = "log-shrank"      // a real server has lost an entry while it was not recorded
	LostAtRestart ViolationCause = "lost-at-restart" // a node does not find what it had stored

	// acknowledged-write
	LostMajority    ViolationCause = "lost-majority"     // by a power cut. The leader may still repair that
	CountedLostCopy ViolationCause = "counted-lost-copy" // the power cut came before the ok

	// state-machine-safety
	WrongApply ViolationCause = "wrong-apply" // a real server's FSM has got another entry than the next committed one

	// catalogue
	ForbiddenMove ViolationCause = "forbidden-move"

	// one-server
	MissedEntry    ViolationCause = "missed-entry"    // the handler has read an old state
	UnappliedWrite ViolationCause = "unapplied-write" // it has answered a write that has no entry
	RepeatedWrite  ViolationCause = "repeated-write"  // several entries have carried the request
	DistortedWrite ViolationCause = "distorted-write" // an entry has not done what its request does on a single server
	OtherAnswer    ViolationCause = "other-answer"    // nothing explains the difference

	// handler-returns
	LeakedGoroutine ViolationCause = "leaked-goroutine"

	// snapshot-restores and restore-replaces
	LaterApply ViolationCause = "later-apply" // the restored state was equal, but an entry then had another effect
)

// Move is a change of a machine's state, by the names of the states.
type Move struct {
	From string `json:"from"`
	To   string `json:"to"`
}

// The moves that remove an entry too late, in words.
var (
	removals = map[string]string{Truncated: "was truncated", Overwritten: "was overwritten"}
	tooLate  = map[string]string{
		Committed: "after it was committed",
		Applying:  "while it was being applied",
		Applied:   "after it was applied",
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
