package logdiff

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// Logs are the logs of all nodes at a moment.
type Logs struct {
	View   replay.View // the moment
	Nodes  []NodeLog   // sorted by name
	Leader string      // the newest one; empty: nobody leads
	First  uint64      // the lowest index that is in a log; 0: all logs are empty
	Last   uint64      // the highest index that is in a log or a snapshot; 0: none
	Term   uint64      // the highest term of a node or an entry, at least 1

	best int // the node that the others are compared with: see Best
}

// indexMax is the highest index that is shown, so that calculations with indexes cannot overflow.
const indexMax = 1 << 62

// Read reads how far the logs reach at a moment. It keeps the memory of the last call. NodeLog.Short is what
// short returns for a node's name.
func (l *Logs) Read(v replay.View, short func(node string) string) {
	names := v.Roster()
	if more := len(names) - cap(l.Nodes); more > 0 {
		l.Nodes = append(l.Nodes[:cap(l.Nodes)], make([]NodeLog, more)...)
	}
	*l = Logs{View: v, Nodes: l.Nodes[:len(names)], Leader: v.NewestLeader(), Term: 1}
	config := replay.Configuration{}
	if !v.AllVote() {
		config = v.Configuration()
	}
	mayHaveHoles := v.Records().SimulatedNetwork && v.Missing() == 0 && (facts.IsTampered(v) || v.CountBroken(rules.DurableLog) > 0)
	for i, name := range names {
		n := &l.Nodes[i]
		*n = NodeLog{Name: name, Short: short(name), State: v.Node(name), Span: v.LogSpan(name), Member: config.Of(name), view: v, here: n.here[:0], removed: n.removed[:0], Faults: n.Faults[:0]}
		if forged := v.ForgedLog(name); n.State.Life == 0 || forged.Last() > 0 {
			n.forge(forged)
		}
		n.Committed = min(max(n.State.Commit, n.Span.Covered()), indexMax)
		n.Truncated, n.WrongFrom = n.truncated(v), v.DiffersSince(name)
		n.Role = n.role(v, config)
		n.Cached = facts.CachedEntries(v, name)
		n.Hole = n.holeAtFront()
		if mayHaveHoles && n.Hole.First == 0 {
			n.Hole = n.hole()
		}
		if first := n.Span.First; first > 0 && (l.First == 0 || first < l.First) {
			l.First = first
		}
		l.Last = max(l.Last, n.Last(), min(n.Truncated.Last, indexMax))
		l.Term = max(l.Term, n.State.Term, n.State.LastTerm)
		n.LeftOut = n.Member == replay.Outside && name != l.Leader && v.LeftOut(name)
		if best := &l.Nodes[l.best]; name == l.Leader || best.Name != l.Leader && n.countsMore(best) {
			l.best = i
		}
	}
	l.First = min(l.First, l.Last)
	for n := range l.eachNode {
		if n.apart = l.isApart(n); !n.apart {
			n.Differs = firstDifference(n, l.Best())
		}
		if at := v.Mismatch(n.Name, l.Best().Name); n.Differs == 0 || at < n.Differs {
			n.Diverges = at
		}
	}
	l.readFaults(short)
}

// Recall shows the entries that a truncation removed, even if its disk has new ones by now.
func (l *Logs) Recall(truncation replay.MachineView) {
	first, last, ok := truncation.Range()
	if n := l.Find(truncation.Node()); n != nil && ok && first > 0 && truncation.StateName() == catalog.Done {
		n.Truncated, l.Last = catalog.Range{First: first, Last: last}, max(l.Last, min(last, indexMax))
		n.Recalled = truncation.Machine
	}
}

// FirstConflict returns the first index at which two nodes have different entries, or at which a node has just removed
// one. It returns 0 if there is none.
func (l *Logs) FirstConflict() (index uint64) {
	for n := range l.eachNode {
		index = lowest(index, n.Differs, n.Diverges, n.Truncated.First)
	}
	return index
}

// FirstUnequal is the lower one of FirstConflict and FirstMissing.
func (l *Logs) FirstUnequal() uint64 { return lowest(l.FirstConflict(), l.FirstMissing()) }

// FirstMissing returns the first index that a node lacks although its log is not empty, or 0.
func (l *Logs) FirstMissing() (index uint64) {
	for n := range l.eachNode {
		if last := n.Last(); 0 < last && last < l.Last {
			index = lowest(index, last+1)
		}
	}
	return index
}

// UnequalFrom returns how many entries in a row are not the same on all nodes, from an index on. It counts up to a limit.
func (l *Logs) UnequalFrom(first, limit uint64) (n uint64) {
	for n < limit && l.isUnequalAt(first+n) {
		n++
	}
	return n
}

