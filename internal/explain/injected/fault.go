// Package injected has the one list of a user's faults. Each has its scope, its span, and the command that ends it. The events
// show most faults only when they hit, so the list comes from the commands of the run.
//
// After "cut n1 | n2 n3 ; fail append n2 count=1 ; heal n1 | n2" and one write, it is:
//
//	command                  scope          state          end
//	cut n1 | n2 n3           n1>n3, n3>n1   partly ended   heal n1 | n2 n3
//	fail append n2 count=1   n2             spent
//
// Menus, the marks of nodes and all advice filter this list. Package blame decides which of the faults have harmed a write.
package injected

import (
	"slices"

	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
)

// Fault is something that a user has done to the cluster, as it stands at one moment.
type Fault struct {
	Kind    Kind
	Command grammar.Command // without for= and until=. It is nil for a node that is Down without a command
	Event   int             // the position of the command
	Rule    int             // the number of a Rule

	Scope []Target             // what it still acts on. Once it has ended, all that it has acted on
	Ops   grammar.Ops          // what a Rule or a Single selects there
	Held  []replay.MachineView // the operations that it holds

	From, To sm.Time // To is facts.Forever while it lasts
	State    State
	End      grammar.Command // that would end it, or nil
}

// Target is a node, or the link from a node to a peer. Those of a rule can be cond.AllNodes.
type Target struct{ Node, Peer string }

// Kind says how a fault acts.
type Kind uint8

// The kinds. The commands that end faults work in this order: a node can only restart once its disk is free.
const (
	Cut Kind = iota
	Freeze
	NoSync // it hinders nothing. The end of a BadDisk would end it too
	BadDisk
	Bandwidth
	Single // of one operation
	Rule
	Timeouts
	Variable // one of raft's is changed. Raft counts on from the new value, so this lasts as long as the variable exists
	Down
	Once // an expired timer, an edit of files, or an administrator's request
)

// State says whether a fault lasts, or else what has ended it.
type State uint8

// The states.
const (
	Active      State = iota
	PartlyEnded       // for some of its links or nodes
	Healed
	Restarted
	Thawed
	Cleared
	Spent // a rule has reached its count
	Ended // in another way: its operation or its node's life has ended, or a later command has replaced it
)

// Lasts reports whether the fault still acts.
func (f *Fault) Lasts() bool { return f.State <= PartlyEnded }

// Node returns the node of a fault that has only one.
func (f *Fault) Node() string { return f.Scope[0].Node }

// List is some faults, the oldest first.
type List []Fault

// Of returns the faults of some kinds.
func (l List) Of(kinds ...Kind) (some List) {
	for i := range l {
		if slices.Contains(kinds, l[i].Kind) {
			some = append(some, l[i])
		}
	}
	return some
}

// Hindrances returns the faults that can slow something down or make it fail.
func (l List) Hindrances() List {
	return slices.DeleteFunc(slices.Clone(l), func(f Fault) bool { return f.Kind == NoSync })
}

// Covers reports whether a fault of a kind has a target in its scope.
func (l List) Covers(kind Kind, target Target) bool {
	for i := range l {
		if l[i].Kind == kind && slices.Contains(l[i].Scope, target) {
			return true
		}
	}
	return false
}

// Cuts reports whether a fault cuts the link from one node to another.
func (l List) Cuts(from, to string) bool { return l.Covers(Cut, Target{from, to}) }
