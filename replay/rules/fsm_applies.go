package rules

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Raft gives the FSM whatever the log store returns for an index (raft.go, processLogs). A real server records what that was.

// fsmApply is the apply of an entry that is not in its node's recorded log.
type fsmApply struct{ got *entry }

func (a *fsmApply) machineKind() *sm.Kind { return catalog.FSMApply }

func (w *Watcher) bornFSMApply(e *sm.Event) {
	p, ok := catalog.ParsePosition(e.Key)
	if !ok || p.Term == 0 || p.Index == 0 {
		return
	}
	got := &entry{node: w.nodeOf(e.Node), index: p.Index, term: p.Term, label: strings.Clone(e.Text), born: e.Seq, id: e.Machine, life: e.Life}
	w.machines[e.Machine] = &fsmApply{got}
}

func (a *fsmApply) attribute(w *Watcher, e *sm.Event) { a.got.attribute(w, e) }
func (a *fsmApply) ended(w *Watcher, e *sm.Event)     { delete(w.machines, e.Machine) }

// entered does not wait for the call to return, because a wrong entry can make it panic.
func (a *fsmApply) entered(w *Watcher, e *sm.Event, to machineState) {
	if to == stateApplying {
		w.checkCommitted(a.got)
		w.checkOrder(a.got)
		a.ended(w, e)
	}
}

// checkCommitted compares an entry that an FSM gets with the one that is committed at its index.
func (w *Watcher) checkCommitted(got *entry) {
	p := w.placeOf(got.index)
	want := w.unedited(p.committed)
	if want == nil { // it was committed before the recording began, so other nodes are compared with this one
		p.committed = got
		p.committedSeq = w.seq
		p.conflictReported = false
		return
	}
	if want.same(got) || p.conflictReported {
		return
	}
	p.conflictReported = true

	n := got.node
	var f *violationBuilder
	if got.term == want.term {
		f = w.newViolation(StateMachineSafety, "%s applied entry %s as %s, but %s had stored it as %s", n.name, got, got.brief(), want.node.name, want.brief())
		if got.brief() == want.brief() {
			f.addText(", with other bytes")
		}
	} else {
		f = w.newViolation(StateMachineSafety, "%s applied entry %s, %s, but the committed one is entry %s, %s", n.name, got, got.brief(), want, want.brief())
		f.addText(". The wrong entry came from %s's LogStore.GetLog", n.name)
	}
	f.because(catalog.WrongApply).event(p.committedSeq, want.node).event(w.seq, n)
	f.machine(p.original(got.term), got.id, want.id).report()
}

// checkOrder checks that the FSM of a real server gets rising indexes. Only a restore takes it back.
func (w *Watcher) checkOrder(got *entry) {
	n := got.node
	if !n.server || !n.wholeLife {
		return
	}

	switch {
	case got.index == n.lastApplied:
		w.newViolation(StateMachineSafety, "%s applied entry %s twice in a row", n.name, got).
			because(catalog.WrongApply).event(w.seq, n).machine(got.id).report()
	case got.index < n.lastApplied:
		w.newViolation(StateMachineSafety, "%s applied entry %s after index %d", n.name, got, n.lastApplied).
			because(catalog.WrongApply).event(w.seq, n).machine(got.id).report()
	}
	n.lastApplied = got.index
}

// original returns the machine of the first copy of a term's entry, or 0.
func (p *indexRecord) original(term uint64) sm.ID {
	for _, v := range slices.Concat([]termVariant{p.first}, p.more) {
		if v.term == term && v.by != nil {
			return v.by.id
		}
	}
	return 0
}

func (x *entry) brief() string { return human.Clip(x.label, contentsMax) }
