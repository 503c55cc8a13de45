package dqlite

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// epoch numbers the stretches of a run in which no line is known to be missing. Nothing is inferred from lines of different epochs.
type epoch uint64

// What a trace lacks.
const (
	gapStart    = "the trace begins in the middle of a run"
	gapLine     = "lines of the trace are damaged or lost"
	gapMachines = "the trace lacks machines: it skips their numbers"
	gapStates   = "the trace lacks states of machines"
)

// gap notes that lines are missing.
func (w *writer) gap(what string) {
	w.epoch++
	w.counts.Gaps++
	w.event(&tracked{}, sm.Event{Type: sm.Note, Key: catalog.NoteGap, Text: what})
}

// findGap looks for missing machines after one that was just born. A process numbers them without holes.
func (w *writer) findGap(m *machine) {
	p := m.process
	if m.late && m.number < p.reached {
		return
	}
	torn := !m.followed && m.number < p.top
	if torn {
		w.gap(gapMachines)
	}
	if m.number > p.reached {
		p.reached, p.torn = m.number, torn
	}
}

// twins counts the AppendEntries requests that look the same in the lines of their senders. If more arrive than were sent, the line of
// one is missing, and any arrival may be that one. The reader sees this before the writer links them.
type twins struct {
	flying  int
	only    *record // the send, if no other one is in flight
	lacking bool
}

type twinsKey struct{ receiver, prev, count uint64 }

// countTwins takes a record of raft.
func (y *memory) countTwins(r *record) {
	switch s := r.step; s.verb {
	case sendsAppend:
		k := twinsKey{s.peer, s.index, s.count}
		t := y.twins.get(k)
		if t == nil || t.lacking && t.flying == 0 {
			t = new(twins)
			y.twins.set(k, t)
		}
		if r.twins, t.only = t, nil; t.flying == 0 {
			t.only = r
		}
		t.flying++
	case getsAppend:
		if t := y.twins.get(twinsKey{s.self, s.index, s.count}); t != nil {
			r.send, t.only = t.only, nil
			t.lacking = t.lacking || t.flying == 0
			t.flying = max(t.flying-1, 0)
		}
	}
}
