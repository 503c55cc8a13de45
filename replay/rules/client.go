package rules

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// clientWrite is a client's write in flight.
type clientWrite struct {
	onlyMoves
	id    sm.ID
	entry *entry // nil until it is appended
	waits bool   // raft has not confirmed that entry
}

// raftRequest is a request to raft in flight.
type raftRequest struct {
	onlyMoves
	of    *clientWrite
	entry *entry // nil until it is appended
}

func (x *clientWrite) machineKind() *sm.Kind { return catalog.Exec }
func (a *raftRequest) machineKind() *sm.Kind { return catalog.Apply }

func (a *raftRequest) entered(w *Watcher, e *sm.Event, to machineState) {
	if to.finished() {
		delete(w.machines, e.Machine)
	}
	if a.of != nil && a.of.entry == a.entry {
		a.of.waits = to != stateDone
	}
}

func (x *clientWrite) entered(w *Watcher, e *sm.Event, to machineState) {
	if !to.finished() {
		return
	}
	delete(w.machines, e.Machine)
	if byHandler := w.app.runs && x.waits; to != stateDone || x.entry == nil || byHandler { // raft has not promised that ok
		return
	}
	p := w.placeOf(x.entry.index)
	isReused := p.acked != nil && p.acked.born != x.entry.born && w.hasPowerCuts() // the index of a lost write
	if w.unedited(p.acked) != nil && !isReused {
		return
	}
	p.acked, p.ackedBy, p.ackedSeq, p.lossReported = x.entry, x.id, e.Seq, false
	x.checkCounted(w)
	n := x.entry.node
	if n.term == 0 || !n.up {
		return
	}
	m := requiredEntry{term: n.term, of: x.entry, seq: e.Seq, exec: x.id}
	if w.acked.add(m) {
		w.checkLeaders(AcknowledgedWrite, m)
	}
}

// lostCopy handles an entry that its node no longer has on disk. If a client was told ok for it,
// a majority must still have it.
func (w *Watcher) lostCopy(x *entry, seq uint64, how string) {
	p := w.findPlace(x.index)
	if p == nil || p.acked == nil || !p.acked.same(x) || p.lossReported {
		return
	}
	holders, others := w.holders(x, x.node)
	if w.isMajority(holders) || len(holders) >= election.Majority(others) {
		return
	}
	p.lossReported = true
	left := "no other node has it"
	if len(holders) > 0 {
		slices.Sort(holders)
		left = fmt.Sprintf("only %d of %d nodes may still have it: %s", len(holders), others, strings.Join(holders, ", "))
	}
	w.newViolation(AcknowledgedWrite, "entry %s was acknowledged, but %s %s, and %s", x, x.node.name, how, left).
		event(p.ackedSeq, nil).event(seq, x.node).machine(p.ackedBy, x.id).report()
}

// holders returns the nodes that may have an entry, and counts all nodes. except may be nil.
func (w *Watcher) holders(x *entry, except *node) (names []string, all int) {
	for _, n := range w.order {
		if n.name == "" || n.life == 0 && !n.server {
			continue
		}
		all++
		if n != except && n.has(w, x) != no {
			names = append(names, n.name)
		}
	}
	return names, all
}

// isMajority reports whether some nodes suffice to keep an entry. Nonvoters and former members need no copy. During a change,
// either configuration may have committed the entry.
func (w *Watcher) isMajority(holders []string) bool {
	return w.committedConfig.hasQuorum(holders) || w.newestConfig.hasQuorum(holders)
}
