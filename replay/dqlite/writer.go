package dqlite

import (
	"math"
	"slices"
	"strconv"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// OtherThreads is the node of the machines for which there are too many nodes.
const OtherThreads = "others"

// eventWriter turns records into events. The records must come in order of their times.
type eventWriter struct {
	kinds  traceKinds
	counts *Counts
	events []sm.Event // not yet taken by the reader
	seq    uint64
	start  int64 // time of the first event, in nanoseconds since 1970
	now    int64 // time of the current record
	last   sm.ID
	names  map[string]int // of nodes, and how many would have the same

	epoch     gapEpoch
	lives     int
	cluster   *tracedCluster // the newest one that is not a fixture's
	unsettled []*entry       // whose births are in events
}

func (w *eventWriter) add(r *resolvedLine) {
	w.now = r.at
	if p := r.loop.process; p != nil && p.torn {
		w.epoch++
		if r.step != nil && r.step.self == 0 && r.life != nil && r.life.fixture != nil {
			r.life = nil // the fixture has relied on the lines before it
		}
	}
	if r.afterGap {
		w.gap(gapLine)
	}
	switch {
	case r.step != nil:
		w.step(r)
	case r.born && r.m.late:
		w.birth(r)
	case r.born:
		w.bear(r.m)
	default:
		w.change(r)
	}
	if r.life != nil && r.life.newest == r {
		r.life.newest = nil
	}
}

// change writes a record about a machine that is not its first one.
func (w *eventWriter) change(r *resolvedLine) {
	w.bear(r.m)
	if r.cause != nil {
		w.bear(r.cause)
	}
	switch {
	case r.m.id == 0 || r.cause != nil && r.cause.id == 0:
		w.counts.SkippedLines++
	case r.lineForm == attr:
		w.attribute(r)
	case r.lineForm == relate:
		w.link(r)
	default:
		w.move(r)
	}
}

// bear writes the birth of m, unless it was written before. To keep their numbers, the machines of a process must be born in that
// order. If m has a higher number than others, these were created before it, and only printed later.
func (w *eventWriter) bear(m *traceMachine) {
	p := m.process
	for i := 0; m.id == 0 && i < len(p.births) && p.births[i].m.number <= m.number; {
		r := p.births[i]
		switch {
		case r.m != m && w.lives > 0: // derived machines have taken the numbers anyway
			i++
			continue
		case i == 0:
			p.births[0], p.births = nil, p.births[1:]
		default:
			p.births = slices.Delete(p.births, i, i+1)
		}
		w.birth(r)
	}
}

func (w *eventWriter) birth(r *resolvedLine) {
	m, p := r.m, r.m.process
	k, s, ok := w.kinds.find(m.name, r.word)
	if !ok {
		w.counts.SkippedLines++
		return
	}
	if p.reached == 0 && (m.late || m.number > 1 && (len(p.births) == 0 || p.births[0].m.number > 1)) {
		w.gap(gapStart)
	}
	if m.node = w.nodeOf(m.life); m.node != nil {
		m.place = m.node.place
	} else {
		w.nameThread(m.thread)
		m.place = lifeKey{m.thread.node, 1}
	}
	w.counts.Machines++
	m.id, m.kind, m.state, m.epoch = w.id(m), k, s, w.epoch
	w.event(&m.recordedMachine, sm.Event{Type: sm.Born, State: s, Kind: m.name})
	if p.number > 1 {
		w.number(&m.recordedMachine, catalog.AttrProcess, p.id)
	}
	if p.number > 1 || uint64(m.id) != m.number {
		w.number(&m.recordedMachine, catalog.AttrNumber, m.number)
	}
	if m.place.node == OtherThreads {
		w.number(&m.recordedMachine, catalog.AttrThread, m.thread.id)
	}
	if !m.late {
		w.violation(m, k.birth(s))
		w.explain(m, r.cause)
	} else if !m.is(catalog.DqliteEntry) {
		w.epoch++
	}
	w.findGap(m)
}

// explain writes what the lines before its birth say about a machine.
func (w *eventWriter) explain(m, exec *traceMachine) {
	if exec != nil && exec.id != 0 && exec.epoch == w.epoch {
		w.infer(&exec.recordedMachine, &m.recordedMachine, catalog.InferProposes)
	}
	switch n := m.node; {
	case n == nil:
		if w.lives > 0 && (m.writes() || m.is(catalog.DqliteAppendFollower)) { // some node's log may have changed
			w.epoch++
		}
	case m.is(catalog.DqliteEntry):
		w.createEntry(n, m)
	case m.is(catalog.DqliteAppendFollower):
		w.beginRequest(n, m)
	case m.is(catalog.DqliteApply) && n.batch.left == 0 && n.tenure != nil && n.hasLast:
		n.batch = entryBatch{next: n.last + 1, left: 1, term: n.tenure}
	}
}

// owner returns the node of a machine, or nil if it is unknown or the node now has another name.
func (w *eventWriter) owner(m *traceMachine) *node {
	if m.node == nil || w.nodeOf(m.life) != m.node {
		return nil
	}
	return m.node
}

// id returns the ID of a new machine. IDs go up, so only the machines of the first process keep their numbers, and only
// until a machine is derived.
func (w *eventWriter) id(m *traceMachine) sm.ID {
	p := m.process
	if p.number > 1 && !p.numbered {
		p.numbered, p.base = true, int64(w.last)+1-int64(m.number)
	}
	if id := p.base + int64(m.number); id > int64(w.last) && id <= math.MaxInt32 {
		return sm.ID(id)
	}
	return w.last + 1
}

// nameThread gives a thread the name of a node, for machines whose node is unknown: "t7530" for thread 7530. Each test of dqlite's
// raft runs in the main thread of its own process, so it is "p5990". The cockpit would shorten names of more than 8 characters.
func (w *eventWriter) nameThread(t *traceThread) {
	switch {
	case t.node != "":
		return
	case w.counts.Nodes >= replay.NodesMax-1:
		t.node, w.counts.Nodes = OtherThreads, replay.NodesMax
		w.counts.OtherThreads++
		return
	}
	w.counts.Nodes++
	letter := "t"
	if t.id == t.process.id {
		letter = "p"
	}
	t.node = w.uniqueName(letter + strconv.FormatUint(t.id, 10))
}

func (w *eventWriter) link(r *resolvedLine) {
	w.counts.Links++
	// A follower is linked to the entries that it is about to truncate. But one that was truncated before comes back.
	removed := r.m.id < r.cause.id && r.m.kind.spec.States[r.m.state].Name != catalog.Truncated
	w.event(&r.m.recordedMachine, sm.Event{Type: sm.Linked, Other: r.cause.id, Key: catalog.DqliteRole(r.cause.name, r.m.name, removed)})
	if e := r.cause.entry; e != nil && r.m.writes() {
		w.extendSubject(r.m, catalog.Range{First: e.index, Last: e.index})
	}
	if n := w.owner(r.cause); n != nil && r.cause.request != nil {
		w.relateRequest(n, r.cause.request, r.m)
	}
}

func (w *eventWriter) move(r *resolvedLine) {
	m := r.m
	k, to, ok := w.kinds.find(m.name, r.word)
	if !ok {
		w.counts.SkippedLines++
		return
	}
	broken, skips := k.move(m.state, to)
	if broken != "" && w.lives > 0 && w.counts.Gaps > 0 { // the restart of its process may be missing
		broken, skips = "", true
	}
	if skips {
		w.gap(gapStates)
	}
	w.violation(m, broken)
	e := sm.Event{Type: sm.Moved, From: m.state, State: to}
	if k.fails(to) {
		e.Type = sm.Failed
	}
	m.state, m.epoch = to, w.epoch
	w.event(&m.recordedMachine, e)
	switch n, q := w.owner(m), m.request; {
	case n == nil:
	case m.is(catalog.DqliteEntry):
		w.moveEntry(n, m.entry, r.word)
	case k.spec.States[to].Flags&sm.Final == 0:
	case q == nil:
		if m.is(catalog.DqliteAppendFollower) || m.writes() && n.tenure == nil { // the node answers an unknown request
			w.epoch++
		}
	case m.writes():
		m.request = nil
		w.stored(n, q, e.Type == sm.Failed)
	default:
		m.request = nil
		w.endRequest(n, q)
	}
}

func (w *eventWriter) attribute(r *resolvedLine) {
	e := sm.Event{Type: sm.Attributed, Key: r.word, Text: r.value, IsText: true}
	if n, err := strconv.ParseInt(r.value, 10, 64); err == nil {
		e.Num, e.Text, e.IsText = n, "", false
	}
	w.event(&r.m.recordedMachine, e)
	if fresh, ok := r.newEntries(); ok && r.m.request != nil && w.owner(r.m) != nil {
		w.accept(r.m.node, r.m.request, fresh)
	}
}

func (w *eventWriter) violation(m *traceMachine, why string) {
	if why != "" {
		w.counts.Violations++
		w.event(&m.recordedMachine, sm.Event{Type: sm.Violation, Text: why})
	}
}

// heldMax is how many events the writer holds back, so that later lines can complete the subjects of their machines.
const heldMax = 1 << 13

// lifeKey is one life of a node in a recording.
type lifeKey struct {
	node string
	life uint32
}

// recordedMachine is a machine in a recording: one of dqlite's, or a derived one.
type recordedMachine struct {
	id    sm.ID  // zero until it is born
	birth uint64 // the number of that event
	place lifeKey
	state sm.State
}

// event completes an event of m and writes it.
func (w *eventWriter) event(m *recordedMachine, e sm.Event) {
	if w.seq == 0 {
		w.start = w.now
	}
	w.seq++
	e.Seq, e.At = w.seq, sm.Time(w.now-w.start)
	e.Wall = int64(e.At)
	e.Machine, e.Node, e.Life = m.id, m.place.node, m.place.life
	if e.Type == sm.Born {
		m.birth, w.last = e.Seq, m.id
	}
	w.events = append(w.events, e)
}

// birthOf returns the birth of m, or nil if the reader has taken it. The result is valid until the next event.
func (w *eventWriter) birthOf(m *recordedMachine) *sm.Event {
	if back := w.seq - m.birth; back < uint64(len(w.events)) {
		return &w.events[len(w.events)-1-int(back)]
	}
	return nil
}

// derive writes the birth of a machine that dqlite does not have, in the first state of its kind.
func (w *eventWriter) derive(m *recordedMachine, k *sm.Kind, subject, label string) {
	w.counts.DerivedMachines++
	m.id = w.last + 1
	w.event(m, sm.Event{Type: sm.Born, Kind: k.Name(), Key: subject, Text: label})
}

// enter moves a derived machine, unless it is in that state.
func (w *eventWriter) enter(m *recordedMachine, to sm.State) {
	if from := m.state; from != to {
		m.state = to
		w.event(m, sm.Event{Type: sm.Moved, From: from, State: to})
	}
}

// infer writes a link that no line has.
func (w *eventWriter) infer(cause, effect *recordedMachine, role string) {
	w.counts.InferredLinks++
	w.event(effect, sm.Event{Type: sm.Linked, Other: cause.id, Key: role})
}

func (w *eventWriter) number(m *recordedMachine, key string, n uint64) {
	w.event(m, sm.Event{Type: sm.Attributed, Key: key, Num: int64(min(n, math.MaxInt64))})
}

func (w *eventWriter) text(m *recordedMachine, key, text string) {
	w.event(m, sm.Event{Type: sm.Attributed, Key: key, Text: text, IsText: true})
}
