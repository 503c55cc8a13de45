package html

import (
	"cmp"
	"context"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/periods"
	"raftscope/internal/explain/report"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm"
)

// run has what the packages of internal/explain know about a run.
type run struct {
	health.Survey
	table   periods.Table // with all periods
	history history.Verdict
	broken  []brokenRule

	pick    *replay.Machine // what the reader should look at first; may be nil
	pickWhy string
}

// slowestMax is how many writes count as the slowest.
const slowestMax = 10

// tableLines is how long the table of periods can be, until the reader opens all of it.
const tableLines = 20

func (b *builder) readRun(ctx context.Context, src Source) (*run, error) {
	shown := window.Part{View: b.v, From: b.from, Last: true, Since: src.Since, Cut: src.Cut}
	n := &run{history: history.CheckRun(ctx, b.v)}
	n.Survey = health.Survey{Top: slowestMax, OnlyOK: true, WantsBugs: true}
	if err := n.Add(ctx, shown); err != nil {
		return nil, err
	}

	n.broken = b.brokenRules(n.Violations)
	if b.t.Derived() { // logs have no writes, and their times are times of day
		if found := b.v.Findings(); len(found) > 0 {
			n.pick = found[0]
			n.pickWhy = "the most important finding"
		}
		return n, ctx.Err()
	}

	n.table = n.Table(health.PeriodsMax)
	choice, err := report.Pick(ctx, b.v, &n.Survey)
	n.pick = b.v.Machine(sm.ID(choice.Operation.ID)).Machine
	n.pickWhy = choice.Why
	return n, cmp.Or(err, ctx.Err())
}
