package blame

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// A disk that does not sync delays nothing, and fails nothing. It only counts together with a power cut, and only for what that takes.
// For entry 3 of term 2, that is one of these:
//
//   - A copy of the entry. With it, the node would have refused its vote to a candidate that lacks the entry.
//   - Term 2 or a later one, or a vote in them. Then term 2 can have two leaders, or follow term 3, and even synced copies are lost.
//   - Another entry 3, which was already committed.
//
// The last two are mostly harmless, so a violation must name the cut. Otherwise a power cut is only blamed as a crash.

// PowerCutsBehind returns the power cuts that have helped to lose the entry of an attempt, or to break an invariant with it.
func PowerCutsBehind(v replay.View, attempt replay.MachineView) []rules.PowerCut {
	return collectorFor(v, attempt).powerCuts()
}

func (q *causeCollector) powerCuts() (all []rules.PowerCut) {
	cuts := q.v.PowerCuts()
	if len(cuts) == 0 || q.entry == nil {
		return nil
	}

	isLost := q.attempt.Known() && isTakenBack(q.v, q.attempt)
	isHarmed := isLost || !facts.IsCommitted(q.v.Fate(q.entry))
	sealed := q.sealed()

	named := q.namedByViolations()
	for _, cut := range cuts {
		tookCopy := q.accountAt(q.v).On(cut.Node).IsLostIn(cut)
		hasDecided := tookCopy && isHarmed && cut.Event < sealed // a later cut only takes what was doomed
		if hasDecided || named.Has(cut.Command) {
			all = append(all, cut)
		}
	}
	if len(all) > 0 || !isLost || q.v.Outcome(q.attempt.Machine).Told != catalog.ToldOK {
		return all
	}

	// A violation only names one of the writes that are lost together.
	term, _, _ := q.entry.Position()
	named = Outages(q.v, facts.SplittingOutages(q.v))
	return slices.DeleteFunc(slices.Clone(cuts), func(cut rules.PowerCut) bool { return !named.Has(cut.Command) || cut.Had.Term < term })
}

// namedByViolations returns the power cuts behind the newest violations that involve the attempt or its entry.
func (q *causeCollector) namedByViolations() (all Causes) {
	for _, m := range [...]*replay.Machine{q.attempt.Machine, q.entry} {
		if b, ok := q.v.BrokenBy(m); ok {
			all = Join(all, Outages(q.v, b.Reason.Tampering.Outages))
		}
	}
	return all
}

// powerCutsOn returns all that have taken a copy of an entry, or brought one back.
func powerCutsOn(account facts.EntryAccount) (all []rules.PowerCut) {
	for _, c := range account {
		all = slices.Concat(all, c.Revivals)
		for _, lost := range c.Lost {
			all = append(all, lost.Cut)
		}
	}
	return all
}

// withTheirDisks returns the commands of some power cuts, and those that had stopped the syncs.
func withTheirDisks(cuts []rules.PowerCut) (all Causes) {
	for _, cut := range cuts {
		all = append(all, cut.Cache.Command, cut.Command)
	}
	return Join(all)
}
