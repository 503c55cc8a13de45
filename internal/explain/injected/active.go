package injected

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
)

// Active returns the faults that last at a moment.
func Active(v replay.View) List { return lasting(v, facts.MatchesOf) }

// ActiveForPlans is Active, but only matches with an event spend a rule. A plan becomes events, so it must be the same in every
// process.
func ActiveForPlans(v replay.View) List {
	return lasting(v, func(v replay.View, f *faultlist.Fault) facts.RuleMatches {
		return facts.RuleMatches{IsSpent: v.Injected().IsSpent(f)}
	})
}

func lasting(v replay.View, matchesOf matchCounter) (active List) {
	for _, listed := range v.Injected().Standing() {
		if f := at(v, listed, matchesOf); f.Lasts() {
			active = append(active, f)
		}
	}

	// A node also goes down by a rule or a panic, and it may never have started.
	for _, node := range v.Roster() {
		if target := (faultlist.Target{Node: node}); !v.Node(node).Up && v.Records().SimulatedNetwork && !active.Covers(faultlist.Down, target) {
			down := faultlist.Origin{Kind: faultlist.Down, Scope: []faultlist.Target{target}, End: grammar.Restart{Node: node}}
			active = append(active, Fault{Origin: down, To: facts.Forever})
		}
	}
	return active
}

// Among returns the faults whose commands are among some positions, which are in order.
func Among(v replay.View, positions []int) (some List) {
	for _, position := range positions {
		if listed := v.Injected().BegunAt(position); listed != nil {
			some = append(some, at(v, listed, facts.MatchesOf))
		}
	}
	return some
}
