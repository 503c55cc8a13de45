// Package injected says which of a user's faults still act, and how to end them. It reads package faultlist, and adds the ends that
// no command shows: a frozen node crashes, or the last operation of a spent rule finishes.
//
// Menus, the marks of nodes and all advice filter this list. Package blame decides which of the faults have harmed a write.
package injected

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/sm"
)

// Fault is something that a user has done to the cluster, as it stands at one moment.
type Fault struct {
	// Its Scope is what it still acts on, or all of it once it has ended. Its Command is nil for a node that is down without one.
	faultlist.Origin

	Held  []replay.MachineView // the operations that it holds
	To    sm.Time              // facts.Forever while it lasts
	State faultlist.State

	MayBeSpent bool // it lasts, unless matches without an event have reached its count
	IsArmed    bool // it is a rule that waits for an operation. See isArmed
}

// Lasts reports whether the fault still acts.
func (f *Fault) Lasts() bool { return f.State <= faultlist.PartlyEnded }

// StateWord says whether the fault still acts, or what has ended it. It is empty for a command that acts once. Its effect can last,
// like a new address.
func (f *Fault) StateWord() string {
	if f.Kind == faultlist.Once {
		return ""
	}
	if f.MayBeSpent {
		return "maybe spent"
	}
	return f.State.String()
}

// SpentDoubt follows the words for a fault that MayBeSpent.
const SpentDoubt = " (may be spent)"

// List is some faults, the oldest first.
type List []Fault

// Of returns the faults of some kinds.
func (l List) Of(kinds ...faultlist.Kind) (some List) {
	for i := range l {
		if slices.Contains(kinds, l[i].Kind) {
			some = append(some, l[i])
		}
	}
	return some
}

// Hindrances returns the faults that can slow something down or make it fail.
func (l List) Hindrances() List {
	return slices.DeleteFunc(slices.Clone(l), func(f Fault) bool { return f.Kind == faultlist.NoSync })
}

// Covers reports whether a fault of a kind has a target in its scope.
func (l List) Covers(kind faultlist.Kind, target faultlist.Target) bool {
	for i := range l {
		if l[i].Kind == kind && slices.Contains(l[i].Scope, target) {
			return true
		}
	}
	return false
}

// Cuts reports whether a fault cuts the link from one node to another.
func (l List) Cuts(from, to string) bool {
	return l.Covers(faultlist.Cut, faultlist.Target{Node: from, Peer: to})
}
