package pane

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/copies"
	"raftscope/internal/explain/facts"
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
	Totals    []latency.CauseTotal // of all attempts of the write, the longest first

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
		p.Waits, p.Totals = latency.WaitRows(p.Stretches), latency.CallTotals(s.View, m.Machine, p.Stretches)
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

// SubjectCopies says where each node's copy of the subject stands. It has no rows unless the subject is a request.
type SubjectCopies struct {
	copies.Table
	Account facts.EntryAccount

	of       pathKey
	selected sm.ID
}

// Copies returns those of the subject. For a call with retries, they belong to the attempt at the cursor, or else the furthest.
func (s *Scene) Copies() *SubjectCopies {
	v := s.View
	subject := v.Machine(s.Subject)
	of := pathKey{subject.Machine, v.Events(), v.Now()}
	if c := &s.copies; c.of == of && (c.Number == 0 || c.selected == s.Selected) {
		return c
	}

	s.copies = SubjectCopies{of: of, selected: s.Selected}
	if !IsWrite(subject) && !facts.IsKind(subject, catalog.ConfigChange) {
		return &s.copies
	}

	call := facts.CallOf(v, subject.Machine)
	if attempt := s.attemptOf(call); copies.CanShow(v, attempt) {
		s.copies.Account = s.AccountOf(v.Outcome(attempt.Machine).Entry)
		s.copies.Table = copies.Of(v, call, attempt, s.copies.Account)
	}
	return &s.copies
}

// AccountOf is facts.AccountOf. The reason, the board and the tree share that of the subject.
func (s *Scene) AccountOf(entry *replay.Machine) facts.EntryAccount {
	switch now := (pathKey{s.View.Machine(s.Subject).Machine, s.View.Events(), s.View.Now()}); {
	case s.reason.of == now && s.reason.Entry == entry:
		return s.reason.Nodes
	case s.copies.of == now && s.copies.Entry == entry:
		return s.copies.Account
	}
	return facts.AccountOf(s.View, entry)
}

func (s *Scene) attemptOf(call facts.ClientCall) replay.MachineView {
	if len(call.Attempts) == 1 {
		return call.Last()
	}

	isAtCursor := func(attempt replay.MachineView) bool {
		return copies.CanShow(s.View, attempt) && isPartOf(s.View, s.Machine(), attempt)
	}
	if at := slices.IndexFunc(call.Attempts, isAtCursor); at >= 0 && s.Selected != s.Subject { // the first row stands for all
		return call.Attempts[at]
	}
	_, furthest, _ := facts.ProgressOfCall(s.View, call)
	return call.Attempts[furthest-1]
}

// isPartOf reports whether a machine is an attempt, its entry on any node, or an operation on that entry.
func isPartOf(v replay.View, m, attempt replay.MachineView) bool {
	entry := v.Outcome(attempt.Machine).Entry
	if !m.Known() || entry == nil || IsWrite(m) {
		return m == attempt
	}

	// On a follower, the request has both the entries and their disk write.
	if handler := facts.CauseAs(v, m, catalog.StoresBy); facts.IsKind(m, catalog.Append) && handler.Known() {
		m = handler
	}
	isEntry := func(l replay.Link) bool { return replay.SameEntry(l.Machine, entry) }
	return replay.SameEntry(m.Machine, entry) || slices.ContainsFunc(m.Causes(), isEntry) || slices.ContainsFunc(m.Effects(), isEntry)
}

// Disk returns the entries and the waits of a disk operation, or nil for other machines. The scene remembers those of its subject
// and of one other machine, until the next call.
func (s *Scene) Disk(m replay.MachineView) *latency.DiskOperation {
	if !facts.UsesDisk(m) {
		return nil
	}
	d := &s.disks[0]
	if m.ID() != s.Subject {
		d = &s.disks[1]
	}
	d.Read(s.View, m)
	return d
}

// Reason says why the subject has taken its course. It is zero unless that is a request that something has harmed.
type Reason struct {
	blame.Reason
	Words narrate.ReasonText

	of pathKey
}

// Reason returns that of the subject. The headline, the tree and the explanation share it.
func (s *Scene) Reason() *Reason {
	m := s.View.Machine(s.Subject)
	if of := (pathKey{m.Machine, s.View.Events(), s.View.Now()}); s.reason.of != of {
		s.reason = Reason{Reason: blame.Explain(s.View, m, s.Path(m).Stretches), of: of}
		s.reason.Words = narrate.ReasonOf(s.View, &s.reason.Reason)
	}
	return &s.reason
}

// Verdict says how far the subject has got. It has no attempts unless that is a write or a change of members.
type Verdict struct {
	facts.ClientCall
	Is facts.LossVerdict

	Progress    facts.WriteProgress
	Furthest    int // the number of the attempt that has made it
	HasProgress bool

	of pathKey
}

// Verdict returns that of the subject. The headline, the check marks and the tree share it.
func (s *Scene) Verdict() *Verdict {
	v := s.View
	subject := v.Machine(s.Subject)
	of := pathKey{subject.Machine, v.Events(), v.Now()}
	if s.verdict.of == of {
		return &s.verdict
	}

	s.verdict = Verdict{of: of}
	is := &s.verdict
	if !IsWrite(subject) && !facts.IsKind(subject, catalog.ConfigChange) {
		return is
	}

	is.ClientCall = facts.CallOf(v, subject.Machine)
	is.Progress, is.Furthest, is.HasProgress = facts.ProgressOfCall(v, is.ClientCall)
	if is.HasProgress {
		is.Is = facts.VerdictOf(v, is.ClientCall, &is.Progress)
	}
	return is
}

// Origin is facts.CauseChain for the subject. From a batch, it leads back to the write that the user has come from.
func (s *Scene) Origin() []*replay.Machine {
	chain := facts.CauseChain(s.View, s.View.Machine(s.Subject), s.Request)
	if len(chain) > 0 {
		s.Request = chain[0].ID()
	}
	return chain
}

// Zero is facts.ZeroOf, with the same preference as Origin.
func (s *Scene) Zero(m replay.MachineView) replay.MachineView {
	s.Origin()
	return facts.ZeroOf(s.View, m, s.Request)
}
