package rules

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// traceChecker checks a trace of dqlite. Any of its lines can be lost, so a violation must rest on lines that are there. That rules out all
// checks for something that a node lacks.
type traceChecker struct {
	nodes   map[string]*tracedNode
	entries map[sm.ID]catalog.Position   // those with a term that are not committed yet
	leaders map[clusterNumber]firstClaim // by term
	commits map[clusterNumber]firstClaim // by index
}

// tracedNode is the newest life of a node.
type tracedNode struct {
	machine   sm.ID
	cluster   int64
	term      uint64
	candidate bool
	began     bool // it has begun its term as a candidate. dqlite's only voter leads without that, in its predecessor's term.
}

// clusterNumber is a term or an index. Each test in a trace has its own.
type clusterNumber struct {
	cluster int64
	number  uint64
}

// firstClaim is the first election in a term, or the first commit at an index.
type firstClaim struct {
	node      *node
	term, seq uint64
	machine   sm.ID
}

// beyondTraces says why a trace cannot decide a rule.
func beyondTraces(rule string) string {
	switch rule {
	case ElectionSafety, StateMachineSafety:
		return "this trace has no lines about roles and terms"
	case LogMatching, OneConfiguration:
		return "a trace does not have the contents of entries"
	case CachedLastEntry:
		return "the invariant is about another library"
	case OneVote:
		return "raftscope does not read votes from a trace"
	case LeaderExists, WriteCommits, FollowerCatchesUp:
		return "a trace does not show faults, so nothing counts as too slow"
	}
	return "a missing line would look like a violation"
}

// Traced reports whether the events come from a trace of dqlite. Then Rules only has those that a trace can decide.
func (w *Watcher) Traced() bool { return w.trace != nil }

func newTrace() *traceChecker {
	return &traceChecker{map[string]*tracedNode{}, map[sm.ID]catalog.Position{}, map[clusterNumber]firstClaim{}, map[clusterNumber]firstClaim{}}
}

// skips reports whether a rule is not checked at all.
func (w *Watcher) skips(r Rule) bool {
	if w.trace == nil || r.Name == Catalogue {
		return false
	}
	return len(w.trace.nodes) == 0 || r.Name != ElectionSafety && r.Name != StateMachineSafety
}

// warningsMax limits the different warnings of a trace. A file can claim any number.
const warningsMax = 64

func (t *traceChecker) take(w *Watcher, e *sm.Event) {
	switch n := t.nodes[e.Node]; {
	case e.Type == sm.Note && e.Key == catalog.AttrWarning:
		if t.forgetTerms(); len(w.undecided) < warningsMax {
			w.cannotDecide(AnyRule, e.Text)
		}
	case e.Type == sm.Born && w.kinds[e.Kind] == catalog.Node:
		t.nodes[e.Node] = &tracedNode{machine: e.Machine}
	case n == nil:
	case e.Machine == n.machine:
		t.nodeChanged(w, n, e)
	case e.Type == sm.Born && w.kinds[e.Kind] == catalog.DqliteEntry:
		if p, ok := catalog.ParsePosition(e.Key); ok && p.Term > 0 {
			remember(w, t.entries, e.Machine, p)
		} else {
			w.cannotDecide(StateMachineSafety, "the trace does not show the index and term of every entry")
		}
	case e.Type == sm.Moved:
		if p, ok := t.entries[e.Machine]; ok && w.stateOf(catalog.DqliteEntry, e.State) == stateCommitted {
			t.committed(w, n, p, e)
		}
		delete(t.entries, e.Machine)
	}
}

// forgetTerms handles missing events, in which any term may have ended.
func (t *traceChecker) forgetTerms() {
	for _, n := range t.nodes {
		n.term, n.began = 0, false
	}
}

func (t *traceChecker) nodeChanged(w *Watcher, n *tracedNode, e *sm.Event) {
	switch term := uint64(e.Num); {
	case e.Type == sm.Attributed && e.Key == catalog.AttrCluster:
		n.cluster = e.Num
	case e.Type == sm.Attributed && e.Key == catalog.AttrTerm && term != n.term:
		n.term, n.began = term, n.candidate && n.term > 0 && term == n.term+1
	case e.Type == sm.Moved:
		if e.State == catalog.NodeLeader {
			t.elected(w, n, e)
		}
		n.candidate, n.began = e.State == catalog.NodeCandidate, false
	}
}

func (t *traceChecker) elected(w *Watcher, n *tracedNode, e *sm.Event) {
	key, now := clusterNumber{n.cluster, n.term}, firstClaim{w.nodeOf(e.Node), n.term, e.Seq, e.Machine}
	switch first, taken := t.leaders[key]; {
	case !n.began:
		w.cannotDecide(ElectionSafety, "a leader has no election in the trace. A sole voter needs none")
	case !taken:
		remember(w, t.leaders, key, now)
	case first.node != now.node:
		w.newViolation(ElectionSafety, "%s and %s were both elected leader of term %d", first.node.name, e.Node, n.term).between(first, now)
	}
}

func (t *traceChecker) committed(w *Watcher, n *tracedNode, p catalog.Position, e *sm.Event) {
	w.cannotDecide(StateMachineSafety, "only the terms of committed entries are compared, not the databases")
	key, now := clusterNumber{n.cluster, p.Index}, firstClaim{w.nodeOf(e.Node), p.Term, e.Seq, e.Machine}
	if first, taken := t.commits[key]; !taken {
		remember(w, t.commits, key, now)
	} else if first.term != p.Term {
		w.newViolation(StateMachineSafety, "entry %s is committed on %s, and at the same index entry %s on %s",
			catalog.Position{Term: first.term, Index: p.Index}, first.node.name, p, e.Node).between(first, now)
	}
}

// between reports a violation in which two claims conflict.
func (f *violationBuilder) between(a, b firstClaim) {
	f.event(a.seq, a.node).event(b.seq, b.node).machine(a.machine, b.machine).report()
}

// remember adds a value to a map of bounded size.
func remember[K comparable, V any](w *Watcher, in map[K]V, key K, value V) {
	if len(in) >= placesMax {
		clear(in)
		w.cannotDecide(AnyRule, "the trace is so long that it is checked in parts")
	}
	in[key] = value
}
