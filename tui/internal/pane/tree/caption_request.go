package tree

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/meanwhile"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// lineCaption returns the caption of a line of the body.
func (t *Tree) lineCaption(s *pane.Scene, l *bodyLine) lineCaption {
	switch l.kind {
	case rowLine:
		r := t.rows[l.row]
		r.MachineView = l.machine
		c := t.captionOf(s, &r)
		t.relate(s, l, &c)
		t.countTries(l, &c)
		if t.skips[r.Machine] {
			c.name = string(grid.Ellipsis) + " " + c.name
		}
		return c
	case callLine:
		return t.callCaption(s)
	case waitLine:
		return waitCaption(s, l.wait)
	case faultLine:
		name, _ := l.faults.Label(s.View.Roster())
		if s.Names {
			name, _ = faultsName(l.faults)
		}
		return lineCaption{name: s.Shown(human.Clip(name, nameWidth)), state: l.faults[0].StateWord(), isCommand: true, hasMoved: t.isNews(l)}
	case blankLine, headingLine:
		return lineCaption{}
	}

	c := t.captionOf(s, &machineRow{MachineView: l.machine, Depth: l.depth, Parent: -1})
	if l.kind == storyLine && facts.IsMessage(l.machine) && !c.remark.matters { // its cause says what it is about
		c.remark = captionRemark{}
	}
	if l.kind == neighborLine {
		c.remark = cmp.Or(relationRemark(l.neighbor, t.labels.of(s, t.rows[0].MachineView).What), c.remark)
	}
	return c
}

// relate adds what a row has to do with the other lines of a request.
func (t *Tree) relate(s *pane.Scene, l *bodyLine, c *lineCaption) {
	switch r := &t.rows[l.row]; {
	case t.request.isRetried() && r.Depth == 1:
		t.nameAttempts(s, l, c)
	case t.isRemoval(r) && len(l.alike) > 0:
		c.state += fmt.Sprintf(" %dx", len(l.alike))
	case t.isRemoval(r) && r.Abandoned():
		c.remark = crashRemark(r.MachineView, c.remark)
	case t.pins.follows[r.Machine] != nil:
		nameReplacement(s, r.MachineView, c)
	case t.isRemoval(r):
		c.remark = cmp.Or(c.remark, removalRemark(s, r.MachineView))
	case len(l.alike) > 0:
		c.name = t.sharedName(s, l.alike)
		c.folded = 0 // unfolding first gives each its line
		c.remark.mayBeCut = false
	case r.Kind().Ordinary() == catalog.Append && r.Node() == t.rows[0].Node() && !c.remark.matters:
		c.remark = cmp.Or(t.sharedRemark(s, r), c.remark)
	}
}

func (t *Tree) nameAttempts(s *pane.Scene, l *bodyLine, c *lineCaption) {
	number := 1 + slices.Index(t.request.Attempts, l.machine)
	switch {
	case len(l.alike) > 0:
		c.name = fmt.Sprintf("attempts %d–%d", number, number+len(l.alike)-1)
	case !s.Names:
		c.name = fmt.Sprint("attempt ", number)
	}
	if !l.machine.Failed() { // it would repeat the number
		c.remark = captionRemark{}
	}
}

func removalRemark(s *pane.Scene, removal replay.MachineView) captionRemark {
	request := facts.CauseAs(s.View, removal, catalog.TruncatesBy)
	if !request.Known() {
		return captionRemark{}
	}
	leader, _, ok := request.Ends()
	if !ok {
		return captionRemark{}
	}

	purpose := s.Shown("to match " + leader)
	return captionRemark{long: purpose + "'s log", brief: purpose}
}

// crashRemark says whether a removal had taken effect when its node crashed. Its state is the same in both cases.
func crashRemark(removal replay.MachineView, other captionRemark) captionRemark {
	switch {
	case removal.DoneAnyway():
		return captionRemark{long: "took effect before the crash", brief: "took effect", matters: true}
	case removal.CrashedAt():
		return captionRemark{long: "had no effect", brief: "no effect", matters: true}
	}
	return other
}

// nameReplacement names the request or the disk write that follows a removal. Its usual name would seem to be about the old entries.
func nameReplacement(s *pane.Scene, m replay.MachineView, c *lineCaption) {
	if s.Names {
		return
	}

	c.name = "appends new entries"
	c.isMishap = m.Abandoned() || m.Failed()
	hasNotBegun := facts.IsIn(m, catalog.Truncating) || facts.IsIn(m, catalog.Pending)
	if hasNotBegun && m.Open() && !m.IsHeld() {
		c.state = "waiting"
	}
}

// sharedRemark says who else is in the leader's disk write.
func (t *Tree) sharedRemark(s *pane.Scene, disk *machineRow) captionRemark {
	i := slices.IndexFunc(t.request.neighbors, func(n meanwhile.Neighbor) bool { return n.Relation == meanwhile.Batched })
	first, last, ok := disk.Range()
	switch {
	case i < 0 || !ok || t.rows[disk.Parent].Machine != disk.Entry:
		return captionRemark{}
	case last == first+1:
		return captionRemark{long: "shared with " + t.labels.of(s, t.request.neighbors[i].Write).What, brief: "shared"}
	}
	return captionRemark{long: "shared by " + human.Plural(last+1-first, "entry"), brief: "shared"}
}

// relationRemark says what another write has to do with the root.
func relationRemark(n *meanwhile.Neighbor, root string) captionRemark {
	switch {
	case n.Relation == meanwhile.Batched:
		return captionRemark{long: "in one batch with " + root, brief: "same batch"}
	case n.Relation == meanwhile.Ahead && n.Swapped:
		return captionRemark{long: "overtook " + root, brief: "overtook it"}
	case n.Relation == meanwhile.Ahead:
		return captionRemark{long: "made " + root + " queue", brief: "ahead"}
	case n.Relation == meanwhile.Behind && n.Swapped:
		return captionRemark{long: "overtaken by " + root, brief: "overtaken"}
	case n.Relation == meanwhile.Behind:
		return captionRemark{long: "queued behind " + root, brief: "queued behind"}
	}
	return captionRemark{}
}

// callCaption returns the caption of a request with several attempts.
func (t *Tree) callCaption(s *pane.Scene) lineCaption {
	q := &t.request
	c := t.captionOf(s, &machineRow{MachineView: q.Last(), Parent: -1, Omitted: t.rows[0].Omitted})
	c.remark = captionRemark{long: human.Count(len(q.Attempts), "attempt")}
	if q.Pending && !q.Last().Open() {
		c.state = "retrying"
		c.ending = latency.BarRunning
	}
	return c
}
