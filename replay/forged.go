package replay

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ForgedLog is the log that a user wrote to the disk of a node before its first start. The events
// only have its terms. The zero value stands for an empty log.
type ForgedLog struct {
	First uint64   // index of the first entry
	Terms []uint64 // of all entries
	Term  uint64   // the node's own term

	Untracked catalog.Range // old entries before First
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

// end returns the last entry, or zero.
func (l *ForgedLog) end() catalog.Position {
	return catalog.Position{Term: l.At(l.Last()), Index: l.Last()}
}

// forgedLog is a ForgedLog with its node and the position of its event.
type forgedLog struct {
	event uint32
	node  string
	log   *ForgedLog
}

const (
	forgedLogsMax = 4096   // how many forged logs a timeline keeps
	forgedMax     = 10_000 // entries of one log, as in package grammar
)

// forgedFirst keeps the log of a note like "forged n1: entries 1..4 of terms 1,1,2x2, term 7". There
// are no events for the entries of a node that has never started.
func (t *Timeline) forgedFirst(e *sm.Event, at uint32) {
	node, _, ok := catalog.ParseForged(e.Text)
	if !ok || len(items(&t.forgedLogs)) == forgedLogsMax {
		return
	}
	push(&t.forgedLogs, forgedLog{at, node, parseForged(e.Text)})
}

func parseForged(note string) *ForgedLog {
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
		if i == 0 && ok && isRange && r.First > 0 && r.Last-r.First < forgedMax {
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

// ForgedLog returns the log that a user wrote to the disk of a node before its first start, until the node has read it.
func (v View) ForgedLog(node string) ForgedLog {
	if l := v.life(node); l.life != nil && l.disk().forged == nil {
		return ForgedLog{}
	}
	return v.t.forgedBefore(node, v.n)
}

// forgedBefore returns the newest of a node's forged logs before an event.
func (t *Timeline) forgedBefore(node string, event uint32) ForgedLog {
	for _, f := range slices.Backward(items(&t.forgedLogs)) {
		if f.event < event && f.node == node {
			return *f.log
		}
	}
	return ForgedLog{}
}
