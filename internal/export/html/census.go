package html

import (
	"context"
	"math"
	"time"

	"raftscope/internal/explain/history"
	"raftscope/internal/explain/latency"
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

	leading      map[string]bool // who acts as leader
	since        sm.Time         // when that last changed
	gap, overlap latency.Span    // the longest time between two leaders, and with several

	pick    *replay.Machine // what the reader should look at first; may be nil
	pickWhy string
}

// slowestMax is how many writes count as the slowest.
const slowestMax = 10

func (b *builder) census(ctx context.Context) (*census, error) {
	calls := history.Of(b.v)
	n := &census{broken: b.brokenRules(), history: calls.Check(), leading: make(map[string]bool), fastest: math.MaxInt64}
	n.staleReads, n.installs = b.oldReads(), b.inState(catalog.Install, catalog.Done)
	for _, m := range b.v.ByKind(catalog.Exec) {
		n.addWrite(b.v.Of(m), b.v.Outcome(m))
	}
	for i := range b.notable {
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
	if len(n.leading) > 1 {
		n.overlap = longer(n.overlap, latency.Span{From: n.since, To: b.v.Now()})
	}
	if b.t.Joined() {
		n.addLeaderChanges()
	}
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
	if kind == catalog.Node {
		n.addRole(m.Node(), state == catalog.Leader, e.At)
	}
	switch {
	case kind == catalog.Replication:
		n.stuck = append(n.stuck, i)
	case kind == catalog.Node && state == catalog.Leader, kind == catalog.LoggedServer && e.State == catalog.ServerLeader:
		n.leaders = append(n.leaders, m.Node())
	case kind == catalog.Node && state == catalog.Crashed:
		n.crashed = append(n.crashed, m.Machine)
	case isTruncation(kind) && !m.Kind().Is(e.State, sm.Failure):
		n.truncations = append(n.truncations, m.Machine)
	}
}

// addRole notes whether a node acts as leader from now on.
func (n *census) addRole(node string, leads bool, at sm.Time) {
	if n.leading[node] == leads {
		return
	}
	switch ended := (latency.Span{From: n.since, To: at}); {
	case len(n.leading) == 0 && len(n.leaders) > 0:
		n.gap = longer(n.gap, ended)
	case len(n.leading) > 1:
		n.overlap = longer(n.overlap, ended)
	}
	if n.leading[node], n.since = true, at; !leads {
		delete(n.leading, node)
	}
}

// addLeaderChanges takes the leaders of real servers from the summary, which also knows those that are not recorded.
func (n *census) addLeaderChanges() {
	changes := n.summary.LeaderChanges
	if n.gap = (latency.Span{}); len(changes) > 0 {
		n.leaders = []string{changes[0].Old}
	}
	for _, c := range changes {
		if c.New != "" {
			n.leaders = append(n.leaders, c.New)
		}
		if c.Ending != "" && c.Elected {
			n.gap = longer(n.gap, latency.Span{From: c.From, To: c.To})
		}
	}
}

func longer(x, y latency.Span) latency.Span {
	if y.To-y.From > x.To-x.From {
		return y
	}
	return x
}

func isMove(e sm.Event) bool { return e.Type == sm.Born || e.Type == sm.Moved || e.Type == sm.Failed }

func isTruncation(k *sm.Kind) bool {
	return k == catalog.Truncate || k == catalog.DqliteTrunc || k == catalog.DqliteFixtureTrunc
}
