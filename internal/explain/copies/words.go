package copies

import (
	"strconv"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// StatusDetail says what is behind a [StageStatus].
type StatusDetail uint8

// The details, in the order of the write path.
const (
	NoDetail StatusDetail = iota
	NotRecorded
	NoMember
	NotSent
	Blocked // earlier tries no longer matter
	InFlight
	NotArrived
	RequestFailed // the source does not record whether it has arrived
	Queued        // a request has arrived, and the node has not got to its entries
	NotTaken      // and it never did
	Rejected
	Frozen
	Writing
	WriteError
	WrittenAnyway // the store has reported an error, so raft does not count the copy
	CrashedWriting
	AtTheLatest // the disk write is not recorded. A start has found the entry, or the node has confirmed it
	Synced      // later than it was stored
	Again       // after a power cut
	Installing
	InSnapshot
	Covered // a snapshot has its index. But a user has changed some files, so it may have another entry
	Answering
	AnswerLost
	Applying
	ApplyError
	WrongResult
	Kept // a lost entry is still in the log
	Removing
	RemovalError
	CrashedRemoving
	Revived // a power cut has undone the removal
	detailsEnd
)

var (
	stageNames = [...]string{"arrived", "stored", "confirmed", "committed", "applied", "removed"}

	detailWords = [detailsEnd][]string{
		NotRecorded:     {"not recorded"},
		NoMember:        {"not a member"},
		Queued:          {"arrived, waits its turn", "waits its turn"},
		Rejected:        {"rejected the request", "rejected it"},
		Frozen:          {"frozen"},
		Writing:         {"writing"},
		WrittenAnyway:   {"disk reported an error", "disk error"},
		CrashedWriting:  {"crashed while writing it", "crashed writing"},
		Covered:         {"a snapshot covers its index", "maybe a snapshot"},
		Installing:      {"gets a snapshot"},
		AnswerLost:      {"its response was lost", "response lost"},
		Applying:        {"applying"},
		WrongResult:     {"wrong result", "wrong"},
		Kept:            {"still has it", "not yet"},
		Revived:         {"back after a power cut", "back again", "undone"},
		Removing:        {"removing"},
		CrashedRemoving: {"crashed while removing it", "crashed removing", "crashed"},
	}

	heldWords = [detailsEnd]string{Writing: "disk write held", Answering: "response held", Applying: "apply held", Removing: "removal held"}
)

func (s CopyStage) String() string { return stageNames[s] }

// Name returns what the logs call the entry, in at most some bytes. If that is too long or not recorded, it is "write 89" or
// "entry 6", whichever is shorter. The text can be the user's.
func (t *Table) Name(most int) string {
	switch {
	case t.Number > 0:
		return "attempt " + strconv.Itoa(t.Number)
	case t.Entry == nil:
		return t.comingName(most)
	}
	if contents := logdiff.Contents(t.Entry); contents != "" && len(contents) <= most {
		return contents
	}

	write := narrate.LabelOf(t.v, t.Attempt.Machine).What
	index := facts.IndexOf(t.Entry)
	if entry := "entry " + strconv.FormatUint(index, 10); index > 0 && len(entry) < len(write) {
		return entry
	}
	return write
}

// comingName is Name before raft has made the entry.
func (t *Table) comingName(most int) string {
	if facts.IsKind(t.Attempt, catalog.ConfigChange) {
		return logdiff.ConfigContents
	}
	if contents := narrate.ComingContents(t.Attempt); contents != "" && len(contents) <= most {
		return contents
	}
	return "write"
}

// Words returns the wordings of a cell, the longest first. It has none if the status says it all.
func (t *Table) Words(c Cell) []string {
	if words := t.cacheWords(c); words != nil {
		return words
	}

	not := "not "
	if t.IsLost && c.Status != Held {
		not = "never "
	}

	switch {
	case c.Status == Reached:
		return t.timeWords(c)
	case c.Status == Held && heldWords[c.Detail] != "":
		return []string{heldWords[c.Detail], "held"}
	}

	switch c.Detail {
	case NotSent:
		return withCause(not+"sent", c.Cause)
	case Blocked:
		return withCause("not stored", c.Cause)
	case InFlight:
		return withCause("on its way", c.Cause)
	case NotArrived:
		return withCause(not+"arrived", c.Cause)
	case NotTaken:
		return withCause(not+"handled", c.Cause)
	case RequestFailed:
		return withTries("request failed", c.Tries)
	case WriteError, RemovalError:
		return withTries(narrate.DiskErrorLabel(c.Op), c.Tries)
	case ApplyError:
		return []string{"apply failed", "failed"}
	}
	return detailWords[c.Detail]
}

// WordsAlone is Words for a cell that has no title above it.
func (t *Table) WordsAlone(s CopyStage, c Cell) []string {
	switch {
	case c.Detail == RemovalError:
		return []string{"removal failed"}
	case c.Status != Reached, c.Detail == Synced, c.Detail == Again:
		return t.Words(c)
	}

	var all []string
	for _, when := range t.timeWords(c) {
		all = append(all, s.String()+" "+when)
	}
	return append(all, s.String())
}

func (t *Table) timeWords(c Cell) []string {
	switch when := since(c.At - t.Began); {
	case c.Detail == InSnapshot && c.At > 0:
		return []string{when + ", in a snapshot", when}
	case c.Detail == InSnapshot:
		return []string{"in a snapshot", "snapshot"}
	case c.At == 0:
		return nil
	case c.Detail == AtTheLatest:
		return []string{"by " + when, "<" + when}
	default:
		return []string{when}
	}
}

// since keeps milliseconds while they fit, as the tree does. The removals of one entry are often only one apart.
func since(d sm.Time) string {
	const second = sm.Time(time.Second)
	if second <= d && d < 10*second {
		return strconv.FormatInt(time.Duration(d).Milliseconds(), 10) + " ms"
	}
	return human.Duration(d)
}

func withCause(what string, c facts.LackCause) []string {
	why := narrate.LackLabel(c)
	if why == "" {
		return []string{what}
	}
	return []string{what + ": " + why, why}
}

func withTries(what string, tries int) []string {
	if tries > 1 {
		return []string{what + ", " + strconv.Itoa(tries) + " tries", what, "failed"}
	}
	return []string{what, "failed"}
}
