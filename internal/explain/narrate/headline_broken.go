package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// violationSeenFrom words a violation at its moment or a later one. A stall can end, and the sentence of its
// violation is then no longer true.
func violationSeenFrom(v replay.View, b rules.Violation) (text, more string) {
	if b.Rule != rules.WriteCommits && b.Rule != rules.FollowerCatchesUp {
		return Violation(b), ""
	}

	then := v.Timeline().AtSeq(b.Seq)
	past := "An invariant was broken at " + human.Roughly(b.At) + ": "
	for _, id := range b.Machines {
		op := then.Machine(id)
		if !op.Known() || !facts.IsDisk(op) || !op.IsHeld() {
			continue
		}

		disk := op.Node() + "'s disk"
		if by := facts.FaultOn(op).By; by.Cause == catalog.HoldByRule {
			disk += " (" + by.String() + ")"
		}
		if v.Of(op.Machine).IsHeld() {
			return Violation(b), "You are holding " + disk + "."
		}
		return past + "no write was committed while you held " + disk + ".", ""
	}

	if len(b.Nodes) == 0 {
		return Violation(b), ""
	}
	node := b.Nodes[0]
	switch isOver := !v.Node(node).Up || v.Node(node).Commit != then.Node(node).Commit; {
	case b.Rule == rules.WriteCommits && (isOver || v.NewestLeader() != node):
		return past + node + " led, but committed no write.", ""
	case isOver:
		return past + node + " did not catch up with its leader.", ""
	}
	return Violation(b), ""
}
