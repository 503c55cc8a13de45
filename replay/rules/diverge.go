package rules

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Raft gives every state machine the same entries, and trusts it with the rest. So wrong data is
// not raft's fault if an apply failed, gave a wrong result, or added to data that had the entry
// already. Snapshots and data on disk pass such data on, until it equals that of an intact node again.

// DataDivergence says why a node's data is not what its log leads to, although raft did nothing wrong.
type DataDivergence struct {
	Node   string
	Entry  sm.ID  // whose apply went wrong first and is not repaired, perhaps on another node; 0 if the data is right again
	Reason string // what happened to that entry, and to later ones
}

// String returns a sentence, without the period.
func (d DataDivergence) String() string { return d.Node + "'s data has diverged, because " + d.Reason }

// Divergences returns each time so far that a node's data went wrong or became right again. Do not change them.
func (w *Watcher) Divergences() []DataDivergence { return w.divergences }

// wrongState is data that a diverged node has held, from an index on.
type wrongState struct {
	origin *wrongData
	from   uint64
}

// stateAt is what a node's state machine held after an entry.
type stateAt struct {
	hash, term, index, seq uint64
	machine                sm.ID
}

// contentsMax is how much of an entry a sentence shows.
const contentsMax = 80

func (x *entry) withContents() string {
	return fmt.Sprintf("entry %d (%s)", x.index, x.brief())
}

// noteApplyFault handles a fault on the entry's apply.
func (x *entry) noteApplyFault(text string) {
	f, _ := catalog.ParseFault(text)
	fault := "an injected fault"
	if f.By != "" {
		fault += " (" + human.Clip(f.By, contentsMax) + ")"
	}

	switch {
	case x.config:
	case f.Verb == catalog.FaultFails, f.Verb == catalog.FaultFailed:
		x.wrong = &wrongApply{entry: x, key: x.key(), mishap: failedApply, fault: fault}
	case f.Verb == catalog.FaultCorrupted:
		x.wrong = &wrongApply{entry: x, key: x.key(), mishap: wrongResult, fault: fault}
	}
}

// noteRepeatedApply handles an entry that is applied to data that has it already. That only harms if it adds, and if the replay has not
// rewritten its key before.
func (x *entry) noteRepeatedApply() {
	n, key := x.node, x.key()
	switch {
	case x.overwrites() && key != "":
		if n.rewritten == nil {
			n.rewritten = map[string]uint64{}
		}
		n.rewritten[key] = x.index
	case catalog.ParseRequest(x.label).Verb != catalog.VerbAdd:
	case n.diverged != nil && (n.rewritten[key] > 0 || n.diverged.lacks(x)):
	default:
		x.wrong = &wrongApply{entry: x, key: key, mishap: appliedTwice, fault: "a restart"}
	}
}

// followData notes what the node holds after the entry's apply.
func (x *entry) followData(w *Watcher, hash string) {
	n := x.node
	if origin := n.diverged.after(x); origin != nil {
		n.diverge(w, origin)
		w.wrongStates.add(hashNumber(hash), wrongState{origin, x.index})
	}
	x.wrong = nil
}

// loadData handles data up to an index that the node gets from a snapshot, or finds on its disk.
func (n *node) loadData(w *Watcher, hash string, index uint64) {
	s, known := w.wrongStates.find(hashNumber(hash))
	switch gone := w.wrongStates.forgotten; {
	case index < s.from: // a failed apply leaves data that was right before
		s.origin = nil
	case !known && hash != "" && index > 0 && index <= gone.from && !w.isIntact(hash, index):
		s.origin = gone.origin
		w.cannotDecide(StateMachineSafety, "a node loads data from a time long ago when data had diverged, so it counts as diverged")
	}
	n.diverge(w, s.origin.upTo(index))
}

// isIntact reports whether an intact node is known to have held this data after the entry at index.
func (w *Watcher) isIntact(hash string, index uint64) bool {
	p := findRow(&w.places.pagedTable, index)
	return p != nil && p.hash == hashNumber(hash)
}

// diverge sets the origin of the node's wrong data. nil means that the data is right.
func (n *node) diverge(w *Watcher, origin *wrongData) {
	if origin == n.diverged {
		return
	}
	before := n.divergence()
	n.diverged, n.uncompared = origin, stateAt{}
	if d := n.divergence(); d != before {
		w.divergences = append(w.divergences, d)
	}
}

func (n *node) divergence() DataDivergence {
	if n.diverged == nil {
		return DataDivergence{Node: n.name}
	}
	return DataDivergence{Node: n.name, Entry: n.diverged.applies[0].entry.id, Reason: n.diverged.reasonOn(n)}
}

// compareDiverged compares diverged nodes whose newest entry is at index with an intact one.
func (w *Watcher) compareDiverged(p *indexRecord, index uint64) {
	for _, n := range w.order {
		s, origin := n.uncompared, n.diverged
		if origin == nil || s.index != index || p.hash == 0 || p.hashTerm != s.term {
			continue
		}
		n.uncompared = stateAt{}
		switch {
		case p.hash == s.hash:
			n.diverge(w, nil)
		case !origin.isInjected() && !origin.reported:
			origin.reported = true
			f := w.statesDiffer(n, p, s).addText(". Raft cannot prevent that: %s", origin.reasonOn(n))
			f.v.Overridden = true
			f.reportUnexplained()
		}
	}
}
