package winners

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// nodeLog is the entries of a node, including those that it is writing.
type nodeLog struct {
	view     replay.View
	node     string
	unseen   bool
	end      catalog.Position
	snapshot catalog.Position
	commit   uint64
	terms    func(index uint64) uint64
}

func logOf(v replay.View, n election.Node) *nodeLog {
	state := v.Node(n.Name)
	l := &nodeLog{
		view: v, node: n.Name, unseen: state.Unseen, end: n.Disk.End, commit: state.Commit,
		snapshot: catalog.Position{Term: state.SnapTerm, Index: state.Snapshot},
		terms:    v.Terms(n.Name),
	}
	if state.Up && state.Last > l.end.Index {
		l.end = catalog.Position{Term: state.LastTerm, Index: state.Last}
	}
	return l
}

// upTo returns the log without the entries after an index. A leader overwrites those that a failed write has left on its disk.
func (l *nodeLog) upTo(index uint64) *nodeLog {
	part := *l
	if index < l.end.Index {
		part.end = catalog.Position{Term: l.termAt(index), Index: index}
	}
	return &part
}

// termAt returns 0 if the log has no entry there, or if its term is not known.
func (l *nodeLog) termAt(index uint64) uint64 {
	switch {
	case index > l.end.Index:
		return 0
	case index == l.snapshot.Index:
		return l.snapshot.Term
	}
	return l.terms(index)
}

// has reports whether the log or its snapshot has an entry.
func (l *nodeLog) has(entry catalog.Position) (has, known bool) {
	switch term := l.termAt(entry.Index); {
	case entry.Index > l.end.Index:
		return false, true
	case entry.Term == 0:
		return false, false
	case term > 0:
		return term == entry.Term, true
	case entry.Index > l.snapshot.Index:
		return false, false
	case entry.Term >= l.snapshot.Term:
		return entry.Term == l.snapshot.Term, true
	}

	// A snapshot only has committed entries.
	fate := l.view.Fate(l.view.Entry("", entry.Term, entry.Index).Machine)
	return facts.IsCommitted(fate), facts.IsCommitted(fate) || fate == replay.FateLost
}

// RemovedSuffix is the end of a log that a winner lacks. The node truncates it, or a snapshot replaces it.
type RemovedSuffix struct {
	catalog.Range      // zero: nothing
	MayBeMore     bool // the earlier entries cannot be compared
}

// removalUnder goes back to the last common entry, as a leader does. The leader's no-op conflicts with whatever follows that.
func (l *nodeLog) removalUnder(leader *nodeLog) (r RemovedSuffix) {
	if l.unseen {
		return RemovedSuffix{MayBeMore: true}
	}

	index := min(l.end.Index, leader.end.Index)
	for ; index > l.snapshot.Index; index-- {
		has, known := leader.has(catalog.Position{Term: l.termAt(index), Index: index})
		if has || !known {
			r.MayBeMore = !known && index > l.commit
			break
		}
	}

	if kept := max(index, l.snapshot.Index); kept < l.end.Index {
		r.Range = catalog.Range{First: kept + 1, Last: l.end.Index}
	}
	return r
}

// lostRange is consecutive entries of one term that a winner removes from the same number of nodes.
type lostRange struct {
	catalog.Range
	term   uint64
	copies int
}

// widestLoss returns the removed entries with the most copies, or zero.
func (o *ElectionOutlook) widestLoss(c Candidate) (widest lostRange) {
	copies := func(term, index uint64) (n int) {
		for _, l := range o.logs {
			if term > 0 && l.termAt(index) == term {
				n++
			}
		}
		return n
	}

	for _, l := range o.logs {
		first := c.Removals[l.node].First
		term := l.termAt(first)
		if n := copies(term, first); n > widest.copies {
			widest = lostRange{catalog.Range{First: first, Last: first}, term, n}
		}
	}
	for widest.copies > 0 && copies(widest.term, widest.Last+1) == widest.copies {
		widest.Last++
	}
	return widest
}
