package rules

import (
	"cmp"
	"slices"

	"raftscope/sm"
)

// leaderTerm is the time in which a node leads a term.
type leaderTerm struct {
	n            *node
	term         uint64
	seq          uint64 // event of the election
	machine      sm.ID
	lackReported []string // the rules for which it was reported to lack an entry
}

// elected handles a new leader.
func (w *Watcher) elected(n *node, machine sm.ID, seq uint64) {
	if n.term == 0 {
		w.cannotDecide(ElectionSafety, "the term of a leader is not known")
		return
	}
	n.checkForgedTerms(w)
	l := &leaderTerm{n: n, term: n.term, seq: seq, machine: machine}
	n.leads = l
	if other := w.leaders[n.term]; other == nil {
		if n.term <= w.forgottenTerm {
			w.cannotDecide(ElectionSafety, "a leader is elected in a term so old that its first leader is no longer known")
		}
		w.forgetLeaders()
		w.leaders[n.term] = l
	} else if other.n != n {
		w.newViolation(ElectionSafety, "%s and %s were both elected leader of term %d", other.n.name, n.name, n.term).
			inTerm(n.term).event(other.seq, other.n).event(seq, n).machine(other.machine, machine).report()
	}
	// If logs match, a log with the highest entry has all entries below it. Where they do not
	// match, check each entry.
	if m, ok := w.committed.below(n.term); ok {
		w.checkLeader(LeaderCompleteness, l, m)
		for _, index := range w.mismatches {
			p := w.placeOf(index)
			if x := p.committed; x != nil && m.covers(x) {
				w.checkLeader(LeaderCompleteness, l, requiredEntry{term: m.term, of: x, seq: p.committedSeq})
			}
		}
	}
	if m, ok := w.acked.below(n.term); ok {
		w.checkLeader(AcknowledgedWrite, l, m)
		for _, index := range w.mismatches {
			if p := w.placeOf(index); p.acked != nil && m.covers(p.acked) {
				w.checkLeader(AcknowledgedWrite, l, requiredEntry{m.term, p.acked, p.ackedSeq, p.ackedBy})
			}
		}
	}
}

// checkLeaders checks the leaders of later terms than the mark's.
func (w *Watcher) checkLeaders(rule string, m requiredEntry) {
	for _, n := range w.order {
		if n.leads != nil && n.leads.term > m.term {
			w.checkLeader(rule, n.leads, m)
		}
	}
}

// checkLeader checks that a leader has an entry in its log.
func (w *Watcher) checkLeader(rule string, l *leaderTerm, m requiredEntry) {
	n := l.n
	if w.unedited(m.of) == nil {
		w.cannotDecide(rule, "the files that held an entry were written by hand")
		return
	}
	switch n.has(w, m.of) {
	case unknown:
		w.cannotDecide(rule, "whether a leader has an entry is not known: its log or its snapshot is not")
	case no:
		if !addNew(&l.lackReported, rule) {
			return
		}
		f := w.newViolation(rule, "%s leads term %d, but its log lacks entry %s, which was committed in term %d or before", n.name, l.term, m.of, m.term)
		switch {
		case rule == AcknowledgedWrite:
			f = w.newViolation(rule, "%s leads term %d, but its log lacks entry %s, which was acknowledged", n.name, l.term, m.of)
		case m.of.recovered: // a mark has the first copy that was committed
			f = w.newViolation(rule, "%s leads term %d, but its log lacks entry %s, which only a recovery has committed", n.name, l.term, m.of)
		}
		if l.seq < m.seq {
			f.event(l.seq, n)
		}
		f.inTerm(l.term).event(m.seq, m.of.node).event(l.seq, n).machine(cmp.Or(m.exec, m.of.id), l.machine)
		slices.Sort(f.v.Events)
		f.report()
	}
}

type tristate uint8

const (
	unknown tristate = iota
	no
	yes
)

// has returns whether a node has an entry in its log or its snapshot.
func (n *node) has(w *Watcher, e *entry) tristate {
	log := &n.log
	if n.loading {
		if log = &n.before; !n.beforeKnown {
			return unknown
		}
	} else if !n.known {
		return unknown
	}
	index := e.index
	x := log.find(index)
	first := log.first()
	switch {
	case x != nil && x.same(e):
		return yes
	case x != nil && x.state == stateReplaced: // the snapshot came from a leader that had the entry
		return yes
	case x != nil && log.mayLack(index):
		return unknown
	case x != nil:
		return no
	case n.baked.find(index) != nil && !n.baked.find(index).same(e):
		return no
	case index <= n.snapshotIndex:
		return yes
	case n.server && n.untracked.Has(index):
		return unknown
	case first != nil && index < first.index, index < n.untracked.First:
		return yes // the snapshot before the log has it
	case w.snapshots && (!w.installs || !n.complete) && !n.server: // a server says where its snapshot ends
		return unknown
	}
	return no
}

// requiredEntry is an entry that the leaders of all later terms must have.
type requiredEntry struct {
	term uint64 // the entry was committed in this term or earlier
	of   *entry
	seq  uint64
	exec sm.ID // the write whose client was told ok; 0 if the mark is about a commit
}

// covers reports whether the mark implies that leaders of later terms must have x, too.
func (m requiredEntry) covers(x *entry) bool { return x.index < m.of.index && x.term <= m.term }

// requiredEntries has the highest required entry of each term. If logs match, a log with this entry has all
// before it.
type requiredEntries []requiredEntry

// frontierMax is how many terms a frontier remembers. New leaders only need the last ones.
const frontierMax = 64

// add adds a mark. It reports false if there was a higher one.
func (f *requiredEntries) add(m requiredEntry) bool {
	all := *f
	i := len(all)
	for i > 0 && all[i-1].term > m.term {
		i--
	}
	switch {
	case i > 0 && all[i-1].of.index >= m.of.index:
		return false
	case i > 0 && all[i-1].term == m.term:
		all[i-1] = m
		return true
	}
	all = slices.Insert(all, i, m)
	if len(all) > frontierMax {
		all = slices.Delete(all, 0, 1)
	}
	*f = all
	return true
}

// below returns the highest mark of all terms before term.
func (f requiredEntries) below(term uint64) (m requiredEntry, ok bool) {
	for _, at := range f {
		if at.term < term && (!ok || at.of.index > m.of.index) {
			m, ok = at, true
		}
	}
	return m, ok
}
