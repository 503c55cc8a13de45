package html

import (
	"context"
	"math"
	"time"

	"raftscope/internal/explain/history"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/leaders"
	"raftscope/internal/explain/report"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// census sorts the machines of a run that matter. The lists are in order of birth.
type census struct {
	lost, failed, open []*replay.Machine // writes; each is in one list at most
	lostButOK          []*replay.Machine // lost writes whose client was told ok
	failedButApplied   int
	writes             int

	slowest []latency.Write // of those that succeeded
	fastest sm.Time         // how long the fastest of them took
	slow    *slowness       // may be nil
	summary latency.Summary

	staleReads []*replay.Machine // that returned old data

	history     history.Verdict
	broken      []brokenRule
	crashed     []*replay.Machine // lives of nodes
	truncations []*replay.Machine // that removed something
	leaders     []string          // one for each time that a node became leader
	installs    []*replay.Machine // of snapshots, that succeeded
	stuck       []int             // the events at which a replication got stuck

	gap, overlap latency.Span // the longest time between two leaders, and with several

	pick    *replay.Machine // what the reader should look at first; may be nil
	pickWhy string
}

// slowestMax is how many writes count as the slowest.
const slowestMax = 10

func (b *builder) census(ctx context.Context) (*census, error) {
	calls := history.Of(b.v)
	n := &census{broken: b.brokenRules(), history: calls.Check(), fastest: math.MaxInt64}
	n.staleReads, n.installs = b.oldReads(), b.inState(catalog.Install, catalog.Done)
	for _, m := range b.v.ByKind(catalog.Exec) {
		n.addWrite(b.v.Of(m), b.v.Outcome(m))
	}
	var led leaders.History
	for i := range b.notable {
		led.Note(b.t, i)
		n.addEvent(b.v.Machine(b.t.Event(i).Machine), i, b.t.Event(i))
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
	n.addTenures(led.Tenures(b.v))
	n.overlap.From, n.overlap.To = led.Overlap(b.v)
	n.slow = b.slownessOf(n)
	n.pick, n.pickWhy = report.Pick(b.v)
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
		if o.Told == catalog.ToldOK {
			n.lostButOK = append(n.lostButOK, m.Machine)
		}
	case m.Failed():
		n.failed = append(n.failed, m.Machine)
		if o.Fate == replay.FateApplied {
			n.failedButApplied++
		}
	case m.Open() || m.Interrupted():
		n.open = append(n.open, m.Machine)
	default:
		n.fastest = min(n.fastest, m.Since()-m.Born())
	}
}

func (n *census) addEvent(m replay.MachineView, i int, e sm.Event) {
	if !m.Known() || !isMove(e) {
		return
	}
	kind, state := m.Kind().Model(), m.Kind().StateName(e.State)
	switch {
	case kind == catalog.Replication:
		n.stuck = append(n.stuck, i)
	case kind == catalog.Node && state == catalog.Crashed:
		n.crashed = append(n.crashed, m.Machine)
	case isTruncation(kind) && !m.Kind().Is(e.State, sm.Failure):
		n.truncations = append(n.truncations, m.Machine)
	}
}

// addTenures notes the leaders, and the longest gap with a known beginning and end.
func (n *census) addTenures(all []leaders.Tenure) {
	var before leaders.Tenure
	for _, t := range all {
		if before.End != "" && t.Elected && t.From-before.To > n.gap.To-n.gap.From {
			n.gap = latency.Span{From: before.To, To: t.From}
		}
		n.leaders, before = append(n.leaders, t.Node), t
	}
}

func isMove(e sm.Event) bool { return e.Type == sm.Born || e.Type == sm.Moved || e.Type == sm.Failed }

func isTruncation(k *sm.Kind) bool {
	return catalog.Ordinary(k) == catalog.Truncate
}
