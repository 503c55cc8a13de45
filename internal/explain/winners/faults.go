package winners

import (
	"slices"

	"raftscope/internal/explain/injected"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// votingKinds are the operations that an election needs, as fault rules name them.
var votingKinds = append(grammar.MetaKeys(), catalog.Meta.Name(), grammar.AnyDisk, catalog.VoteRPC.Name(), catalog.PreVoteRPC.Name(), grammar.AnyMessage)

// mayDisturbVotes reports whether a fault rule or a bad disk can hit the next election. These are no hurdles, because
// their effect can depend on chance and timing.
func mayDisturbVotes(v replay.View) bool {
	var positions []int
	for _, event := range v.Commands() {
		switch c := recorded.At(v.Timeline(), int(event)).Done().(type) {
		case grammar.Fault:
			if slices.Contains(votingKinds, c.Ops.Kind) {
				positions = append(positions, int(event))
			}
		case grammar.Disk:
			positions = append(positions, int(event))
		}
	}

	var faults injected.Tracker
	return slices.ContainsFunc(faults.Among(v, positions).Of(injected.Rule, injected.BadDisk), func(f injected.Fault) bool { return f.Lasts() })
}

// mayMisaddress reports whether a candidate can have a wrong address that is no hurdle yet. Only a node that has
// started records the addresses in its configuration.
func mayMisaddress(v replay.View, candidates []Candidate) bool {
	isDown := func(c Candidate) bool { return !v.Node(c.Name).Up }
	movesNode := func(event uint32) bool {
		_, ok := recorded.At(v.Timeline(), int(event)).Done().(grammar.Address)
		return ok
	}
	return slices.ContainsFunc(candidates, isDown) && slices.ContainsFunc(v.Commands(), movesNode)
}
