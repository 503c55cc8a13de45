package health

import (
	"cmp"
	"context"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/outcome"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// lostWrites has the last result of outcome.CountLost. That reads the whole run, so it is only repeated if the count can have changed.
// The zero value is ready.
type lostWrites struct {
	count   int
	basis   lossBasis
	isKnown bool
}

// lossBasis has what changes when an acknowledged write is lost.
type lossBasis struct {
	leader       string
	term         uint64
	restore      sm.ID
	restoreState sm.State

	violations, faults, truncations, installs int

	unsettledAt int // the number of events, while two nodes lead
}

func lossBasisOf(v replay.View) lossBasis {
	b := lossBasis{leader: v.NewestLeader(), violations: len(v.BrokenRules()), faults: len(v.Faults())}
	b.term = v.Node(b.leader).Term
	b.truncations = v.Count(catalog.Truncate, catalog.Done)
	b.installs = v.Count(catalog.Install, catalog.Done)
	if restore := v.Newest(catalog.UserRestore, ""); restore.Known() {
		b.restore = restore.ID()
		b.restoreState = restore.State()
	}

	isRival := func(node string) bool { return node != b.leader && v.Node(node).Role == catalog.Leader }
	if slices.ContainsFunc(v.Nodes(), isRival) {
		b.unsettledAt = v.Events()
	}
	return b
}

// isStale reports whether at must read the run.
func (l *lostWrites) isStale(v replay.View) bool {
	return facts.MayUnsettle(v) && (!l.isKnown || l.basis != lossBasisOf(v))
}

// at returns the count at a moment. If the run cannot be read, it returns 0, and the violation stays in the headline.
func (l *lostWrites) at(v replay.View) int {
	if !facts.MayUnsettle(v) {
		return 0
	}

	if l.isStale(v) {
		count, err := outcome.CountLost(context.Background(), v)
		if err != nil {
			return 0
		}
		*l = lostWrites{count: count, basis: lossBasisOf(v), isKnown: true}
	}
	return l.count
}

// addWrong sets Traffic.Lost, LostAfter and Wrong. The count of lost writes says more than the violation that announces them.
func (w *TrafficWindow) addWrong(f *Traffic) {
	state := StateAt(f.View)
	f.Lost = w.lost.at(f.View)
	if f.Lost > 0 && len(state.Violations) > 0 && firstOf(state.Violations).Rule == rules.AcknowledgedWrite {
		f.LostAfter = blameForLoss(f.View)
		state.Violations = nil
	}
	f.Wrong = state.wrong(f.View, narrate.SpelledOut)
}

// blameForLoss returns what the user has done before the first loss, with the power cuts of all losses. The count covers all of them, so
// it has no power cuts unless they explain each one.
func blameForLoss(v replay.View) (blamed rules.Tampering) {
	isOther := func(b rules.Violation) bool { return b.Rule != rules.AcknowledgedWrite }
	losses := slices.DeleteFunc(v.BrokenRules(), isOther)
	if len(losses) == 0 {
		return blamed
	}
	blamed = losses[0].Reason.Tampering
	blamed.Outages = nil

	hasOtherCause := func(b rules.Violation) bool { return len(b.Reason.Tampering.Outages) == 0 }
	isRestored := v.Newest(catalog.UserRestore, "").Known() // that loses writes without a violation
	if isRestored || slices.ContainsFunc(losses, hasOtherCause) {
		return blamed
	}

	for _, b := range losses {
		blamed.Outages = append(blamed.Outages, b.Reason.Tampering.Outages...)
	}
	blamed.Outages = withSimultaneous(v, blamed.Outages)
	return blamed
}

// withSimultaneous returns some power cuts in order, with those of the same instants that have also taken entries. An invariant
// breaks at the cut that takes the majority, so it does not know the rest of "crash all power".
func withSimultaneous(v replay.View, blamed rules.Outages) rules.Outages {
	all := slices.Clone(blamed)
	for _, cut := range v.PowerCuts() {
		o := facts.OutageOf(v, cut)
		if o.Entries.Last > 0 && slices.ContainsFunc(blamed, func(b rules.Outage) bool { return b.At == o.At }) {
			all = append(all, o)
		}
	}

	slices.SortStableFunc(all, func(a, b rules.Outage) int { return cmp.Compare(a.Seq, b.Seq) })
	return slices.CompactFunc(all, func(a, b rules.Outage) bool { return a.Seq == b.Seq })
}

// LossWords returns the outcome's sentence for the Lost writes and then their cause, or "".
func (f *Traffic) LossWords() string {
	if f.Lost == 0 {
		return ""
	}
	return human.Clean(outcome.LostClause(f.Lost)+f.LostAfter.Postscript()) + "."
}
