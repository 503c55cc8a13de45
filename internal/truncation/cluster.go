package truncation

import (
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/base/errtext"
	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/resolve"
	"raftscope/replay"
)

// Cluster is the state of a cluster for which a plan is made.
type Cluster struct {
	View     replay.View
	Nodes    []string // all of them, members or not
	IsCut    func(from, to string) bool
	IsFrozen func(node string) bool
	IsFull   func(node string) bool
	InTheWay error // see Interference
	PreVote  bool
	Rules    int // fault rules made so far: the next one gets the next number

	OnlyReadLogs bool // the view's timeline hides a node's log until that has started

	pending bool // another truncation is in progress
}

var errPending = errtext.Advise(errors.New("another truncation is in progress"), "Let it finish first")

// ClusterAt returns the cluster as the events show it, with its fault rules at that moment.
func ClusterAt(v replay.View, rules []grammar.RuleState) Cluster {
	held := ""
	if all := heldByUser(v); len(all) > 0 {
		held = all[0].Machine.Name()
	}
	earlier, _ := new(Tracker).At(v)

	return Cluster{
		View:     v,
		Nodes:    v.Roster(),
		IsCut:    v.IsCut,
		IsFrozen: func(node string) bool { return v.Node(node).Frozen },
		IsFull:   func(node string) bool { return resolve.Node(v, node).Full },
		InTheWay: Interference(held, rules),
		PreVote:  !facts.OptionsOf(v).PreVoteDisabled,
		Rules:    len(facts.Injected(v).Rules()),
		pending:  earlier.BlocksAnother(),
	}
}

// heldByUser returns the held operations, without those that only a freeze holds.
func heldByUser(v replay.View) []replay.Held {
	return slices.DeleteFunc(v.Held(), func(h replay.Held) bool { return resolve.FrozenOnly(h.By) })
}

// Interference names a fault that would spoil any plan, or returns nil. held is the name of a held operation, or empty.
func Interference(held string, rules []grammar.RuleState) error {
	if held != "" {
		return errtext.Advise(fmt.Errorf("%s is held", held), "Release it first")
	}

	stopping := []grammar.FaultVerb{grammar.Hold, grammar.Drop, grammar.Fail, grammar.CrashAt}
	for _, r := range rules {
		rule, _ := grammar.Recorded(r.Text).(grammar.Fault)
		if !r.Spent && !r.Cleared && slices.Contains(stopping, rule.Verb) {
			return errtext.Advise(fmt.Errorf("rule %d (%s) is in the way", r.N, r.Text), "Clear it first")
		}
	}
	return nil
}
