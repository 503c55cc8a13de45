package catalog

import (
	"strconv"
	"strings"
)

// Verbs of a Fault.
const (
	FaultHeld       = "held"
	FaultFails      = "fails"  // at the end of the operation
	FaultFailed     = "failed" // immediately
	FaultCrashes    = "crashes"
	FaultCrashed    = "crashed"
	FaultDropped    = "dropped"
	FaultDelayed    = "delayed"
	FaultDuplicated = "duplicated"
	FaultReordered  = "reordered"
	FaultCorrupted  = "corrupted" // an apply gives a wrong result
	FaultLost       = "lost"      // the link was cut while the message was in flight
)

// Values of Fault.How. It can also be "with N entries written" or a duration.
const (
	WhenDone   = "when it is done" // the operation completes, but still returns an error or crashes the node
	BeforeDone = "before it is done"
	SinceFull  = "since the disk is full"
)

// LinkIsCut is the Fault.Error of a message that a cut has lost.
const LinkIsCut = "the link is cut"

// Fault is a fault of an operation or a message, as recorded in AttrFault.
type Fault struct {
	Verb  string
	By    string // "rule 2"; empty if a command caused it
	How   string // how much is done before the operation fails, or how long the message is delayed
	Error string // that the operation returns
}

// String returns the attribute's value, like "fails by rule 2, when it is done:
// input/output error".
func (f Fault) String() string {
	text := f.Verb
	switch {
	case f.By != "":
		text += " by " + f.By
	case f.Verb == FaultDelayed:
		return text + " by " + f.How
	}
	if f.How != "" {
		text += ", " + f.How
	}
	if f.Error != "" {
		text += ": " + f.Error
	}
	return text
}

// ParseFault parses the result of String. It fails if the verb is unknown.
func ParseFault(text string) (f Fault, ok bool) {
	text, f.Error, _ = strings.Cut(text, ": ")
	text, f.How, _ = strings.Cut(text, ", ")
	f.Verb, f.By, _ = strings.Cut(text, " by ")
	if f.Verb == FaultDelayed && f.How == "" {
		f.By, f.How = "", f.By
	}
	//raftscope:covers recordedFault
	switch f.Verb {
	case FaultHeld, FaultFails, FaultFailed, FaultCrashes, FaultCrashed, FaultDropped, FaultDelayed, FaultDuplicated, FaultReordered, FaultCorrupted, FaultLost:
		return f, true
	}
	return Fault{}, false
}

// Over reports whether the operation has ended.
//
//raftscope:covers recordedFault
//raftscope:except FaultHeld FaultFails FaultCrashes FaultDelayed FaultDuplicated FaultReordered FaultCorrupted FaultLost: the operation ends later
func (f Fault) Over() bool {
	return f.Verb == FaultFailed || f.Verb == FaultCrashed || f.Verb == FaultDropped
}

// ForgedMax is how many entries a forged log can have.
const ForgedMax = 10_000

// ForgedLog is the log that a user wrote to the disk of a node before its first start. The events
// only have its terms. The zero value stands for an empty log.
type ForgedLog struct {
	First uint64   // index of the first entry
	Terms []uint64 // of all entries
	Term  uint64   // the node's own term

	Untracked Range // old entries before First
}

// Last returns the index of the last entry, 0 if there is none.
func (l *ForgedLog) Last() uint64 {
	if len(l.Terms) == 0 {
		return 0
	}
	return l.First + uint64(len(l.Terms)) - 1
}

// At returns the term of an entry, 0 if there is none.
func (l *ForgedLog) At(index uint64) uint64 {
	if index < l.First || index-l.First >= uint64(len(l.Terms)) {
		return 0
	}
	return l.Terms[index-l.First]
}

// End returns the last entry, or zero.
func (l *ForgedLog) End() Position {
	return Position{Term: l.At(l.Last()), Index: l.Last()}
}

// KeptLog begins the description of forged files that still have the node's log. It is part of a run's digest.
const KeptLog = "the log it had"

// NoSnapshots follows KeptLog if the snapshots are deleted. It is part of a run's digest too.
const NoSnapshots = "no snapshots"

// ParseForgedLog parses a note like "forged n1: entries 1..4 of terms 1,1,2x2, term 7".
func ParseForgedLog(note string) *ForgedLog {
	_, text, _ := ParseForged(note)
	text, _, _ = strings.Cut(text, "; ")
	l := &ForgedLog{}
	for i, part := range strings.Split(text, ", ") {
		if untracked, ok := strings.CutPrefix(part, Untracked); ok {
			l.Untracked, _ = ParseRange(untracked)
		}
		if term, ok := strings.CutPrefix(part, "term "); ok {
			l.Term, _ = strconv.ParseUint(term, 10, 64)
		}
		entries, terms, ok := strings.Cut(part, " of terms ")
		r, isRange := ParseRange(strings.TrimPrefix(entries, "entries "))
		if i == 0 && ok && isRange && r.First > 0 && r.Last-r.First < ForgedMax {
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
