package health

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Traffic is the state of a cluster under load. Figures never change, so any goroutine can read them.
type Traffic struct {
	View   replay.View
	Unread bool // it only has the View, and stands in until At has the figures

	// In a long run, the events of the TrafficSpan may not all be loaded. Then the figures only cover the last Counted of it, and the lists
	// the last Listed.
	Counted, Listed sm.Time

	Usual  sm.Time // the best median within the TrafficSpan
	Failed int     // writes, within the TrafficSpan
	Never  int     // the same for those that are never answered

	ByFate  facts.FailedWrites                // those of Failed and Never
	Reasons [len(facts.FailedWrites{})]string // the main clause of the reason of the newest write of each fate; empty if it has none
	Nodes   []NodeTraffic
	Slowest []ExplainedWrite // within the TrafficSpan, the slowest first
	Newest  []ExplainedWrite // the last writes that ended, in order, and then the newest one in flight

	Lost      int             // acknowledged writes, in the whole run
	LostAfter rules.Tampering // what the invariants blame for that; zero if they blame nothing, or if Wrong says it
	Wrong     Findings        // see MomentState.Wrong. A violation is spelled out for the screen
	Shipments []string        // see narrate.Shipments

	Table    periods.Table     // of at most the last Counted; its last period ends now
	Present  periods.Period    // that period. While it is very young, it includes the one before
	Sentence string            // restates it
	Rated    periods.Period    // the time and the counts for the figures next to the charts; never shorter than a column
	Parts    []periods.Period  // the time of the table, in its shortest periods
	MainWait periods.WaitShare // of the whole table; zero if nothing stands out
	Outage   *OngoingStall     // nil unless there is one now

	stalls []periods.Period
	series []TrafficSeries
}

// NodeTraffic is how well a node keeps up. Busy and Batch are those of the last two seconds.
type NodeTraffic struct {
	replay.NodeState
	Stored uint64  // the last entry on its disk, even if the leader has another one there
	Behind uint64  // how many of the leader's entries it lacks
	Busy   float64 // the share of the time in which its disk wrote entries
	Batch  float64 // entries per disk write; 0 if there was none
}

