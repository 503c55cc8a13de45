package traffic

import (
	"math"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Figures is the state of a cluster under load. The rates, P50 and P99 are those of the last two seconds.
type Figures struct {
	View replay.View

	Writes, Reads int     // per second; the writes have succeeded
	P50, P99      sm.Time // 0 if no write has
	Usual         sm.Time // the best median within the Span
	InFlight      int     // writes
	Failed        int     // writes, within the Span

	Nodes   []Node
	Slowest []*replay.Machine // writes within the Span, the slowest first

	// Findings are sentences that are safe to print, the worst first. There is at least one.
	Findings []string

	window *Window
}

// Node is how well a node keeps up.
type Node struct {
	replay.NodeState
	Behind uint64  // entries that only the leader has
	Busy   float64 // the share of the time in which its disk wrote entries
	Batch  float64 // entries per disk write; 0 if there was none
}

// Write is a write with its critical path.
type Write struct {
	replay.MachineView
	Took sm.Time           // so far, if it is open
	Path []latency.Stretch // without causes, if it is open or comes from Stages
	Why  latency.Stretch   // the longest stretch, or what it waits for now
}

// At returns the figures at a moment. They are valid until the next call.
func (w *Window) At(v replay.View) *Figures {
	w.read(v)
	open, now := v.Unfinished(catalog.Exec), pointOf(w.recent())
	f := &Figures{View: v, P50: now.P50, P99: now.P99, Usual: now.P50, InFlight: len(open), window: w}
	f.Writes = f.perSecond(now.OK, v.ByKind(catalog.Exec))
	reads := v.ByKind(catalog.Read)
	f.Reads = f.perSecond(len(bornSince(reads, w.recent()[0].start)), reads)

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
	f.Slowest = make([]*replay.Machine, len(slowest))
	for i, x := range slowest {
		f.Slowest[i] = x.exec
	}

	leader := v.Node(v.NewestLeader())
	f.Nodes = make([]Node, len(v.Roster()))
	for i, name := range v.Roster() {
		n := &f.Nodes[i]
		if n.NodeState = v.Node(name); !n.Unseen {
			n.Behind = leader.Last - min(leader.Last, n.Last)
			n.Busy, n.Batch = w.diskOf(v, name)
		}
	}
	f.Findings = f.findings()
	return f
}

// perSecond returns the rate of n recent requests. The time before the first of all requests does not count, but a second is the least.
func (f *Figures) perSecond(n int, all []*replay.Machine) int {
	if n == 0 || len(all) == 0 {
		return 0
	}
	d := f.View.Now() - max(f.window.recent()[0].start, all[0].Born())
	return int(math.Round(float64(n) * 1e9 / float64(max(d, 1e9))))
}

func (w *Window) diskOf(v replay.View, node string) (busy, batch float64) {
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
	if op := v.Newest(catalog.Append, node); op.Known() && op.Open() {
		took += max(0, v.Now()-max(op.Born(), counted))
	}
	return min(1, float64(took)/float64(max(1, v.Now()-start))), float64(entries) / float64(max(1, writes))
}

// Node returns the figures of a node, or the zero value.
func (f *Figures) Node(name string) Node {
	if i := slices.IndexFunc(f.Nodes, func(n Node) bool { return n.Name == name }); i >= 0 {
		return f.Nodes[i]
	}
	return Node{}
}

// Series divides the Span into n points, and appends them to dst, the oldest first. n is Slots, or a half or a quarter of it.
// The limits of points are fixed times, so a point never changes. The last one ends at end, shortly before now.
func (f *Figures) Series(dst []Point, n int) (_ []Point, end sm.Time) {
	slots, each := f.window.all, Slots/n
	to := len(slots) - 1
	end = slots[to].start
	beyond := int(end/slotTime) % each
	to, end = to-beyond, end-sm.Time(beyond)*slotTime
	for from := to - n*each; from < to; from += each {
		var p Point
		if from >= 0 {
			p = pointOf(slots[from : from+each])
		}
		dst = append(dst, p)
	}
	return dst, end
}

// Newest returns the n newest writes, the oldest first. The caller must not change the slice.
func (f *Figures) Newest(n int) []*replay.Machine {
	all := bornSince(f.View.ByKind(catalog.Exec), f.View.Now()-Span)
	return all[max(0, len(all)-n):]
}

// Stages returns a write with its stages, which is cheap. Only an open write gets a Why.
func (f *Figures) Stages(exec *replay.Machine) Write {
	v := f.View
	x, parts := Write{MachineView: v.Of(exec)}, latency.InOrder(v, exec)
	_, x.Took = v.Motion(x.MachineView)
	x.Path = make([]latency.Stretch, len(parts))
	for i, p := range parts {
		x.Path[i] = latency.Stretch{Part: p, Own: true}
	}
	if x.Open() {
		x.Why = latency.Pending(v, exec)
	}
	return x
}

// Write returns a write with its causes.
func (f *Figures) Write(exec *replay.Machine) Write {
	v, w := f.View, f.window
	x := Write{MachineView: v.Of(exec)}
	if x.Open() { // it may have waited behind thousands of others, and its path would be traced again each time
		return f.Stages(exec)
	}
	_, x.Took = x.Motion()
	old, ok := w.known[exec]
	if !ok {
		old, ok = w.stale[exec]
	}
	if x.Path, x.Why = old.Path, old.Why; !ok {
		x.Path = latency.Path(v, exec)
		x.Why = latency.Longest(x.Path)
	}
	w.known[exec] = x
	return x
}

// slowAt is how many times as long as usual a slow write takes.
const slowAt = 3

// Slow returns the duration from which a write counts as slow, or 0 if none has succeeded.
func (f *Figures) Slow() sm.Time { return slowAt * f.Usual }

// IsSlow reports whether a duration is much longer than writes usually take.
func (f *Figures) IsSlow(took sm.Time) bool { return f.Usual > 0 && took >= f.Slow() }