// isUnequalAt reports whether a node lacks an entry, has another one there, or has just removed one.
func (l *Logs) isUnequalAt(index uint64) bool {
	for n := range l.eachNode {
		lacks := 0 < n.Last() && n.Last() < index
		hasRival := 0 < n.Differs && n.Differs <= index || n.Diverges == index
		if lacks || hasRival || n.Truncated.Has(index) {
			return true
		}

		// After a divergence, logs can agree again. Raft has seen none of this, so only the terms say where.
		if 0 < n.Diverges && n.Diverges < index && n.TermAt(index) != l.Best().TermAt(index) {
			return true
		}
	}
	return false
}

// lowest returns the lowest index that is not 0, or else 0.
func lowest(indexes ...uint64) (low uint64) {
	for _, index := range indexes {
		if index > 0 && (low == 0 || index < low) {
			low = index
		}
	}
	return low
}

// firstDifference returns the first index at which two logs have entries of different terms, or 0.
// It is a binary search: logs that agree on an entry agree on all entries before it (Log Matching in
// the Raft paper).
func firstDifference(a, b *NodeLog) uint64 {
	low, high := max(a.Span.First, b.Span.First), min(a.Span.Last, b.Span.Last, indexMax)+1
	if a == b || low == 0 || low >= high {
		return 0
	}
	if last := a.TermAt(high - 1); last != 0 && last == b.TermAt(high-1) {
		return 0 // as nearly always
	}
	end := high
	for low < high {
		middle := low + (high-low)/2
		if x, y := a.TermAt(middle), b.TermAt(middle); x != y && x != 0 && y != 0 {
			high = middle
		} else {
			low = middle + 1
		}
	}
	if low == end {
		return 0
	}
	return low
}

// countsMore reports whether the cluster would rather continue with a node's log than with another's.
func (n *NodeLog) countsMore(other *NodeLog) bool {
	if n.LeftOut != other.LeftOut {
		return other.LeftOut
	}
	return !n.view.Quorum(other.Name).UpToDate(n.Name)
}

// Best returns the node whose log counts: the leader, or else the most up-to-date one that no recovery
// has left out.
func (l *Logs) Best() *NodeLog {
	if len(l.Nodes) == 0 {
		return nil
	}
	return &l.Nodes[l.best]
}

// Find returns the node with a name, or nil.
func (l *Logs) Find(name string) *NodeLog {
	for n := range l.eachNode {
		if n.Name == name {
			return n
		}
	}
	return nil
}

// Load reads a node's entries between two indexes, both included. Only these can be drawn.
func (l *Logs) Load(n *NodeLog, from, to uint64) {
	n.here = l.View.AppendLog(n.here[:0], n.Name, from, to)
	n.removed = l.appendRemoved(n.removed[:0], n, from, to)
}

// appendRemoved appends the entries of a node's Truncated between two indexes, both included.
func (l *Logs) appendRemoved(all []*replay.Machine, n *NodeLog, from, to uint64) []*replay.Machine {
	r := n.Truncated
	if r.First == 0 || r.First > to || r.Last < from {
		return all
	}

	truncation := cmp.Or(n.Recalled, l.View.Newest(catalog.Truncate, n.Name).Machine)
	wanted := catalog.Range{First: max(from, r.First), Last: min(to, r.Last)}
	return facts.AppendRemoved(all, l.View, l.View.Of(truncation), wanted)
}

// RemovedAt returns the entry of a node's Truncated at an index, or nil. The index need not be loaded.
func (l *Logs) RemovedAt(n *NodeLog, index uint64) *replay.Machine {
	return find(l.appendRemoved(nil, n, index, index), index)
}

// At returns the entry that a node has at a loaded index, and the one that it removed there a
// moment ago. They are the zero views if there are none.
func (l *Logs) At(n *NodeLog, index uint64) (is, was replay.MachineView) {
	return l.View.Of(find(n.here, index)), l.View.Of(find(n.removed, index))
}

// find returns the entry at an index, or nil.
func find(entries []*replay.Machine, index uint64) *replay.Machine {
	i, ok := slices.BinarySearchFunc(entries, index, func(m *replay.Machine, index uint64) int {
		return cmp.Compare(facts.IndexOf(m), index)
	})
	if !ok {
		return nil
	}
	return entries[i]
}

// Conflicts reports whether the leader has another entry at an index: of another term, or with other
// contents. e is the zero view if the node has never started.
func (l *Logs) Conflicts(n *NodeLog, e replay.MachineView, index uint64) bool {
	return l.Leader != "" && (n.Differs > 0 && index >= n.Differs || e.Known() && l.View.Contradicts(e.Machine, l.Leader))
}

func (l *Logs) eachNode(yield func(*NodeLog) bool) {
	for i := range l.Nodes {
		if !yield(&l.Nodes[i]) {
			return
		}
	}
}
