package dqlite

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// gapEpoch numbers the stretches of a run in which no line is known to be missing. Nothing is inferred from lines of different epochs.
type gapEpoch uint64

// What a trace lacks.
const (
	gapStart    = "the trace begins in the middle of a run"
	gapLine     = "lines of the trace are damaged or lost"
	gapMachines = "the trace lacks machines: it skips their numbers"
	gapStates   = "the trace lacks states of machines"
)

// gap notes that lines are missing.
func (w *eventWriter) gap(what string) {
	w.epoch++
	w.counts.Gaps++
	w.event(&recordedMachine{}, sm.Event{Type: sm.Note, Key: catalog.NoteGap, Text: what})
}

// findGap looks for missing machines after one that was just born. A process numbers them without holes.
func (w *eventWriter) findGap(m *traceMachine) {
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

// equalRequests counts the AppendEntries requests that look the same in the lines of their senders. If more arrive than were sent, the line of
// one is missing, and any arrival may be that one. The reader sees this before the writer links them.
type equalRequests struct {
	flying  int
	only    *resolvedLine // the send, if no other one is in flight
	lacking bool
	hole    *traceMachine // if the machine after this one is missing, so may be an arrival
}

func (t *equalRequests) complete() bool { return !t.lacking && (t.hole == nil || t.hole.followed) }

// doubtBeats notes that the line of an arrival is missing, or may be if no machine follows hole. That would hide a missing send of
// the heartbeat before it.
func (y *lineResolver) doubtBeats(hole *traceMachine) {
	for _, t := range y.beats {
		if t.complete() {
			t.lacking, t.hole = hole == nil, hole
		}
	}
}

type equalRequestsKey struct{ receiver, prev, count uint64 }

// countTwins takes a record of raft.
func (y *lineResolver) countTwins(r *resolvedLine) {
	switch s := r.step; s.verb {
	case sendsAppend:
		k := equalRequestsKey{s.peer, s.index, s.count}
		t := y.twins.get(k)
		if t == nil || !t.complete() && t.flying == 0 {
			t = new(equalRequests)
			y.twins.set(k, t)
		}
		if r.twins, t.only = t, nil; t.flying == 0 {
			t.only = r
		}
		t.flying++
	case getsAppend:
		delete(y.beats, s.self)
		if t := y.twins.get(equalRequestsKey{s.self, s.index, s.count}); t != nil {
			r.send, t.only = t.only, nil
			t.lacking = t.lacking || t.flying == 0
			t.flying = max(t.flying-1, 0)
			if s.count == 0 && len(y.beats) < replay.NodesMax {
				y.beats[s.self] = t
			}
		}
	}
}
