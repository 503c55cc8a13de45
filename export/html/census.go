package html

import (
	"context"
	"time"

	"raftscope/replay"
	"raftscope/replay/history"
	"raftscope/replay/latency"
	"raftscope/replay/report"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// census sorts the machines of a run that matter. The lists are in order of birth.
type census struct {
	lost, failed, open []*replay.Machine // writes; each is in one list at most
	lostButOK          int               // lost writes whose client was told ok
	failedButApplied   int
	writes             int

	slowest []latency.Write // of those that succeeded
	summary latency.Summary

	history     history.Verdict
	broken      []brokenRule
	crashed     []*replay.Machine // lives of nodes
	truncations []*replay.Machine // that removed something
	leaders     []string          // one for each time that a node became leader

	pick    *replay.Machine // what the reader should look at first; may be nil
	pickWhy string
}

// slowestMax is how many writes count as the slowest.
const slowestMax = 10

func (b *builder) census(ctx context.Context) (*census, error) {
	calls := history.Of(b.v)
	n := &census{broken: b.brokenRules(), history: calls.Check()}
	for _, m := range b.v.ByKind(catalog.Exec) {
		n.addWrite(b.v.Of(m), b.v.Outcome(m))
	}
	for i := range b.notable {
		n.addEvent(b.v.Machine(b.t.Event(i).Machine), b.t.Event(i))
	}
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
	n.pick, n.pickWhy = report.Pick(b.v)
	if findings := b.v.Findings(); len(findings) > 0 {
		n.pick, n.pickWhy = findings[0], "the most important finding"
	}
	return n, ctx.Err()
}

// notable yields the positions of the events that decide how the run continues.
func (b *builder) notable(yield func(int) bool) {
	for i := b.t.NextNotable(-1, 1); i >= 0 && i < b.v.Events() && yield(i); i = b.t.NextNotable(i, 1) {
	}
}

func (n *census) addWrite(m replay.MachineView, o replay.Outcome) {
	if catalog.IsDqliteExec(m.Kind().Model()) && o.Entry == nil && !m.Failed() {
		return // it only read something
	}
	n.writes++
	switch {
	case o.IsGone():
		n.lost = append(n.lost, m.Machine)
		if o.Told == "ok" {
			n.lostButOK++
		}
	case m.Failed():
		n.failed = append(n.failed, m.Machine)
		if o.Fate == replay.FateApplied {
			n.failedButApplied++
		}
	case m.Open() || m.Interrupted():
		n.open = append(n.open, m.Machine)
	}
}

func (n *census) addEvent(m replay.MachineView, e sm.Event) {
	if !m.Known() || !isMove(e) {
		return
	}
	switch kind, state := m.Kind().Model(), m.Kind().StateName(e.State); {
	case kind == catalog.Node && state == catalog.Leader, kind == catalog.LoggedServer && e.State == catalog.ServerLeader:
		n.leaders = append(n.leaders, m.Node())
	case kind == catalog.Node && state == catalog.Crashed:
		n.crashed = append(n.crashed, m.Machine)
	case isTruncation(kind) && !m.Kind().Is(e.State, sm.Failure):
		n.truncations = append(n.truncations, m.Machine)
	}
}

func isMove(e sm.Event) bool { return e.Type == sm.Born || e.Type == sm.Moved || e.Type == sm.Failed }

func isTruncation(k *sm.Kind) bool {
	return k == catalog.Truncate || k == catalog.DqliteTrunc || k == catalog.DqliteFixtureTrunc
}
