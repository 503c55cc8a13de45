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
	if stall, ok := facts.HeldStallOf(b); ok {
		return heldStallSeenFrom(v, stall)
	}
	if b.Rule != rules.WriteCommits && b.Rule != rules.FollowerCatchesUp {
		return Violation(b), ""
	}

	then := v.Timeline().AtSeq(b.Seq)
	past := "An invariant was broken at " + human.Roughly(b.At) + ": "
	if len(b.Nodes) == 0 {
		return Violation(b), ""
	}
	node := b.Nodes[0]
	end := b.Reason.Tampering.Postscript() + "."
	switch isOver := !v.Node(node).Up || v.Node(node).Commit != then.Node(node).Commit; {
	case b.Rule == rules.WriteCommits && (isOver || v.NewestLeader() != node):
		return past + node + " led, but committed no write" + end, ""
	case isOver:
		return past + node + " did not catch up with its leader" + end, ""
	}
	return Violation(b), ""
}

// hasOutlivedStall reports whether a violation is a stall that is over, and a request has not succeeded since. What keeps it from
// that matters more.
func hasOutlivedStall(v replay.View, m replay.MachineView, b rules.Violation) bool {
	stall, ok := facts.HeldStallOf(b)
	if !ok || !catalog.IsUserRequest(m.Kind().Model()) {
		return false
	}

	op := v.Machine(stall.Disk)
	return op.Known() && !op.IsHeld() && m.Text(catalog.AttrTold) != catalog.ToldOK
}

// HeldStall returns a clause that is true however the stall has continued. So it has no duration.
func HeldStall(s facts.HeldStall) string {
	return human.Clean(s.Leader) + " stalled while its disk was held, and no other node took over"
}

// heldStallSeenFrom measures a stall by the held operation, so that it agrees with that operation's row.
func heldStallSeenFrom(v replay.View, s facts.HeldStall) (text, more string) {
	op := v.Machine(s.Disk)
	if !op.Known() {
		return HeldStall(s) + ".", ""
	}

	disk := "disk"
	if by := facts.FaultOn(v.Timeline().AtSeq(s.Seq).Of(op.Machine)).By; facts.CitesRule(facts.CitableCause(v, by)) {
		disk += " (" + by.String() + ")"
	}
	if !op.IsHeld() {
		return s.Leader + " stalled at " + human.Roughly(op.Born()) + ": no write was committed while you held " + s.Leader + "'s " + disk + ".", ""
	}

	if v.NewestLeader() == s.Leader {
		more = "No other node takes over while its heartbeats arrive."
	}
	return s.Leader + " has been stalled for " + human.Roughly(v.Now()-op.Born()) + ", because you hold its " + disk + ".", more
}
