package rules

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// commit records that a node knows that an entry is committed.
func (w *Watcher) commit(x *entry, e *sm.Event) {
	p := w.placeOf(x.index)
	witness := p.committed // its node has committed it. A copy that stands in for it may only be stored
	p.committed = w.unedited(witness)
	switch {
	case p.committed == nil:
		p.committed, p.committedSeq, p.conflictReported = x, e.Seq, false
	case p.committed != witness && witness.same(x):
		p.committed = x
		p.committedSeq = e.Seq
	case !p.committed.same(x) && !p.conflictReported:
		p.conflictReported = true
		y := witness
		f := w.newViolation(StateMachineSafety, "entry %s is committed on %s, and at the same index entry %s on %s", y, y.node.name, x, x.node.name)
		if y.term == x.term {
			f = w.newViolation(StateMachineSafety, "entry %s is committed on %s and on %s, with different contents", x, y.node.name, x.node.name)
		}
		f.event(p.committedSeq, y.node).event(e.Seq, x.node).machine(y.id, x.id).report()
	}
	if x.state != stateCommitted || x.node.term == 0 {
		return
	}
	m := requiredEntry{term: w.committedBy(x), of: x, seq: e.Seq}
	if w.committed.add(m) {
		w.checkLeaders(LeaderCompleteness, m)
	}
}

// committedBy returns the last term in which an entry can have been committed, when its node learns of that.
//
// Only a leader knows the term. A follower's own term is no bound: a replication goroutine can outlive its leadership, and then
// sends newer entries and a newer commit index with its old term (replication.go, setupAppendEntries). But a candidate of a term
// that nobody has reached yet gets all its votes after the commit, so it needs the entry.
func (w *Watcher) committedBy(x *entry) uint64 {
	if x.node.leads != nil {
		return x.node.term
	}

	term := x.term
	for _, n := range w.order {
		term = max(term, n.term)
	}
	return term
}

// stateHash checks the hash of a node's state machine after it applied an entry.
func (w *Watcher) stateHash(x *entry, e *sm.Event) {
	n := x.node
	if x.life != n.life || !n.up || n.stateDiffers {
		return
	}
	n.stateKnown = n.stateKnown || x.index == 1
	if !n.stateKnown || n.applying > 1 && !w.app.runs { // in an app's batch, only the last entry has a hash
		w.cannotDecide(StateMachineSafety, "what an FSM held after an entry is not known")
		return
	}
	w.compareState(n, hashNumber(e.Text), x.term, x.index, e.Seq, x.id)
}

// compareState compares the hash of a node's state machine with those of other nodes after the
// same entry.
func (w *Watcher) compareState(n *node, hash, term, index, seq uint64, machine sm.ID) {
	p, s := w.placeOf(index), stateAt{hash, term, index, seq, machine}
	switch {
	case n.stateDiffers:
	case n.diverged != nil:
		n.uncompared = s
		w.cannotDecide(StateMachineSafety, "an FSM has diverged, so a further difference would not show")
	case p.hash == 0 || p.hashNode.wasEdited(index, p.hashSeq):
		p.hash, p.hashTerm, p.hashNode, p.hashSeq = hash, term, n, seq
	case p.hash != hash && p.hashTerm == term:
		n.stateDiffers = true
		if !p.conflictReported { // otherwise different entries were reported already
			w.statesDiffer(n, p, s).report()
		}
	}
	if len(w.divergences) > 0 {
		w.compareDiverged(p, index)
	}
}

// statesDiffer starts the violation for a node that holds s, unlike the first node after the same entry.
func (w *Watcher) statesDiffer(n *node, p *indexRecord, s stateAt) *violationBuilder {
	who := p.hashNode.name + " and " + n.name
	if p.hashNode == n {
		who = n.name + " now and in an earlier incarnation"
	}

	after := catalog.Position{Term: s.term, Index: s.index}
	f := w.newViolation(StateMachineSafety, "the state machines of %s hold different contents after the same entry %s", who, after)
	if fields := n.fieldDiffers(s); fields != "" {
		f = w.newViolation(StateMachineSafety, "%s, after entry %s", fields, after)
	}
	f.addText("%s", w.releasesCompared(n, p.hashNode, p.hashSeq))
	f.v.App = w.app.runs
	return f.event(p.hashSeq, p.hashNode).event(s.seq, n).machine(s.machine)
}
