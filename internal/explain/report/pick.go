package report

import (
	"context"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// PickedOperation is the operation that a reader should look at first. It is zero if there is none.
type PickedOperation struct {
	Operation cond.Ref
	Why       string // as a noun: "the slowest write"
}

// Pick returns the operation that shows the worst harm of an outcome. Without harm, it returns the newest truncation, a failed
// request of an administrator, or the slowest write. The survey must be complete at the view, and list its slowest write.
// Pick fails like window.VisitMachines.
func Pick(ctx context.Context, end replay.View, run *health.Survey) (PickedOperation, error) {
	items := slices.DeleteFunc(slices.Clone(run.Outcome.Items), func(x outcome.Item) bool { return x.Operation.ID == 0 })
	if i := slices.IndexFunc(items, func(x outcome.Item) bool { return x.Kind.IsHarm() }); i >= 0 {
		return exampleOf(ctx, end, run, items[i])
	}

	removal, err := newestRemoval(ctx, end, run.Outcome.Events)
	switch slowest := run.Writes.WithPending(run.Slowest); {
	case err != nil || removal.ID != 0:
		return PickedOperation{removal, "the newest truncation"}, err
	case len(items) > 0 && items[0].Kind == outcome.Other && items[0].Operation.Kind != catalog.Node.Name():
		return exampleOf(ctx, end, run, items[0])
	case len(slowest) > 0:
		return PickedOperation{cond.Ref{Form: cond.ByID, Kind: catalog.Exec.Name(), ID: uint64(slowest[0].ID)}, "the slowest write"}, nil
	}
	return PickedOperation{}, nil
}

// exampleOf returns the operation of an item, unless another one says more about the same harm.
func exampleOf(ctx context.Context, end replay.View, run *health.Survey, x outcome.Item) (PickedOperation, error) {
	// The page of a write names what blocks it, and also has its time.
	if open := stuck.End(end).Unfinished(catalog.Exec); x.Kind == outcome.Stuck && run.Overdue > 0 && len(open) > 0 {
		return PickedOperation{open[0].Ref(), "the oldest write without a response"}, nil
	}

	choice := PickedOperation{x.Operation, "an example of the " + x.Kind.Topic()}
	if x.Kind == outcome.Stall && x.Operation.Kind == catalog.Election.Name() {
		choice.Why = "the election that ended the time without a leader"
	}
	if x.Operation.Kind != catalog.Exec.Name() {
		return choice, nil
	}
	err := window.VisitMachines(ctx, end, []cond.Ref{x.Operation}, func(v replay.View, write *replay.Machine) {
		call := facts.CallOf(v, write)
		switch {
		case x.Kind == outcome.Slow || x.Kind == outcome.Stall: // the last attempt was quick
			choice.Operation = call.Attempts[0].Ref()
		case x.Kind == outcome.Twice && len(call.Applied) > 0:
			choice.Operation = call.Applied[0].Ref()
		}
	})
	return choice, err
}

// newestRemoval returns the newest truncation of entries with data. Copies of raft.db files can have some that no client of the
// run has written, so the outcome says nothing about them.
func newestRemoval(ctx context.Context, end replay.View, events []periods.Event) (newest cond.Ref, err error) {
	const back = 16
	var all []cond.Ref
	for _, e := range events {
		if e.Kind == periods.Truncation {
			all = append(all, e.Operation)
		}
	}

	err = window.VisitMachines(ctx, end, all[max(0, len(all)-back):], func(v replay.View, m *replay.Machine) {
		for _, entry := range v.RemovedEntries(v.Of(m).Machine) {
			if entry.Number(catalog.AttrBytes) > 0 {
				newest = m.Ref()
				return
			}
		}
	})
	return newest, err
}
