package reasons

import (
	"regexp"
	"strconv"
	"strings"

	"raftscope/internal/base/bounds"
	"raftscope/sm/catalog"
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
	cause Cause
}{
	{catalog.RuleOneServer, regexp.MustCompile(regexp.QuoteMeta(SaysMissed) + `\d+/\d+$`), MissedEntry},
	{catalog.RuleOneServer, regexp.MustCompile(SaysUnapplied), UnappliedWrite},
	{catalog.RuleOneServer, regexp.MustCompile(regexp.QuoteMeta(SaysRepeated) + `\d+ times$`), RepeatedWrite},
	{catalog.RuleOneServer, regexp.MustCompile(SaysDistorted + `$`), DistortedWrite},
	{catalog.RuleOneServer, regexp.MustCompile(`a single server`), OtherAnswer},
	{catalog.RuleHandlerReturns, regexp.MustCompile(`^\d+ calls on \S+` + SaysPiledUp + `|^` + SaysSurvives), LeakedGoroutine},
	{catalog.RuleSnapshotRestores, differsFromOriginal, LaterApply},
	{catalog.RuleRestoreReplaces, differsFromOriginal, LaterApply},
}

// ParseCause returns the cause of a violation that a run has recorded, or "".
func ParseCause(b catalog.Broken) Cause {
	for _, c := range recordedCauses {
		if c.rule == b.Rule && c.text.MatchString(b.Sentence) {
			return c.cause
		}
	}
	return ""
}

var recordedEntry = regexp.MustCompile(`\b[Ee]ntry (\d+/\d+)`)

// ParseEntries returns the entries that a recorded violation names by term and index.
func ParseEntries(b catalog.Broken) (all []catalog.Position) {
	for _, match := range recordedEntry.FindAllStringSubmatch(b.Sentence, -1) {
		if p, ok := catalog.ParsePosition(match[1]); ok {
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

// ForgedLog is a replay.ForgedLog.
type ForgedLog struct {
	First     uint64
	Terms     []uint64
	Term      uint64
	Untracked catalog.Range
}

// KeptLog begins the description of forged files that still have the node's log. It is part of a run's digest.
const KeptLog = "the log it had"

// NoSnapshots follows KeptLog if the snapshots are deleted. It is part of a run's digest too.
const NoSnapshots = "no snapshots"

// ParseForgedLog parses a note like "forged n1: entries 1..4 of terms 1,1,2x2, term 7".
func ParseForgedLog(note string) *ForgedLog {
	_, text, _ := catalog.ParseForged(note)
	text, _, _ = strings.Cut(text, "; ")
	l := &ForgedLog{}
	for i, part := range strings.Split(text, ", ") {
		if untracked, ok := strings.CutPrefix(part, catalog.Untracked); ok {
			l.Untracked, _ = catalog.ParseRange(untracked)
		}
		if term, ok := strings.CutPrefix(part, "term "); ok {
			l.Term, _ = strconv.ParseUint(term, 10, 64)
		}
		entries, terms, ok := strings.Cut(part, " of terms ")
		r, isRange := catalog.ParseRange(strings.TrimPrefix(entries, "entries "))
		if i == 0 && ok && isRange && r.First > 0 && r.Last-r.First < bounds.ForgedMax {
			if l.Terms = forgedTerms(terms, int(r.Last-r.First)+1); l.Terms != nil {
				l.First = r.First
			}
		}
	}
	return l
}

// forgedTerms reads terms like "1,1,2x9". It returns nil unless there are n.
func forgedTerms(text string, n int) (terms []uint64) {
	for part := range strings.SplitSeq(text, ",") {
		text, times, repeated := strings.Cut(part, "x")
		term, err := strconv.ParseUint(text, 10, 64)
		count := 1
		if repeated && err == nil {
			count, err = strconv.Atoi(times)
		}
		if err != nil || count < 1 || count > n-len(terms) {
			return nil
		}
		for range count {
			terms = append(terms, term)
		}
	}
	if len(terms) != n {
		return nil
	}
	return terms
}