// At returns the figures at a moment.
func (w *TrafficWindow) At(v replay.View) *Traffic {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.read(v)
	w.known, w.stale = w.stale, w.known
	clear(w.known)

	table, parts, open := w.periods(v)
	f := &Traffic{View: v, Table: table, Parts: parts, Usual: pointOf(w.recent()).P50}
	f.Counted, f.Listed = w.covered(v.Now())

	const usualMin = 5 // writes; the median of fewer is chance
	slowest := make(slowestWrites, 0, SlowestMax)
	for _, s := range w.slots {
		f.Failed += s.total.Failed
		f.Never += s.total.Never
		if median := s.total.Median(); s.total.OK >= usualMin && (f.Usual == 0 || median < f.Usual) {
			f.Usual = median
		}
		for i := 0; i < len(s.slowest) && slowest.add(s.slowest[i]); i++ {
		}
	}
	for _, first := range open {
		slowest.add(finishedWrite{first, v.Now() - first.Born()})
	}
	f.Slowest = make([]ExplainedWrite, len(slowest))
	for i, x := range slowest {
		f.Slowest[i] = w.explain(v, x.exec)
	}
	f.Newest = w.newest(v, open)
	if f.Failed+f.Never > 0 {
		f.ByFate = w.failures.Since(v, min(max(w.t.FirstEvent(), w.t.AtTime(w.slots[0].start-1).Events()), v.Events()))
		w.addReasons(f)
	}
	w.addWrong(f)
	f.Shipments = narrate.Shipments(v, "")
	f.Present = presentOf(&f.Table)
	f.Sentence = f.sentence()
	f.MainWait = mainWaitOf(&f.Table)
	f.stalls = periods.StallsOf(parts, &w.log, openSince(open))
	f.Outage = f.outage()
	f.Rated = w.rated(f)
	leader := v.NewestLeader()
	f.Nodes = make([]NodeTraffic, len(v.Roster()))
	for i, name := range v.Roster() {
		n := &f.Nodes[i]
		if n.NodeState = v.Node(name); !n.Unseen {
			n.Stored = facts.LastStored(v, name)
			if leader != "" {
				n.Behind = facts.LagOf(v, leader, name).Entries()
			}
			n.Busy, n.Batch = w.diskOf(v, name)
		}
	}
	for _, n := range [...]int{TrafficSlots, TrafficSlots / 2, TrafficSlots / 4} {
		f.series = append(f.series, w.series(f, n))
	}
	return f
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
func (w *TrafficWindow) newest(v replay.View, open []*replay.Machine) []ExplainedWrite {
	all := make([]ExplainedWrite, 0, NewestMax)
	if len(open) > 0 {
		youngest := slices.MaxFunc(open, func(a, b *replay.Machine) int { return a.BornEvent() - b.BornEvent() })
		all = append(all, ExplainWrite(v, youngest))
	}
	for _, s := range slices.Backward(w.slots) {
		for i := len(s.newest) - 1; i >= 0 && len(all) < NewestMax; i-- {
			all = append(all, w.explain(v, s.newest[i]))
		}
	}
	slices.Reverse(all)
	return all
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

// TrafficSeries divides the TrafficSpan into points, the oldest first. Their limits are fixed times, so a point never changes.
type TrafficSeries struct {
	Points []TrafficPoint
	End    sm.Time     // of the last one, shortly before now
	Stacks []WaitStack // one for each point, and one more from the End until now

	Rest    TrafficPoint // from the End until now
	Outages []bool       // one for each of the Stacks
}

// At returns the point that belongs to one of the Stacks.
func (s *TrafficSeries) At(i int) TrafficPoint {
	if i == len(s.Points) {
		return s.Rest
	}
	return s.Points[i]
}

// DropOlderHalf shortens the series to half the TrafficSpan.
func (s *TrafficSeries) DropOlderHalf() {
	older := len(s.Points) / 2
	s.Points = s.Points[older:]
	s.Stacks = s.Stacks[older:]
	s.Outages = s.Outages[older:]
}

// Series returns the longest series with up to n points, or else the shortest. They have TrafficSlots, or a half or a quarter of it.
func (f *Traffic) Series(n int) (s TrafficSeries) {
	for _, s = range f.series {
		if len(s.Points) <= n {
			break
		}
	}
	return s
}

func (w *TrafficWindow) series(f *Traffic, n int) TrafficSeries {
	each, to := TrafficSlots/n, len(w.all)-1
	to -= int(w.all[to].start/slotTime) % each
	s := TrafficSeries{Points: make([]TrafficPoint, n), End: w.all[0].start + sm.Time(to)*slotTime}
	for i := range s.Points {
		if from := to - (n-i)*each; from >= 0 {
			s.Points[i] = cachedPointOf(w.all[from : from+each])
		}
	}
	s.Rest = pointOf(w.all[to:])

	length := sm.Time(each) * slotTime
	s.Stacks = f.stacks(s.End-TrafficSpan, length, n+1)
	s.Outages = make([]bool, n+1)
	for i := range s.Outages {
		from := s.End - TrafficSpan + sm.Time(i)*length
		hasWrites := s.Stacks[i].Total() > 0 || s.At(i).Failed > 0
		s.Outages[i] = hasWrites && f.isOutage(latency.TimeSpan{From: from, To: min(from+length, f.View.Now())})
	}
	return s
}

// slowAt is how many times as long as usual a slow write takes.
const slowAt = 3

// Slow returns the duration from which a write counts as slow, or 0 if none has succeeded.
func (f *Traffic) Slow() sm.Time { return slowAt * f.Usual }

// IsSlow reports whether a duration is much longer than writes usually take.
func (f *Traffic) IsSlow(took sm.Time) bool { return f.Usual > 0 && took >= f.Slow() }

// WaitStack is the average number of writes in flight during some time, by the latency.ResourceClass of what they wait for.
type WaitStack [latency.Network + 1]float64

// Total returns the writes in flight, whatever they wait for.
func (s WaitStack) Total() (sum float64) {
	for _, writes := range s {
		sum += writes
	}
	return sum
}

// Main returns what most of the writes wait for.
func (s WaitStack) Main() latency.ResourceClass {
	return latency.ResourceClass(slices.Index(s[:], slices.Max(s[:])))
}

// mainWaitOf returns what writes waited for most in a table. It is the zero Share if nothing stands out.
func mainWaitOf(t *periods.Table) periods.WaitShare {
	all := periods.Join(t.Periods...)
	if shares := all.Shares(); t.HasCauses && len(shares) > 0 {
		return shares[0]
	}
	return periods.WaitShare{}
}

// stacks returns the waits at each point of the chart. The first point begins at from, each covers length, and the last one ends now.
// A part only spans several points if no wait begins or ends in it, so its waits are spread evenly.
func (f *Traffic) stacks(from, length sm.Time, points int) []WaitStack {
	all := make([]WaitStack, points)
	for i := range f.Parts {
		part := &f.Parts[i]
		stack := f.stackOf(part)
		for k := int(max(0, part.From-from) / length); k < points; k++ {
			begins := from + sm.Time(k)*length
			point := latency.TimeSpan{From: begins, To: min(begins+length, f.View.Now())}
			shared := point.Overlap(part.TimeSpan)
			if shared <= 0 {
				break
			}
			for layer, writes := range stack {
				all[k][layer] += writes * float64(shared) / float64(point.To-point.From)
			}
		}
	}
	return all
}

func (f *Traffic) stackOf(p *periods.Period) (s WaitStack) {
	for _, w := range p.Waits {
		class := latency.Waiting
		if f.Table.HasCauses {
			class = w.Class()
		}
		s[class] += float64(w.Took) / float64(max(1, p.Took()))
	}
	return s
}
