package truncation

import (
	"errors"
	"slices"

	"raftscope/engine/app"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/resolve"
)

// ClusterState is the state of a cluster for which a plan is made.
type ClusterState struct {
	View     replay.View
	Nodes    []string // all of them, members or not
	IsCut    func(from, to string) bool
	IsFrozen func(node string) bool
	IsFull   func(node string) bool
	PreVote  bool
	Rules    int // fault rules made so far: the next one gets the next number

	pending bool // another truncation is in progress
}

// ErrPending is the refusal while the faults of another truncation are in place.
var ErrPending = human.Advise(errors.New("another truncation is in progress"), "Let it finish first")

// ClusterAt returns the cluster as the events show it.
func ClusterAt(v replay.View) ClusterState {
	earlier, _ := new(Tracker).At(v)

	return ClusterState{
		View:     v,
		Nodes:    v.Roster(),
		IsCut:    v.IsCut,
		IsFrozen: func(node string) bool { return v.Node(node).Frozen },
		IsFull:   func(node string) bool { return resolve.Node(v, node).Full },
		PreVote:  !facts.OptionsOf(v).PreVoteDisabled,
		Rules:    len(v.Injected().Rules()),
		pending:  earlier.BlocksAnother(),
	}
}

// hasOwnStore reports whether the cluster's app has its own log store.
func (c ClusterState) hasOwnStore() bool {
	name := facts.OptionsOf(c.View).App
	if name == "" {
		return false
	}

	a, err := app.Lookup(name)
	return err == nil && a.Store != nil // a program without the app runs no plan
}

// heldByUser returns the held operations, without those that only a freeze holds.
func heldByUser(v replay.View) []replay.Held {
	return slices.DeleteFunc(v.Held(), func(h replay.Held) bool { return resolve.FrozenOnly(h.By) })
}
