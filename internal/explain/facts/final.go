package facts

import (
	"cmp"
	"context"
	"slices"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// MayUnsettle reports whether something has happened that can change the fate of a settled call: a user has written a node's
// files or restored a backup, a node has lost its cache, or raft has broken a safety rule.
func MayUnsettle(v replay.View) bool {
	if len(v.PowerCuts()) > 0 {
		return true
	}

	edits := func(at uint32) bool { return grammar.ClassOf(v.Timeline().Event(int(at)).Text) == grammar.EditClass }
	isSafety := func(broken rules.Violation) bool { return !rules.IsLiveness(broken.Rule) }
	return v.Newest(catalog.UserRestore, "").Known() || slices.ContainsFunc(v.Commands(), edits) || slices.ContainsFunc(v.BrokenRules(), isSafety)
}

// EachFinal reads a run from a position up to a view, and calls do with the calls that pick returns for each part, in that
// order. Each comes with a view that tells what has become of it in the end. EachFinal fails like window.Scan.
func EachFinal(ctx context.Context, end replay.View, from int, pick func(window.Part) []*replay.Machine, do func(replay.View, *replay.Machine)) error {
	return window.ScanBetween(ctx, end, from, end.Events(), func(p window.Part) error {
		calls := pick(p)
		later, err := decidedLater(ctx, p, end, calls)
		if err != nil {
			return err
		}
		err = window.VisitMachines(ctx, end, later, func(v replay.View, m *replay.Machine) {
			for ; calls[0].ID() != m.ID(); calls = calls[1:] {
				do(p.View, calls[0])
			}
			calls = calls[1:]
			do(v, m)
		})
		if err != nil {
			return err
		}
		for _, m := range calls {
			do(p.View, m)
		}
		return nil
	})
}

// decidedLater returns those of some calls about which a part does not have the last word.
func decidedLater(ctx context.Context, p window.Part, end replay.View, calls []*replay.Machine) (later []cond.Ref, err error) {
	if p.Last {
		return nil, nil
	}
	undone := false
	if MayUnsettle(end) {
		err = window.VisitMachines(ctx, end, appliedEnds(p.View, calls), func(v replay.View, m *replay.Machine) {
			undone = undone || v.Outcome(m).Fate != replay.FateApplied || IsTakenBack(v, v, m)
		})
	}
	for _, m := range calls {
		if undone || !IsSettled(p.View, m) {
			later = append(later, m.Ref())
		}
	}
	return later, err
}

// appliedEnds returns the attempts of some calls with the oldest and the newest applied entry of each term. A log loses its entries
// from the end, so if these two are still applied later, so are those between them. After a recovery, two terms can have logs of their own.
func appliedEnds(v replay.View, calls []*replay.Machine) (ends []cond.Ref) {
	type applied struct{ attempt, entry *replay.Machine }
	byTerm := map[uint64][]applied{}
	for _, call := range calls {
		for m := v.Of(call); m.Known(); m = v.RetryOf(m.Machine) {
			if o := v.Outcome(m.Machine); o.Fate == replay.FateApplied && o.Entry != nil {
				term, _, _ := o.Entry.Position()
				byTerm[term] = append(byTerm[term], applied{m.Machine, o.Entry})
			}
		}
	}

	byAge := func(a, b applied) int { return cmp.Compare(a.entry.ID(), b.entry.ID()) }
	for _, all := range byTerm {
		ends = append(ends, slices.MinFunc(all, byAge).attempt.Ref(), slices.MaxFunc(all, byAge).attempt.Ref())
	}
	return ends
}
