package rules

import (
	"fmt"
	"slices"
	"strings"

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

// Several applies can spoil a node's data, and later ones can repair a part of it:
//
//	entry 3  add a 1   applied               a restart applies it again: a stays wrong
//	entry 4  set x=1   failed: x is wrong    the restart applies it again: x is repaired

// applyFault is how an apply goes wrong.
type applyFault uint8

const (
	failedApply applyFault = iota
	wrongResult
	appliedTwice
)

// wrongApply is an apply that has spoiled a key.
type wrongApply struct {
	entry   *entry
	key     string // empty if it is not known
	mishap  applyFault
	fault   string // "a restart"
	hasMore bool   // it also stands for the later ones that are like it, so nothing repairs it
}

func (a wrongApply) isLike(b wrongApply) bool {
	return a.mishap == b.mishap && a.fault == b.fault && a.entry.node == b.entry.node
}

// isRepairedBy reports whether the apply of an entry, which has gone right, makes up for a.
func (a wrongApply) isRepairedBy(x *entry) bool {
	return !a.hasMore && (a.hasSkipped(x) || x.overwrites() && a.key != "" && a.key == x.key())
}

func (a wrongApply) hasSkipped(x *entry) bool { return a.mishap == failedApply && a.entry.same(x) }

// overwrites reports whether the entry's key has the same value after it, whatever it had before.
func (x *entry) overwrites() bool {
	verb := catalog.ParseRequest(x.label).Verb
	return verb == catalog.VerbSet || verb == catalog.VerbDelete
}

// key returns the entry's key. It is empty if the label does not show all of it, or quotes it.
func (x *entry) key() string {
	label, _ := catalog.ParseClipped(x.label)
	args := catalog.ParseRequest(label.Kept).Args
	end := strings.IndexAny(args, " =")
	switch {
	case strings.HasPrefix(args, `"`), end < 0 && x.cut:
		return ""
	case end < 0:
		return args
	}
	return args[:end]
}

// wrongData is the origin of diverged data. Nodes and snapshots share it, so its applies never change.
type wrongData struct {
	applies  []wrongApply // those that are not repaired, the oldest first; never empty
	reported bool

	// seemsRepaired means that all of them are repaired, but no comparison with an intact node has confirmed that yet.
	seemsRepaired bool
}

// alikeMax is how many applies of one fault a wrongData tells apart.
const alikeMax = 8

// after returns the origin once an entry is applied. d may be nil.
func (d *wrongData) after(x *entry) *wrongData {
	switch {
	case d == nil && x.wrong == nil:
		return nil
	case x.wrong == nil:
		return d.without(func(a wrongApply) bool { return a.isRepairedBy(x) })
	case d == nil || d.seemsRepaired:
		return &wrongData{applies: []wrongApply{*x.wrong}}
	}

	alike := d.like(*x.wrong)
	if slices.ContainsFunc(alike, func(a wrongApply) bool { return a.hasMore || a.entry.same(x) }) {
		return d
	}
	next := *x.wrong
	next.hasMore = len(alike) >= alikeMax
	return &wrongData{applies: append(slices.Clone(d.applies), next), reported: d.reported}
}

// upTo returns the origin for data that ends with an index. d may be nil.
func (d *wrongData) upTo(index uint64) *wrongData {
	if d == nil {
		return nil
	}
	return d.without(func(a wrongApply) bool { return a.entry.index > index })
}

// without leaves out some applies.
func (d *wrongData) without(isGone func(wrongApply) bool) *wrongData {
	if d.seemsRepaired || !slices.ContainsFunc(d.applies, isGone) {
		return d
	}
	rest := slices.DeleteFunc(slices.Clone(d.applies), isGone)
	if len(rest) == 0 {
		return &wrongData{applies: d.applies, reported: d.reported, seemsRepaired: true}
	}
	return &wrongData{applies: rest, reported: d.reported}
}

func (d *wrongData) like(a wrongApply) []wrongApply {
	return slices.DeleteFunc(slices.Clone(d.applies), func(b wrongApply) bool { return !a.isLike(b) })
}

// continues reports whether d begins with the applies of an earlier origin.
func (d *wrongData) continues(earlier *wrongData) bool {
	return len(d.applies) > len(earlier.applies) && slices.Equal(d.applies[:len(earlier.applies)], earlier.applies)
}

// lacks reports whether the apply of an entry has failed.
func (d *wrongData) lacks(x *entry) bool {
	return slices.ContainsFunc(d.applies, func(a wrongApply) bool { return a.hasSkipped(x) })
}

// isInjected reports whether the user has asked for a difference, which then breaks no rule.
func (d *wrongData) isInjected() bool {
	return slices.ContainsFunc(d.applies, func(a wrongApply) bool { return a.mishap != appliedTwice })
}

// reasonOn says why a node has this data, with a clause for each fault.
func (d *wrongData) reasonOn(n *node) string {
	var clauses []string
	for i, a := range d.applies {
		if slices.ContainsFunc(d.applies[:i], a.isLike) {
			continue
		}
		clause := a.fault + " made " + a.entry.node.name + " " + mishapWords(d.like(a))
		if a.entry.node != n {
			clause += ", and a snapshot passed that on"
		}
		clauses = append(clauses, clause)
	}
	return strings.Join(clauses, ", and ")
}

// mishapWords says what a node has done in some applies that are alike.
func mishapWords(alike []wrongApply) string {
	first := alike[0]
	entries := []string{first.entry.withContents()}
	switch {
	case first.mishap == appliedTwice:
		return "apply entries twice, from " + entries[0] + " on"
	case len(alike) > 2, alike[len(alike)-1].hasMore:
		entries = append(entries, "some later entries")
	case len(alike) == 2:
		entries = append(entries, alike[1].entry.withContents())
	}

	if first.mishap == failedApply {
		return "fail to apply " + human.JoinAnd(entries)
	}
	return "apply " + human.JoinAnd(entries) + " with a wrong result"
}
