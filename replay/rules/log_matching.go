package rules

import (
	"fmt"
	"maps"
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// indexRecord has everything that the nodes ever had at one index.
type indexRecord struct {
	first termVariant
	more  []termVariant // more terms

	committed        *entry // the first entry that was committed here, if any
	committedSeq     uint64
	conflictReported bool // two different committed entries were reported

	hash     uint64 // of the state machine after this entry
	hashTerm uint64
	hashNode *node
	hashSeq  uint64

	acked        *entry // the entry for which a client was told ok, if any
	ackedBy      sm.ID  // the client's write
	ackedSeq     uint64
	lossReported bool // the loss was reported
}

// termVariant is the entry of one term.
type termVariant struct {
	term    uint64
	prev    uint64 // term of the entry before it; 0 if unknown
	by      *entry // the first node that had it
	prevBy  *entry // the node that prev comes from
	differs bool   // a difference was reported
}

// variant returns the entry of a term, and whether it was known before.
func (p *indexRecord) variant(term uint64) (v *termVariant, known bool) {
	if p.first.term == 0 || p.first.term == term {
		known = p.first.term == term
		p.first.term = term
		return &p.first, known
	}
	for i := range p.more {
		if p.more[i].term == term {
			return &p.more[i], true
		}
	}
	p.more = append(p.more, termVariant{term: term})
	return &p.more[len(p.more)-1], false
}

// mismatchesMax limits Watcher.mismatches, which every election searches.
const mismatchesMax = 64

// addMismatch remembers an index at which two logs differ although the terms are equal, there or
// at the next entry. raft does not notice that.
func (w *Watcher) addMismatch(index uint64) {
	if len(w.mismatches) < mismatchesMax {
		addNew(&w.mismatches, index)
	}
}

// checkMatching compares a new entry with those of the same index and term on other nodes.
func (w *Watcher) checkMatching(x *entry) {
	p := w.placeOf(x.index)
	v, known := p.variant(x.term)
	if v.by = w.unedited(v.by); v.by == nil {
		known, v.by, v.differs = false, x, false
	}
	same := v.by.same(x)
	if !same {
		w.addMismatch(x.index)
	}
	if !same && x.isBootstrap() && v.by.isBootstrap() {
		w.bootstrapsApart(x)
	}
	if !same && !v.differs {
		v.differs = true
		rule, what := LogMatching, "contents"
		if x.config || v.by.config {
			rule, what = OneConfiguration, "configurations"
		}
		where := v.by.node.name + " and on " + x.node.name
		switch {
		case v.by.node == x.node && v.by.life == x.life:
			where = x.node.name + " as before"
		case v.by.node == x.node:
			where = fmt.Sprintf("%s in its incarnations %d and %d", x.node.name, v.by.life, x.life)
		}
		w.newViolation(rule, "entry %s is not the same on %s: the %s differ", x, where, what).entry(v.by).entry(x).report()
	}
	switch {
	case !known || !same, x.sum != 0 && v.by.sum != 0:
	case x.node.server && !x.config:
		w.cannotDecide(LogMatching, "real servers do not record the contents of entries, so only their sizes are compared")
	case x.node.server && (x.cut || v.by.cut):
		w.cannotDecide(OneConfiguration, "the recording leaves out the members of a configuration")
	case x.cut:
		w.cannotDecide(LogMatching, "the recording leaves out the contents of entries")
	}
	if before := x.node.log.find(x.index - 1); before != nil {
		w.checkPrevious(x, before)
	}
}

// checkPrevious compares the entry before x with the one before it in other logs.
func (w *Watcher) checkPrevious(x, before *entry) {
	if before.state == stateReplaced || x.state == stateReplaced { // a snapshot replaced one of them
		return
	}
	v, _ := w.placeOf(x.index).variant(x.term)
	if v.prevBy = w.unedited(v.prevBy); v.prevBy == nil {
		v.prev = 0
	}
	if v.prev == 0 {
		v.prev, v.prevBy = before.term, x
	}
	if v.prev == before.term {
		return
	}
	w.addMismatch(before.index)
	if !v.differs {
		v.differs = true
		format := "%s and %s both have entry %s, but before it one has entry %s and the other %s"
		if v.prevBy.node == x.node {
			format = "on %[2]s, entry %s used to follow entry %s, but now follows entry %s"
		}
		w.newViolation(LogMatching, format, v.prevBy.node.name, x.node.name, x, catalog.Position{Term: v.prev, Index: x.index - 1}, before).
			entry(v.prevBy).entry(before).entry(x).report()
	}
}

// Mismatch is an entry that two forged logs share, although they differ before it. Log matching rules that out. The zero value is none.
type Mismatch struct {
	Node  string `json:"node"`
	Other string `json:"other"`
	Term  uint64 `json:"term"`
	Index uint64 `json:"index"`
}

// MismatchOf returns the first mismatch among the logs of some nodes.
func MismatchOf(logs map[string]catalog.ForgedLog) Mismatch {
	nodes := slices.Sorted(maps.Keys(logs))
	for i, node := range nodes {
		for _, other := range nodes[i+1:] {
			a := logs[node]
			b := logs[other]
			for index := max(a.First, b.First) + 1; a.At(index) > 0 && b.At(index) > 0; index++ {
				if a.At(index) == b.At(index) && a.At(index-1) != b.At(index-1) {
					return Mismatch{node, other, a.At(index), index}
				}
			}
		}
	}
	return Mismatch{}
}

// Exists reports whether m is not the zero value.
func (m Mismatch) Exists() bool { return m.Index > 0 }

// String returns a clause that names the logs.
func (m Mismatch) String() string {
	return fmt.Sprintf("the forged logs of %s and %s break log matching at entry %d", m.Node, m.Other, m.Index)
}
