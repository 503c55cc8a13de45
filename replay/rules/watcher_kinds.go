package rules

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// machineState is a state of any kind of machine, if a rule uses it.
type machineState uint8

const (
	stateOther machineState = iota
	stateCreated
	stateStored
	stateCommitted
	stateApplying
	stateApplied
	stateTruncated
	stateCompacted
	stateReplaced
	stateOverwritten
	stateFailed
	stateDone
	stateRejected
	stateLeader
	stateStopped
	stateCrashed
	stateAlone
	stateUnseen
	stateCandidate
)

var stateNames = map[string]machineState{
	catalog.Created: stateCreated, catalog.Stored: stateStored, catalog.Committed: stateCommitted, catalog.Applying: stateApplying, catalog.Applied: stateApplied,
	catalog.Truncated: stateTruncated, catalog.Compacted: stateCompacted, catalog.Replaced: stateReplaced, catalog.Overwritten: stateOverwritten,
	catalog.Failed: stateFailed, catalog.Done: stateDone, catalog.Rejected: stateRejected, catalog.Leader: stateLeader, catalog.Stopped: stateStopped, catalog.Crashed: stateCrashed, catalog.Alone: stateAlone,
	catalog.Unseen: stateUnseen, catalog.Candidate: stateCandidate,
}

// finished reports whether an operation in this state has ended.
func (s machineState) finished() bool {
	return s == stateDone || s == stateFailed || s == stateRejected
}

// stateMapping maps the states of a kind, by their numbers in the events.
type stateMapping [sm.StatesMax]machineState

// AddKinds adds the kinds of machines in the events. The rules ignore machines of other kinds.
func (w *Watcher) AddKinds(specs []sm.KindSpec) {
	for _, spec := range specs {
		kind := catalog.Of(spec)
		if kind == nil || w.kinds[spec.Name] != nil {
			continue
		}
		all := new(stateMapping)
		for i, s := range spec.States {
			if i < sm.StatesMax {
				all[i] = stateNames[catalog.OrdinaryState(kind, s.Name)]
			}
		}
		w.kinds[spec.Name], w.states[kind] = kind, all
		if catalog.IsDqlite(kind) && w.trace == nil {
			w.trace = newTrace()
		}
		w.installs = w.installs || kind == catalog.Install
	}
}

// stateOf returns the state with this number in events of the kind.
func (w *Watcher) stateOf(kind *sm.Kind, at sm.State) machineState {
	all := w.states[kind]
	if all == nil || at >= sm.StatesMax {
		return stateOther
	}
	return all[at]
}

// born adds a new machine, if a rule uses its kind.
func (w *Watcher) born(e *sm.Event) {
	//raftscope:covers diskKind
	switch kind := w.kinds[e.Kind]; kind {
	case catalog.Join:
		w.joined = true
	case catalog.JoinedServer:
		w.bornServer(e)
	case catalog.Node:
		w.bornNode(e, w.stateOf(kind, e.State))
	case catalog.Entry:
		w.bornEntry(e, w.stateOf(kind, e.State))
	case catalog.FSMApply:
		w.bornFSMApply(e)
	case catalog.Exec:
		w.machines[e.Machine] = &clientWrite{id: e.Machine}
	case catalog.Apply:
		w.machines[e.Machine] = &raftRequest{}
	case catalog.Append, catalog.Truncate, catalog.Compact, catalog.Install, catalog.Restore, catalog.Snapshot:
		w.bornDiskOp(e, kind)
	case catalog.Meta:
		w.bornMeta(e)
	case catalog.Vote:
		w.bornVote(e)
	}
}

// linked handles the two links from a client's write to its entry. They may come in either
// order.
func (w *Watcher) linked(e *sm.Event) {
	switch e.Key {
	case catalog.Proposes:
		a, _ := w.machines[e.Machine].(*raftRequest)
		x, _ := w.machines[e.Other].(*clientWrite)
		if a != nil && x != nil {
			a.of, x.entry = x, a.entry
		}
	case catalog.Becomes:
		x, _ := w.watchedMachine(e.Machine).(*entry)
		a, _ := w.machines[e.Other].(*raftRequest)
		if x != nil && a != nil {
			a.entry = x
			if a.of != nil {
				a.of.entry, a.of.waits = x, true
			}
		}
	}
}
