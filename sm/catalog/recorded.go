package catalog

import (
	"regexp"
	"strings"
)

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
