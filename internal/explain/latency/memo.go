package latency

import (
	"raftscope/replay"
	"raftscope/sm"
)

// Memo remembers what kept the late followers during stalls. That is most of the work for a path, and all writes of a backlog ask
// about the same times. So those who trace writes in one part of a run should share a memo. It changes no answer.
//
// The zero value is ready for use by one goroutine. A memo holds on to the timelines that it was used with.
type Memo struct {
	kept map[keptKey][]Stretch // nobody may change these paths
}

// keptKey has all that whatKept depends on.
type keptKey struct {
	v            replay.View
	leader, peer string
	Span
}

// Path is like the function Path.
func (m *Memo) Path(v replay.View, exec *replay.Machine) []Stretch {
	t := tracer{v: v, explains: true, memo: m}
	return t.sumUp(exec)
}

// sharedMemo returns the memo of a tracer. Most tracers never meet a stall, so they begin without one.
func (t *tracer) sharedMemo() *Memo {
	if t.memo == nil {
		t.memo = new(Memo)
	}
	return t.memo
}

// recallKept is whatKept, but it only works out each answer once.
func (t *tracer) recallKept(peer string, from, to sm.Time) []Stretch {
	m := t.sharedMemo()
	if m.kept == nil {
		m.kept = map[keptKey][]Stretch{}
	}

	key := keptKey{t.v, t.proposer(), peer, Span{from, to}}
	path, isKnown := m.kept[key]
	if !isKnown {
		path = t.whatKept(peer, from, to)
		m.kept[key] = path
	}
	return path
}
