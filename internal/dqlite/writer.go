package dqlite

import (
	"fmt"
	"math"
	"strconv"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// OtherThreads is the node of the machines for which there are too many nodes.
const OtherThreads = "others"

// writer turns records into events. The records must come in order of their times.
type writer struct {
	kinds  kinds
	counts *Counts
	events []sm.Event // not yet taken by the reader
	seq    uint64
	start  int64 // time of the first record, in nanoseconds since 1970
	last   sm.ID
	names  map[string]int // of nodes, and how many would have the same
}

func (w *writer) add(r *record) {
	if w.seq == 0 {
		w.start = r.at
	}
	w.bear(r.m, r.at)
	if r.cause != nil {
		w.bear(r.cause, r.at)
	}
	switch {
	case r.born:
	case r.m.id == 0 || r.cause != nil && r.cause.id == 0:
		w.counts.SkippedLines++
	case r.form == attr:
		w.attribute(r.m, r.at, r.word, r.value)
	case r.form == relate:
		w.link(r)
	default:
		w.move(r)
	}
}

// bear writes the birth of m, unless it was written before. The machines of a process must be born in the order of their
// numbers. If m has a higher number than others, these were created before it, and only printed later.
func (w *writer) bear(m *machine, at int64) {
	p := m.process
	for len(p.births) > 0 && p.births[0].m.number <= m.number && m.id == 0 {
		r := p.births[0]
		p.births[0] = nil
		p.births = p.births[1:]
		w.birth(r, at)
	}
}

func (w *writer) birth(r *record, at int64) {
	m := r.m
	k, s, ok := w.kinds.find(m.name, r.word)
	if !ok {
		w.counts.SkippedLines++
		return
	}
	w.counts.Machines++
	m.id, m.kind, m.state = w.id(m), k, s
	w.last = m.id
	w.name(m.thread)
	w.event(m, at, sm.Event{Type: sm.Born, State: s, Kind: m.name})
	if m.process.number > 1 || uint64(m.id) != m.number {
		w.event(m, at, sm.Event{Type: sm.Attributed, Key: catalog.AttrProcess, Num: int64(m.process.id)})
		w.event(m, at, sm.Event{Type: sm.Attributed, Key: catalog.AttrNumber, Num: int64(m.number)})
	}
	if m.thread.node == OtherThreads {
		w.event(m, at, sm.Event{Type: sm.Attributed, Key: catalog.AttrThread, Num: int64(m.thread.id)})
	}
	w.violation(m, at, k.birth(s))
	if r.cause != nil && r.cause.id != 0 {
		w.counts.InferredLinks++
		w.event(m, at, sm.Event{Type: sm.Linked, Other: r.cause.id, Key: catalog.InferProposes})
	}
}

// id returns the ID of a new machine. IDs go up, so only the machines of the first process keep their numbers.
func (w *writer) id(m *machine) sm.ID {
	p := m.process
	if p.number > 1 && !p.numbered {
		p.numbered, p.base = true, int64(w.last)+1-int64(m.number)
	}
	if id := p.base + int64(m.number); id > int64(w.last) && id <= math.MaxInt32 {
		return sm.ID(id)
	}
	return w.last + 1
}

// name gives a thread the name of a node, because a trace does not name the nodes: "t7530" for thread 7530. Each test of dqlite's
// raft runs in the main thread of its own process, so it is "p5990". The cockpit would shorten names of more than 8 characters.
func (w *writer) name(t *thread) {
	switch {
	case t.node != "":
		return
	case w.counts.Nodes >= replay.NodesMax-1:
		t.node, w.counts.Nodes = OtherThreads, replay.NodesMax
		w.counts.OtherThreads++
		return
	}
	w.counts.Nodes++
	name := "t" + strconv.FormatUint(t.id, 10)
	if t.id == t.process.id {
		name = "p" + strconv.FormatUint(t.id, 10)
	}
	w.names[name]++
	t.node = name
	if n := w.names[name]; n > 1 {
		t.node += fmt.Sprintf(".%d", n)
	}
}

func (w *writer) link(r *record) {
	w.counts.Links++
	// A follower is linked to the entries that it is about to truncate. But one that was truncated before comes back.
	removed := r.m.id < r.cause.id && r.m.kind.spec.States[r.m.state].Name != catalog.Truncated
	w.event(r.m, r.at, sm.Event{Type: sm.Linked, Other: r.cause.id, Key: catalog.DqliteRole(r.cause.name, r.m.name, removed)})
}

func (w *writer) move(r *record) {
	k, to, ok := w.kinds.find(r.m.name, r.word)
	if !ok {
		w.counts.SkippedLines++
		return
	}
	from := r.m.state
	r.m.state = to
	w.violation(r.m, r.at, k.move(from, to))
	e := sm.Event{Type: sm.Moved, From: from, State: to}
	if k.fails(to) {
		e.Type = sm.Failed
	}
	w.event(r.m, r.at, e)
}

func (w *writer) attribute(m *machine, at int64, key, value string) {
	e := sm.Event{Type: sm.Attributed, Key: key, Text: value, IsText: true}
	if n, err := strconv.ParseInt(value, 10, 64); err == nil {
		e.Num, e.Text, e.IsText = n, "", false
	}
	w.event(m, at, e)
}

func (w *writer) violation(m *machine, at int64, why string) {
	if why != "" {
		w.counts.Violations++
		w.event(m, at, sm.Event{Type: sm.Violation, Text: why})
	}
}

// event completes an event of m and writes it.
func (w *writer) event(m *machine, at int64, e sm.Event) {
	w.seq++
	e.Seq, e.At = w.seq, sm.Time(at-w.start)
	e.Wall = int64(e.At)
	e.Machine, e.Node, e.Life = m.id, m.thread.node, 1
	w.events = append(w.events, e)
}
