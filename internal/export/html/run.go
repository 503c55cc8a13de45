package html

import (
	"context"
	"slices"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/incidents"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/report"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// run has what the packages of internal/explain know about a run.
type run struct {
	incidents.Census // with the incidents of a Tracker
	summary          latency.Summary
	slowest          []latency.Write // of those that succeeded
	history          history.Verdict
	broken           []brokenRule

	pick    *replay.Machine // what the reader should look at first; may be nil
	pickWhy string
}

// slowestMax is how many writes count as the slowest.
const slowestMax = 10

func (b *builder) readRun(ctx context.Context) (*run, error) {
	calls := history.Of(b.v)
	n := &run{broken: b.brokenRules(), history: calls.Check()}
	index := latency.NewIndex(b.t)
	for index.Read(b.v, 50*time.Millisecond) < 100 {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
	}
	n.summary = index.At(b.v)
	for _, w := range index.Slowest(b.v, slowestMax+n.summary.Finished()-n.summary.OK) {
		if w.Answer == latency.OK && len(n.slowest) < slowestMax {
			n.slowest = append(n.slowest, w)
		}
	}
	stale := slices.DeleteFunc(slices.Clone(b.v.ByKind(catalog.Read)), func(m *replay.Machine) bool { return !facts.IsStale(b.v, b.v.Of(m)) })
	n.Census = incidents.TakeCensus(b.v, &n.summary, stale)
	n.List = append(n.List, incidents.Of(b.v)...)
	n.pick, n.pickWhy = report.Pick(b.v)
	return n, ctx.Err()
}
