package dqlite

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// entry is the place of an entry's machine in a log. Its own lines do not have it.
type entry struct {
	tracked   *recordedMachine
	index     uint64
	term      *uint64 // shared with entries that must have the same one; zero until a line says it
	label     string
	epoch     gapEpoch // in which it entered the log
	committed bool
	gone      bool
}

// entriesMax is how many entries of a log are remembered. By default, dqlite keeps 8192 before its snapshot.
const entriesMax = 1 << 14

// entryLog is the end of a node's log.
type entryLog struct {
	first   uint64
	entries []*entry // nil for those that the trace lacks
}

func (g *entryLog) end() uint64 { return g.first + uint64(len(g.entries)) }

func (g *entryLog) at(index uint64) *entry {
	if index < g.first || index >= g.end() {
		return nil
	}
	return g.entries[index-g.first]
}

// cut removes and returns the entries from an index on. The result is valid until add.
func (g *entryLog) cut(index uint64) (removed []*entry) {
	keep := min(max(index, g.first)-g.first, uint64(len(g.entries)))
	g.entries, removed = g.entries[:keep], g.entries[keep:]
	return removed
}

// add adds an entry after all others.
func (g *entryLog) add(e *entry) {
	if len(g.entries) == 0 || e.index-g.end() > entriesMax {
		g.first, g.entries = e.index, nil
	}
	g.entries = append(append(g.entries, make([]*entry, e.index-g.end())...), e)
	if extra := len(g.entries) - entriesMax; extra > 0 {
		clear(g.entries[:extra])
		g.first, g.entries = g.first+uint64(extra), g.entries[extra:]
	}
}

// learn sets the term of an entry, which may be nil. Terms never fall, so all entries between two of the same term have it too.
func (g *entryLog) learn(e *entry, term uint64) {
	if e == nil || *e.term != 0 || term == 0 {
		return
	}
	*e.term = term
	if g.at(e.index) != e {
		return
	}
	known := g.at(e.index - 1)
	for known != nil && *known.term == 0 && known.epoch == e.epoch {
		known = g.at(known.index - 1)
	}
	if known != nil && *known.term == term && known.epoch == e.epoch {
		for i := known.index; i < e.index; i++ {
			*g.at(i).term = term
		}
	}
}

// entryAt returns the entry that a node certainly has at an index, or nil. Missing lines may have replaced an uncommitted one.
func (w *eventWriter) entryAt(n *node, index uint64) *entry {
	if e := n.log.at(index); e != nil && !e.gone && (e.committed || e.epoch == w.epoch) {
		return e
	}
	return nil
}

// entryBatch is entries that a node creates in a row.
type entryBatch struct {
	next, left uint64
	term       *uint64 // of all; nil if they may differ
	label      string
	loaded     bool
	message    *sentRequest // that brings them, or nil
}

// load expects the entries that a node finds on its disk.
func (w *eventWriter) load(n *node, s *raftStep) {
	n.batch = entryBatch{next: s.index, left: s.count, loaded: true}
	n.last, n.hasLast = s.index+s.count-1, s.index > 0
	if s.term == 1 && n.life.fixture == nil { // tests forge logs with later terms
		n.batch.term = &s.term
	}
}

// createEntry puts an entry that was just born into its node's log, if its index is known.
func (w *eventWriter) createEntry(n *node, m *traceMachine) {
	b := &n.batch
	changes := b.left == 0 && n.change != nil
	if b.left == 0 && n.tenure != nil && n.hasLast { // no line announces a configuration
		*b = entryBatch{next: n.last + 1, left: 1, term: n.tenure}
	}
	if b.left == 0 || b.next == 0 {
		w.epoch++
		return
	}
	e := &entry{tracked: &m.recordedMachine, index: b.next, term: b.term, label: b.label}
	same := b.message.carries(e.index)
	if old := n.before.at(e.index); b.loaded && old != nil && old.committed {
		same = old
	}
	if same != nil {
		e.label = same.label
	}
	switch {
	case e.term != nil:
	case same != nil:
		e.term = same.term
	default:
		e.term = new(uint64)
	}
	if e.index == 1 { // every cluster is bootstrapped with it
		e.term, e.label = new(uint64(1)), catalog.TypeConfiguration
	}
	if b.loaded {
		w.number(e.tracked, catalog.AttrLoaded, 1)
	}
	if changes {
		e.label = catalog.TypeConfiguration
		w.changeConfig(n, e.index)
	}
	if e.label != "" {
		w.text(e.tracked, catalog.AttrType, e.label)
	}
	m.entry = e
	w.unsettled = append(w.unsettled, e)
	w.appendEntry(n, e)
}

// appendEntry adds the next entry of a batch to a log.
func (w *eventWriter) appendEntry(n *node, e *entry) {
	for _, old := range n.log.cut(e.index) {
		if old != nil && !old.gone {
			w.event(old.tracked, sm.Event{Type: sm.Abandoned, State: old.tracked.state})
		}
	}
	e.epoch, e.gone = w.epoch, false
	n.log.add(e)
	n.last, n.hasLast = e.index, true
	n.batch.next++
	n.batch.left--
}

// moveEntry notes the new state of an entry.
func (w *eventWriter) moveEntry(n *node, e *entry, to string) {
	switch {
	case e == nil:
		n.hasLast = n.hasLast && to != catalog.Truncated
	case to == catalog.DqliteCommitted, to == catalog.Applied:
		e.committed, n.commit = true, max(n.commit, e.index)
		w.commitConfig(n)
	case to == catalog.Truncated:
		e.gone, n.last = true, min(n.last, e.index-1)
	default:
		e.gone = true
	}
}

// extendSubject adds entries to the subject of a disk operation.
func (w *eventWriter) extendSubject(m *traceMachine, entries catalog.Range) {
	if e := w.birthOf(&m.recordedMachine); e != nil && entries.Has(entries.First) {
		if old, ok := catalog.ParseRange(e.Key); ok {
			entries.First = min(entries.First, old.First)
		}
		e.Key = entries.String()
	}
}

// assignSubjects gives the entries that are born in the first n events their subjects. Until then, later lines can say their terms.
func (w *eventWriter) assignSubjects(n int) {
	for n > 0 && len(w.unsettled) > 0 && w.unsettled[0].tracked.birth <= w.events[n-1].Seq {
		e := w.unsettled[0]
		w.unsettled[0], w.unsettled = nil, w.unsettled[1:]
		born := w.birthOf(e.tracked)
		born.Key, born.Text = catalog.Position{Term: *e.term, Index: e.index}.String(), e.label
	}
}
