package facts

import (
	"cmp"
	"slices"

	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The invariants know which power cuts have broken them. This file carries that over to the harm that no invariant sees.

// OutageOf sums up one of the PowerCuts.
func OutageOf(v replay.View, cut rules.PowerCut) rules.Outage {
	note := v.Timeline().Event(cut.Event)
	return cut.Outage(&note)
}

// SplittingOutages returns the power cuts and wipes that have left the nodes with different histories. Anything can follow from that.
func SplittingOutages(v replay.View) rules.Outages {
	return blamedOutages(v, func(r *rules.Reason) bool { return r.SplitsHistory })
}

// OutagesBehindAnswer returns the power cuts and wipes that explain why a node's answer ignores a call. The view ends with the answer,
// and that call began at since.
func OutagesBehindAnswer(v replay.View, node string, since sm.Time) rules.Outages {
	split := SplittingOutages(v)
	isEarlier := func(o rules.Outage) bool { return o.At < since }
	losses := blamedOutages(v, func(r *rules.Reason) bool {
		return r.SplitsHistory || LacksMajority(r) && lacks(v, node, r)
	})
	losses = slices.DeleteFunc(losses, isEarlier)
	switch {
	case len(losses) > 0:
		return losses
	case len(split) > 0:
		return split
	}

	// A node that has forgotten a term confirms the leader of an older one, or lets it lead the same term afresh.
	var all rules.Outages
	term := v.Node(node).Term
	for _, cut := range v.PowerCuts() {
		if o := OutageOf(v, cut); !isEarlier(o) && (o.Term > term || o.Term == term && o.Node == node) {
			all = append(all, o)
		}
	}
	return all
}

// LacksMajority reports whether a violation is that a power cut has left an acknowledged write without its majority.
// The write is not lost yet.
func LacksMajority(r *rules.Reason) bool {
	return r.Cause == catalog.LostMajority || r.Cause == catalog.CountedLostCopy
}

// lacks reports whether a node is known to lack the entry of a violation.
func lacks(v replay.View, node string, r *rules.Reason) bool {
	term, isInLog := TermAt(v, node, r.Entry.Index)
	n := v.Node(node)
	return isInLog && term != r.Entry.Term || r.Entry.Index > max(n.Last, n.Snapshot)
}

// blamedOutages returns the power cuts and wipes that some violations name.
func blamedOutages(v replay.View, counts func(*rules.Reason) bool) (all rules.Outages) {
	if !v.HasLostStorage() {
		return nil
	}

	for _, broken := range v.BrokenRules() {
		if r := &broken.Reason; counts(r) {
			all = append(all, r.Tampering.Outages...)
		}
	}
	slices.SortFunc(all, func(a, b rules.Outage) int { return cmp.Compare(a.Seq, b.Seq) })
	return slices.Compact(all)
}

// hasForgottenTerms reports whether a power cut has taken a term or a vote. Then a later leader need not have a later term.
func hasForgottenTerms(v replay.View) bool {
	return slices.ContainsFunc(v.PowerCuts(), func(cut rules.PowerCut) bool { return cut.ForgetsTerm() || cut.ForgetsVote() })
}
