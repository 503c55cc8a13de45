package tree

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// A machine without a line belongs to its nearest cause with one. That line draws its disk work, and carries its change mark.
// So a step that changes the tree always marks a line:
//
//	AppendEntries to n4 disk writing [+3]   → delivered   ───▶▆▆▁▁

// newestStep is the newest step at a moment.
type newestStep struct {
	before, after replay.View
	hasPowerCuts  bool
}

// stepAt returns a step without events if time has passed since the last one.
func stepAt(v replay.View) newestStep {
	t := v.Timeline()
	s := newestStep{before: t.AtTime(v.Now() - 1), after: v, hasPowerCuts: len(v.PowerCuts()) > 0}
	if s.before.Events() >= v.Events() {
		return s
	}

	if began, _ := narrate.StepBounds(t, v.Events()-1); began < s.before.Events() { // on a real clock, it has many times
		s.before = t.At(began)
	}
	return s
}

// changes reports whether the step has begun a machine, or given it another state. That may be the zero view.
func (s *newestStep) changes(m replay.MachineView) bool {
	if !m.Known() {
		return false
	}

	// A crash and a power cut change a machine without an event of its own.
	events := m.Events()
	hasEvent := len(events) > 0 && int(events[len(events)-1]) >= s.before.Events()
	if !hasEvent && !m.Abandoned() && !s.hasPowerCuts {
		return false
	}
	was := s.before.Of(m.Machine)
	return !was.Known() || stateOf(s.before, was) != stateOf(s.after, m)
}

// wholeTrees are the trees of the root and of its story, without folds.
type wholeTrees struct {
	walk    replay.TreeWalk
	rows    []machineRow             // one tree after the other
	own     int                      // how many of them the root has
	hasNews map[*replay.Machine]bool // the step has changed it, or something below it
}

// read walks the trees of some roots, and then those of the story.
func (w *wholeTrees) read(s *newestStep, roots, story []replay.MachineView) {
	if w.hasNews == nil {
		w.hasNews = map[*replay.Machine]bool{}
	}
	clear(w.hasNews)
	w.rows = w.rows[:0]
	w.walk.Place = w.place

	for _, root := range roots {
		w.add(root)
	}
	w.own = len(w.rows)
	for _, root := range story {
		w.add(root)
	}

	for _, r := range slices.Backward(w.rows) {
		if !w.hasNews[r.Machine] && !s.changes(r.MachineView) {
			continue
		}
		w.hasNews[r.Machine] = true
		if r.Parent >= 0 {
			w.hasNews[w.rows[r.Parent].Machine] = true
		}
	}
}

func (w *wholeTrees) add(root replay.MachineView) {
	base := len(w.rows)
	w.walk.Walk(root)
	for _, r := range w.walk.Rows {
		if r.Parent >= 0 {
			r.Parent += base
		}
		w.rows = append(w.rows, r)
	}
}

func (w *wholeTrees) place(at int, m replay.MachineView, newer int) replay.Placement {
	cause := w.walk.Rows[at].MachineView
	isNextAttempt := pane.IsWrite(m) && m.Kind() == cause.Kind() // it has its own walk
	isTooOld := newer >= childrenMax && !facts.SpreadsEntry(cause, m) && !facts.IsDisk(m)
	if isNextAttempt || isTooOld || len(w.rows)+len(w.walk.Rows) >= 2*rowsMax {
		return replay.PlaceOmit
	}
	return replay.PlaceRow
}

// isNews reports whether the step has changed what a line stands for, or something below that.
func (g *rowBuilder) isNews(l *bodyLine) bool {
	if l.kind == faultLine {
		f := &l.faults[0]
		return f.From == g.v.Now() || f.To == g.v.Now()
	}
	hasNews := func(m replay.MachineView) bool { return g.whole.hasNews[m.Machine] }
	return hasNews(l.machine) || slices.ContainsFunc(l.alike, hasNews)
}

// adopt gives each machine without a line to its owner. Another try goes to the line of its peer.
func (g *rowBuilder) adopt() {
	lines := make(map[*replay.Machine]*bodyLine, len(g.body))
	for at := range g.body {
		l := &g.body[at]
		lines[l.machine.Machine] = l
		for _, m := range l.alike {
			lines[m.Machine] = l
		}
	}

	all := g.whole.rows
	owners := make([]*bodyLine, len(all))
	isOfTry := make([]bool, len(all))
	for i := range all {
		r := &all[i]
		owners[i] = lines[r.Machine]
		if owners[i] != nil || r.Parent < 0 {
			continue
		}

		owner := owners[r.Parent]
		isOfTry[i] = isOfTry[r.Parent]
		if other := g.lineOfPeer(r, lines); other != nil {
			owner = other
			owner.tries = append(owner.tries, r.MachineView)
			isOfTry[i] = true
		}
		if owner == nil {
			continue
		}

		owners[i] = owner
		owner.hasNewsInside = owner.hasNewsInside || g.step.changes(r.MachineView)
		if !isOfTry[i] {
			owner.inside = append(owner.inside, r.MachineView)
		}
	}
}

