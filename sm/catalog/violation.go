package catalog

import (
	"regexp"
	"strings"
)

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

// The parts of a catalog.Broken that tell its cause. They are in recordings, and part of a run's digest, so never change one.
const (
	SaysMissed    = ". The handler has read the state from before entry " // a position ends the text
	SaysRepeated  = ". The request was applied "                          // "2 times" ends the text
	SaysDistorted = " has repeated a request, or was made from an old state"
	SaysUnapplied = " while its write is not applied, but a single server"
	SaysPiledUp   = " have each left a goroutine behind"
	SaysSurvives  = "a goroutine still runs"
	SaysOriginal  = "without a restore"
)

var differsFromOriginal = regexp.MustCompile(` ` + SaysOriginal + `, but `)

// recordedCauses are tried in order. A text also quotes the app's requests and answers, so they are anchored where they can be.
var recordedCauses = []struct {
	rule  string
	text  *regexp.Regexp
	cause ViolationCause
}{
	{RuleOneServer, regexp.MustCompile(regexp.QuoteMeta(SaysMissed) + `\d+/\d+$`), MissedEntry},
	{RuleOneServer, regexp.MustCompile(SaysUnapplied), UnappliedWrite},
	{RuleOneServer, regexp.MustCompile(regexp.QuoteMeta(SaysRepeated) + `\d+ times$`), RepeatedWrite},
	{RuleOneServer, regexp.MustCompile(SaysDistorted + `$`), DistortedWrite},
	{RuleOneServer, regexp.MustCompile(`a single server`), OtherAnswer},
	{RuleHandlerReturns, regexp.MustCompile(`^\d+ calls on \S+` + SaysPiledUp + `|^` + SaysSurvives), LeakedGoroutine},
	{RuleSnapshotRestores, differsFromOriginal, LaterApply},
	{RuleRestoreReplaces, differsFromOriginal, LaterApply},
}

// ParseCause returns the cause of a violation that a run has recorded, or "".
func ParseCause(b Broken) ViolationCause {
	for _, c := range recordedCauses {
		if c.rule == b.Rule && c.text.MatchString(b.Sentence) {
			return c.cause
		}
	}
	return ""
}

var recordedEntry = regexp.MustCompile(`\b[Ee]ntry (\d+/\d+)`)

// ParseEntries returns the entries that a recorded violation names by term and index.
func ParseEntries(b Broken) (all []Position) {
	for _, match := range recordedEntry.FindAllStringSubmatch(b.Sentence, -1) {
		if p, ok := ParsePosition(match[1]); ok {
			all = append(all, p)
		}
	}
	return all
}

var recordedMove = regexp.MustCompile(`^(?:moved|failed) (\S+) > ([^\s,]+)(.*)`)

// ParseMove parses the text of an event of the type sm.Violation. objection is its end, like ", which is not allowed". ok is false
// if it is not about a move.
func ParseMove(text string) (m Move, objection string, ok bool) {
	match := recordedMove.FindStringSubmatch(text)
	if match == nil {
		return Move{}, "", false
	}
	return Move{From: match[1], To: match[2]}, match[3], true
}

// Unchecked is the value of catalog.AttrUnchecked.
type Unchecked struct {
	Why   string
	Error string // in quotes; may be empty
}

// ParseUnchecked parses that attribute.
func ParseUnchecked(text string) Unchecked {
	why, quote, _ := strings.Cut(text, ": ")
	return Unchecked{Why: why, Error: quote}
}
