package health

import (
	"math"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/periods"
	"raftscope/internal/keyframe"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Traffic is the state of a cluster under load. The rates, P50 and P99 are those of the last two seconds.
// Figures never change, so any goroutine can read them.
type Traffic struct {
	View replay.View

	// In a long run, the events of the TrafficSpan may not all be loaded. Then the figures only cover the last Counted of it, and the lists
	// the last Listed.
	Counted, Listed sm.Time

	Writes, Reads int     // per second; they have succeeded
	P50, P99      sm.Time // 0 if no write has
	Usual         sm.Time // the best median within the TrafficSpan
	InFlight      int     // writes
	Failed        int     // writes, within the TrafficSpan

	ByFate  facts.FailedWrites // those of Failed
	Nodes   []NodeTraffic
	Slowest []Write // within the TrafficSpan, the slowest first
	Newest  []Write // the last writes that ended, in order, and then the newest one in flight

	Wrong Findings         // see State.Wrong
	Table periods.Table    // of the last Counted; its last period ends now
	Parts []periods.Period // the same time, in its shortest periods

	series []Series
}

// reading works out Traffic, while it has the window to itself.
type reading struct {
	*Traffic
	window *TrafficWindow
}

// NodeTraffic is how well a node keeps up.
type NodeTraffic struct {
	replay.NodeState
	Stored uint64  // the last of the leader's entries on its disk. Without a leader, the last of its own
	Behind uint64  // the leader's Stored minus its own
	Busy   float64 // the share of the time in which its disk wrote entries
	Batch  float64 // entries per disk write; 0 if there was none
}

// At returns the figures at a moment.
func (w *TrafficWindow) At(v replay.View) *Traffic {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.read(v)
	open, now := v.Unfinished(catalog.Exec), pointOf(w.recent())
	f := &reading{Traffic: &Traffic{View: v, P50: now.P50, P99: now.P99, Usual: now.P50, InFlight: len(open)}, window: w}
	f.Counted, f.Listed = w.covered(v.Now())
	f.Writes = f.perSecond(now.OK, v.ByKind(catalog.Exec))
	reads := 0
	for _, m := range v.Finished(catalog.Read, w.t.AtTime(w.recent()[0].start-1).Events()) {
		if !v.Of(m).Failed() {
			reads++
		}
	}
	f.Reads = f.perSecond(reads, v.ByKind(catalog.Read))

	const usualMin = 5 // writes; the median of fewer is chance
	slowest := make(ranking, 0, SlowestMax)
	for _, s := range w.slots {
		f.Failed += s.failed
		if n := len(s.took); n >= usualMin && (f.Usual == 0 || s.took[n/2] < f.Usual) {
			f.Usual = s.took[n/2]
		}
		for i := 0; i < len(s.slowest) && slowest.add(s.slowest[i]); i++ {
		}
	}
	for i := 0; i < len(open) && slowest.add(finish{open[i].Machine, v.Now() - open[i].Born()}); i++ {
	}
	f.Slowest = make([]Write, len(slowest))
	for i, x := range slowest {
		f.Slowest[i] = w.explain(v, x.exec)
	}
	f.Newest = w.newest(v, open)
	if f.Failed > 0 {
		f.ByFate = w.failures.Since(v, min(max(keyframe.First(w.t), w.t.AtTime(w.slots[0].start-1).Events()), v.Events()))
	}
	f.Wrong = StateAt(v).Wrong(v)
	f.Table, f.Parts = w.periods(v)
	leader := v.NewestLeader()
	f.Nodes = make([]NodeTraffic, len(v.Roster()))
	for i, name := range v.Roster() {
		n := &f.Nodes[i]
		if n.NodeState = v.Node(name); !n.Unseen {
			n.Stored = facts.Stored(v, name)
			if leader != "" {
				lag := facts.LagOf(v, leader, name)
				n.Stored, n.Behind = lag.Has, lag.Entries()
			}
			n.Busy, n.Batch = w.diskOf(v, name)
		}
	}
	for _, n := range [...]int{TrafficSlots, TrafficSlots / 2, TrafficSlots / 4} {
		f.series = append(f.series, w.series(n))
	}
	return f.Traffic
}

// covered returns Traffic.Counted and Listed, in whole seconds.
func (w *TrafficWindow) covered(now sm.Time) (counted, listed sm.Time) {
	since := func(at sm.Time) sm.Time { return min(TrafficSpan, max(1, (now-at)/1e9)*1e9) }
	counted, listed = TrafficSpan, TrafficSpan
	for _, s := range w.slots {
		if s.unknown {
			counted = since(s.start + slotTime)
		}
	}
	if at := unloaded(w.t); at >= 0 {
		listed = since(at)
	}
	return counted, listed
}

// newest has only one open write. Under load, the newest ones have all just begun, and would show nothing.
func (w *TrafficWindow) newest(v replay.View, open []replay.MachineView) []Write {
	all := make([]Write, 0, NewestMax)
	if len(open) > 0 {
		all = append(all, ExplainWrite(v, open[len(open)-1].Machine))
	}
	for _, s := range slices.Backward(w.slots) {
		for i := len(s.newest) - 1; i >= 0 && len(all) < NewestMax; i-- {
			all = append(all, w.explain(v, s.newest[i]))
		}
	}
	slices.Reverse(all)
	return all
}

// perSecond returns the rate of n recent requests. The time before the first of all requests does not count, but a second is the least.
func (f *reading) perSecond(n int, all []*replay.Machine) int {
	if n == 0 || len(all) == 0 {
		return 0
	}
	d := f.View.Now() - max(f.window.recent()[0].start, all[0].Born())
	return int(math.Round(float64(n) * 1e9 / float64(max(d, 1e9))))
}

func (w *TrafficWindow) diskOf(v replay.View, node string) (busy, batch float64) {
	start := w.recent()[0].start
	var took sm.Time
	var writes, entries uint64
	counted := start
	for _, s := range w.recent() {
		if d := s.disk(node); d != nil {
			took += max(0, d.to-max(d.from, counted)-d.idle)
			counted, writes, entries = d.to, writes+d.writes, entries+d.entries
		}
	}
	if op := v.Newest(catalog.Append, node); facts.IsOpen(op) {
		took += max(0, v.Now()-max(op.Born(), counted))
	}
	return min(1, float64(took)/float64(max(1, v.Now()-start))), float64(entries) / float64(max(1, writes))
}

// Node returns the figures of a node, or the zero value.
func (f *Traffic) Node(name string) NodeTraffic {
	if i := slices.IndexFunc(f.Nodes, func(n NodeTraffic) bool { return n.Name == name }); i >= 0 {
		return f.Nodes[i]
	}
	return NodeTraffic{}
}

// Series divides the TrafficSpan into points, the oldest first. Their limits are fixed times, so a point never changes.
type Series struct {
	Points []Point
	End    sm.Time // of the last one, shortly before now
}

// Series returns the longest series with up to n points, or else the shortest. They have TrafficSlots, or a half or a quarter of it.
func (f *Traffic) Series(n int) (s Series) {
	for _, s = range f.series {
		if len(s.Points) <= n {
			break
		}
	}
	return s
}

func (w *TrafficWindow) series(n int) Series {
	each, to := TrafficSlots/n, len(w.all)-1
	to -= int(w.all[to].start/slotTime) % each
	s := Series{Points: make([]Point, n), End: w.all[0].start + sm.Time(to)*slotTime}
	for i := range s.Points {
		if from := to - (n-i)*each; from >= 0 {
			s.Points[i] = pointOf(w.all[from : from+each])
		}
	}
	return s
}

// slowAt is how many times as long as usual a slow write takes.
const slowAt = 3

// Slow returns the duration from which a write counts as slow, or 0 if none has succeeded.
func (f *Traffic) Slow() sm.Time { return slowAt * f.Usual }

// IsSlow reports whether a duration is much longer than writes usually take.
func (f *Traffic) IsSlow(took sm.Time) bool { return f.Usual > 0 && took >= f.Slow() }