// lineOfPeer returns the line of another message with the same cause, kind and receiver, or nil.
func (g *rowBuilder) lineOfPeer(r *machineRow, lines map[*replay.Machine]*bodyLine) *bodyLine {
	if !facts.IsMessage(r.MachineView) {
		return nil
	}
	if shared := lines[g.request.setbacks.sharers[r.Machine]]; shared != nil && shared.kind == rowLine {
		return shared
	}
	for _, other := range g.whole.rows[r.Parent+1:] {
		if other.Parent < r.Parent {
			break
		}
		isAlike := other.Parent == r.Parent && other.Kind() == r.Kind() && peerOf(other.MachineView) == peerOf(r.MachineView)
		if isAlike && lines[other.Machine] != nil {
			return lines[other.Machine]
		}
	}
	return nil
}

// hiddenFollowers returns the nodes to which the root's entry was sent, and whose messages are all folded into the leader's lines.
func (t *Tree) hiddenFollowers() (hidden []string) {
	if !t.request.exists() && !facts.IsKind(t.rows[0].MachineView, catalog.Entry) {
		return nil
	}

	for at := range t.body {
		l := &t.body[at]
		if l.kind != rowLine || facts.IsMessage(l.machine) {
			continue
		}
		for _, m := range l.inside {
			isOwnMessage := facts.IsKind(m, catalog.AppendRPC) && m.Node() == l.machine.Node() // and not that of a later leader
			if isOwnMessage && !slices.Contains(hidden, peerOf(m)) {
				hidden = append(hidden, peerOf(m))
			}
		}
	}
	return slices.DeleteFunc(hidden, t.hasMessageTo)
}

// hasMessageTo reports whether a message to a node has a row.
func (t *Tree) hasMessageTo(node string) bool {
	return slices.ContainsFunc(t.rows, func(r machineRow) bool { return facts.IsMessage(r.MachineView) && peerOf(r.MachineView) == node })
}

// addInside adds to a caption what the machines in its line are doing.
func (t *Tree) addInside(l *bodyLine, c *lineCaption) {
	c.hasMoved = c.hasMoved || slices.ContainsFunc(l.alike, t.step.changes)
	c.hasNewsInside = l.hasNewsInside
	if c.folded > 0 {
		c.folded = max(c.folded, len(l.inside))
	}
	if !facts.IsMessage(l.machine) || c.remark.matters {
		return
	}

	for _, m := range l.inside {
		switch {
		case m.Machine == t.request.Progress.Decider:
			c.isDeciding = true
			c.remark = captionRemark{long: safeRemark, isMinor: true}
		case c.hasMoved || !t.step.changes(m):
		case facts.IsDisk(m):
			c.remark = captionRemark{long: "disk " + stateOf(t.v, m), isMinor: true}
		case facts.IsKind(m, catalog.Entry):
			c.remark = captionRemark{long: "entry " + stateOf(t.v, m), isMinor: true}
		}
	}
}

// drawInside draws the work of the machines in a line, wherever its own bar only waits.
func (t *Tree) drawInside(b *barPainter, l *bodyLine) {
	setbacks := &t.request.setbacks
	for _, m := range l.tries {
		x := b.a.column(m.Since())
		isCounted := setbacks.isRepeat(m.Machine) && l.has(setbacks.sharers[m.Machine]) // in its state
		if isCounted && b.a.has(m.Since()) && b.c.HasOnly(x, 0, 1, ' ', theme.Edge) {
			ending, _ := latency.EndingOf(t.v, m)
			endSign(m, ending).draw(b.c, x, 0)
		}
	}

	for _, m := range l.inside {
		// An entry only names its states, and its own disk write says more.
		isOwn := facts.IsKind(l.machine, catalog.Entry) && m.Node() == l.machine.Node() && facts.IsKind(m, catalog.Append)
		if facts.IsDisk(m) && b.a.has(m.Born()) && (isOwn || facts.IsMessage(l.machine)) {
			t.drawFoldedDisk(b, m, isOwn)
		}
	}
}

func (t *Tree) drawFoldedDisk(b *barPainter, m replay.MachineView, covers bool) {
	_, took := latency.BarMotion(t.v, m)
	latency.BarSpans(m, m.Born()+took, nil, func(s latency.BarSpan) {
		if s.Class != latency.Disk || s.To == s.From {
			return
		}
		from := b.a.column(s.From)
		for x := from; x < max(from+1, b.a.column(s.To)); x++ {
			if covers || b.c.HasOnly(x, 0, 1, ' ', theme.Waiting, theme.Edge) {
				pane.DrawBar(b.c, x, 0, 1, latency.Disk)
			}
		}
	})

	if p, ok := t.v.PendingOf(m.Machine); ok && m.Open() && p.Due > t.v.Now() {
		b.ahead(p.Due, latency.Disk)
	}
}
