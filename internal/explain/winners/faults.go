package winners

import (
	"slices"

	"raftscope/internal/explain/injected"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// votingKinds are the operations that an election needs, as fault rules name them.
var votingKinds = append(grammar.MetaKeys(), catalog.Meta.Name(), grammar.AnyDisk, catalog.VoteRPC.Name(), catalog.PreVoteRPC.Name(), grammar.AnyMessage)

// mayDisturbVotes reports whether a fault rule or a bad disk can hit the next election. These are no hurdles, because
// their effect can depend on chance and timing.
func mayDisturbVotes(v replay.View) bool {
	return slices.ContainsFunc(injected.Active(v), func(f injected.Fault) bool {
		return f.Kind == faultlist.BadDisk || f.Kind == faultlist.Rule && slices.Contains(votingKinds, f.Ops.Kind)
	})
}

// mayMisaddress reports whether a candidate can have a wrong address that is no hurdle yet. Only a node that has
// started records the addresses in its configuration.
func mayMisaddress(v replay.View, candidates []Candidate) bool {
	isDown := func(c Candidate) bool { return !v.Node(c.Name).Up }
	move, _ := faultlist.Newest[grammar.Address](v.Injected().All(), nil)
	return move != nil && slices.ContainsFunc(candidates, isDown)
}
