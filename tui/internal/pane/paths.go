package pane

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// CriticalPath is the critical path of a write. It is empty for other machines.
type CriticalPath struct {
	Stretches []latency.PathStretch
	Waits     []latency.WaitRow
	Totals    []latency.CauseTotal // the longest first

	of pathKey
}

// pathKey is what a path depends on. That of a write that has succeeded is the same at every moment. The requests of one that
// has failed can still arrive, and its path follows the furthest.
type pathKey struct {
	write  *replay.Machine
	events int
	now    sm.Time
}

// Path returns the path of a machine. The scene remembers that of its subject and of one other machine, until the next call.
func (s *Scene) Path(m replay.MachineView) *CriticalPath {
	if !IsWrite(m) {
		return &noPath
	}
	p, of := &s.paths[0], pathKey{write: m.Machine}
	if m.ID() != s.Subject {
		p = &s.paths[1]
	}
	if m.Open() || m.Failed() {
		of.events, of.now = s.View.Events(), s.View.Now()
	}
	if p.of != of {
		p.of, p.Stretches = of, latency.Path(s.View, m.Machine)
		p.Waits, p.Totals = latency.WaitRows(p.Stretches), latency.Totals(p.Stretches)
		slices.SortStableFunc(p.Totals, func(a, b latency.CauseTotal) int { return cmp.Compare(b.Took, a.Took) })
	}
	return p
}

var noPath CriticalPath

// IsWrite reports whether a machine has a path.
func IsWrite(m replay.MachineView) bool {
	return m.Known() && m.Kind().Ordinary() == catalog.Exec
}

// WaitFor returns the subject's wait that a machine causes, or nil.
func (s *Scene) WaitFor(m *replay.Machine) *latency.WaitRow {
	waits := s.Path(s.View.Machine(s.Subject)).Waits
	for i := range waits {
		if m != nil && waits[i].Operation() == m {
			return &waits[i]
		}
	}
	return nil
}

// cachedDescription is a result of narrate.Describe, and what it is about.
type cachedDescription struct {
	of       pathKey
	last     int // events of the run
	headline narrate.Headline
	why      string
}

// Describe is narrate.DescribeSpelledOut. The headline and the explanation share the result for the subject.
func (s *Scene) Describe(m *replay.Machine) (narrate.Headline, string) {
	if m == nil || m.ID() != s.Subject {
		return narrate.DescribeSpelledOut(s.View, m, s.Path(s.View.Of(m)).Stretches)
	}
	d, of := &s.described, pathKey{m, s.View.Events(), s.View.Now()}
	if d.of != of || d.last != s.Last.Events() {
		d.of, d.last = of, s.Last.Events()
		if path := s.Path(s.View.Of(m)).Stretches; blame.Explains(s.View, s.View.Of(m)) {
			d.headline, d.why = narrate.DescribeWrite(s.View, m, path, s.Reason().Words)
		} else {
			d.headline, d.why = narrate.DescribeSpelledOut(s.View, m, path)
		}
	}
	return d.headline, d.why
}

// BarStyles are the styles of bars, by class.
var BarStyles = [...]grid.Style{latency.Waiting: theme.Soft, latency.Computing: theme.CPU, latency.Disk: theme.Disk, latency.Network: theme.Net}

var barSigns = [...]rune{latency.Waiting: theme.Waiting, latency.Computing: theme.CPUBar, latency.Disk: theme.DiskBar, latency.Network: theme.Shaft}

// DrawBar draws a bar of at least one cell. It looks like latency.ResourceClass.Bar. Time on the network has no head, because that
// would mean an arrival.
func DrawBar(c grid.Canvas, x, y, cells int, class latency.ResourceClass) {
	cells = max(cells, 1)
	c.Fill(x, y, cells, BarStyles[class], barSigns[class])
}
