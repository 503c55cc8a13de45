package replay

import (
	"slices"
	"strings"

	"raftscope/internal/base/reasons"
	"raftscope/internal/grammar"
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

// forgedLogsMax is how many forged logs a timeline keeps.
const forgedLogsMax = 4096

// forgedFirst keeps the log of a note like "forged n1: entries 1..4 of terms 1,1,2x2, term 7". There
// are no events for the entries of a node that has never started.
func (t *Timeline) forgedFirst(e *sm.Event, at uint32) {
	node, text, ok := catalog.ParseForged(e.Text)
	if !ok || len(items(&t.forgedLogs)) == forgedLogsMax {
		return
	}

	log := parseForged(e.Text)
	if strings.HasPrefix(text, reasons.KeptLog) {
		kept := t.forgedBefore(node, at)
		kept.Term = log.Term
		log = &kept
	}
	push(&t.forgedLogs, forgedLog{at, node, log})
}

func parseForged(note string) *ForgedLog { return (*ForgedLog)(reasons.ParseForgedLog(note)) }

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

// ForgedMismatch returns where the newest logs that a user has invented for the nodes break log matching.
func (v View) ForgedMismatch() reasons.Mismatch {
	logs := map[string]reasons.ForgedLog{}
	for _, f := range v.Injected().All() {
		c, _ := f.Command.(grammar.Forge)
		keepsLog := len(c.Terms) == 0 && !c.Empty && !c.NoLog && c.From == ""
		if keepsLog {
			continue
		}
		for _, node := range c.Nodes {
			logs[node] = reasons.ForgedLog{First: 1, Terms: c.Terms}
		}
	}
	return reasons.MismatchOf(logs)
}
