package outcome

import (
	"context"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/rules"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// CountLost returns how many acknowledged writes are lost at a moment. It may read the whole run, and fails like window.Scan.
func CountLost(ctx context.Context, end replay.View) (count int, err error) {
	err = eachLost(ctx, end, 0, func(replay.View, replay.MachineView) { count++ })
	return count, err
}

// LostClause words a result of CountLost.
func LostClause(count int) string {
	return human.Count(count, "acknowledged write") + was(count) + " lost"
}

// eachLost calls do with the lost writes that were told ok from a position on, in that order.
func eachLost(ctx context.Context, end replay.View, from int, do func(replay.View, replay.MachineView)) error {
	if !mayHaveLost(end) {
		return nil
	}

	return facts.EachFinal(ctx, end, from, acknowledged, func(v replay.View, write *replay.Machine) {
		final := end
		if v.Events() == end.Events() { // in a long run, only this one has the rivals of the write
			final = v
		}
		if facts.IsTakenBack(v, final, write) {
			do(v, v.Of(write))
		}
	})
}

// mayHaveLost reports whether it is worth reading a run again. Most edits of a node's files lose nothing. One that does breaks
// an invariant as soon as there is a leader, and until then the lost writes are the newest.
func mayHaveLost(end replay.View) bool {
	if !facts.MayUnsettle(end) {
		return false
	}

	isSafety := func(broken rules.Violation) bool { return !rules.IsLiveness(broken.Rule) }
	isGone := func(write *replay.Machine) bool { return end.Outcome(write).IsGone() }
	return end.Newest(catalog.UserRestore, "").Known() || end.NewestLeader() == "" ||
		slices.ContainsFunc(end.BrokenRules(), isSafety) || slices.ContainsFunc(acknowledged(window.OnlyPart(end)), isGone)
}

// acknowledged returns the writes that were told ok in a part, in that order.
func acknowledged(p window.Part) (all []*replay.Machine) {
	for _, exec := range facts.FinishedWrites(p.View, p.From) {
		if p.View.Status(exec) == replay.CallOK {
			all = append(all, exec)
		}
	}
	return all
}

// lost returns the item for the acknowledged writes that were lost.
func (r *RunInput) lost() []Item {
	lost := r.Calls.lost
	if lost.count == 0 {
		return nil
	}

	at := r.timeOfLoss()
	x := Item{Kind: Lost, From: at, To: at, Count: lost.count, Causes: r.Calls.lostBy}
	x.ViewTarget = ViewTarget{r.Calls.events, r.placeOf(catalog.Exec, lost.slowest).Operation}
	x.Period.TimeSpan = latency.TimeSpan{From: lost.first.At, To: lost.last.At}
	x.Writes = where(r.Calls.few, func(w NamedWrite) bool { return w.IsLost })
	return []Item{x}
}

// timeOfLoss returns the time of the restore that has undone the writes, of the first event that shows the loss, or else the end. A
// write that has only lost its majority can survive, so the faults that follow may still decide its fate.
func (r *RunInput) timeOfLoss() sm.Time {
	later := where(r.Table.Events, func(e periods.Event) bool { return e.At >= r.Calls.lost.last.At })
	undoesWrites := func(e periods.Event) bool { return e.Kind == periods.Restore && e.Writes > 0 }
	showsLoss := func(e periods.Event) bool {
		return e.Kind == periods.Restore || e.Kind == periods.Violation && !e.IsRepairable
	}

	if proofs := slices.Concat(where(later, undoesWrites), where(later, showsLoss)); len(proofs) > 0 {
		return proofs[0].At
	}
	return r.Calls.end
}

// unseenWrites counts the lost writes among those whose response is not recorded. The zero value is ready.
type unseenWrites struct {
	undecided []cond.Ref // at the end of their part
	lost      int        // complete after finish
}

func (u *unseenWrites) read(p window.Part) {
	if !p.Records().Gaps {
		return
	}

	u.undecided = slices.Clip(u.undecided) // a copy continues on its own
	for e := range latency.FinishedAttempts(p.View, p.From) {
		if e.Status != replay.CallUnseen {
			continue
		}
		switch o := p.Outcome(e.First); {
		case o.IsGone():
			u.lost++
		case o.Entry != nil && !facts.IsCommitted(o.Fate) && !p.Last:
			u.undecided = append(u.undecided, e.First.Ref())
		}
	}
}

// finish looks up what has become of the undecided writes. It fails like window.Scan.
func (u *unseenWrites) finish(ctx context.Context, end replay.View) error {
	undecided := u.undecided
	u.undecided = nil
	return window.VisitMachines(ctx, end, undecided, func(v replay.View, write *replay.Machine) {
		if v.Outcome(write).IsGone() {
			u.lost++
		}
	})
}
