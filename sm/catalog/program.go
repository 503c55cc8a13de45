package catalog

import (
	"fmt"
	"regexp"
	"strconv"
)

// What a run that is joined from real servers says about their program. These are in recordings, so never change one.
const (
	AttrTest      = "test"       // flag of a node: a test has started it
	AttrTestEnded = "test-ended" // flag of a node: that test has failed or returned, and only cleans up
	AttrPanic     = "panic"      // of a node: a Panic

	// NoteApplyError is the key of a note whose number is the index of an entry. Its text is SaysReturned and the error. The write
	// of that entry has the error as its result. Real servers record no other results.
	NoteApplyError = "apply-error"
	SaysReturned   = "the state machine returned an error: "
)

// Panic is a panic on a real server.
type Panic struct {
	Method      string // like "FSM.Apply", or "raft"
	First, Last uint64 // the entries of that call, or zero
	Text        string // empty if it is not recorded
}

// String returns the value of AttrPanic, like "FSM.Apply panicked at entry 6: unknown command".
func (p Panic) String() string {
	text := p.Method + " panicked"
	if p.First < p.Last {
		text += fmt.Sprintf(" at entries %d..%d", p.First, p.Last)
	} else if p.First > 0 {
		text += fmt.Sprintf(" at entry %d", p.First)
	}

	if p.Text == "" {
		return text
	}
	return text + ": " + p.Text
}

var recordedPanic = regexp.MustCompile(`(?s)^([A-Za-z0-9.]+) panicked(?: at entr(?:y|ies) (\d+)(?:\.\.(\d+))?)?(?:: (.*))?$`)

// ParsePanic parses the result of String.
func ParsePanic(text string) (_ Panic, ok bool) {
	match := recordedPanic.FindStringSubmatch(text)
	if match == nil {
		return Panic{}, false
	}

	first, _ := strconv.ParseUint(match[2], 10, 64)
	last, _ := strconv.ParseUint(match[3], 10, 64)
	return Panic{Method: match[1], First: first, Last: max(first, last), Text: match[4]}, true
}
