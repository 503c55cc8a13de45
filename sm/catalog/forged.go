package catalog

import (
	"strconv"
	"strings"
)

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
