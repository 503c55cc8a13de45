package events

import (
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// headRows is the number of rows above the first event.
const headRows = 1

// Draw implements pane.Pane.
func (p *Events) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	p.follow(s)
	p.focused = focused
	w, h := c.Size()
	l := &p.list
	until := pane.Within(drawBudget, s.RealTime)
	l.fill(h-headRows, until)
	now := l.rowBefore(s.View.Events(), until)
	cols := columnsOf(s)
	cols.drawHead(c)
	above := sm.Event{At: -1}
	for y, i := range l.rows {
		e := l.t.Event(i)
		row := c.Rows(headRows+y, 1)
		if e.At != above.At {
			row.Right(cols.node-2, 0, theme.Soft, cols.time(e.At))
		}
		if e.At != above.At || e.Machine != above.Machine || e.Machine == 0 || i == l.at {
			cols.drawNames(row, s, &e)
		}
		above = e
		cols.drawWhat(row, s, &e, i)
		if y == now {
			row.Rune(1, 0, theme.Strong, theme.Now)
		}
		if i >= s.View.Events() {
			row.Repaint(0, 0, w, theme.Soft) // still to come
		}
		if focused && i == l.at {
			pane.MarkRow(row, 0)
		}
	}
	if l.more {
		c.Cut(cols.what, headRows+len(l.rows), w-cols.what, theme.Soft, "searching…")
	}
}

// eventColumns has the first column of each part of a row. It only depends on the run, so that nothing
// jumps when the list scrolls.
type eventColumns struct {
	node, machine, what int
	time                func(sm.Time) string
	unit                string
}

// Limits for names, which can have any length.
const (
	nodeMax = pane.NameMax
	kindMax = 16
)

func columnsOf(s *pane.Scene) eventColumns {
	node, kind := len("node"), len("operation")
	for _, name := range s.Last.Roster() {
		node = max(node, min(nodeMax, grid.Width(s.NodeName(name, nodeMax))))
	}
	machines := len(strconv.Itoa(int(s.End.Point().Machine)))
	for _, k := range s.Last.Timeline().Kinds() {
		if k.Machines() > 0 {
			kind = max(kind, min(kindMax, len(k.Name()))+1+machines)
		}
	}
	c := eventColumns{time: human.Micros, unit: "s"}
	if t := s.Last.Timeline(); t.Records().TimesOfDay {
		c.time, c.unit = t.Calendar().Short, "time"
	}
	c.node = 3 + len(c.time(s.End.Now())) + 2
	c.machine = c.node + node + 2
	c.what = c.machine + kind + 2
	return c
}

func (cols eventColumns) drawHead(c grid.Canvas) {
	c.Right(cols.node-2, 0, theme.Soft, cols.unit)
	c.Text(cols.node, 0, theme.Soft, "node")
	c.Text(cols.machine, 0, theme.Soft, "operation")
	c.Text(cols.what, 0, theme.Soft, "what happened")
}

// drawNames draws the event's node and machine.
func (cols eventColumns) drawNames(c grid.Canvas, s *pane.Scene, e *sm.Event) {
	c.Cut(cols.node, 0, nodeMax, theme.Strong, s.NodeName(e.Node, nodeMax))
	t, kind := s.Last.Timeline(), catalog.Entry.Name() // only entries still have events after a long run has forgotten them
	if m := t.Machine(e.Machine); m != nil {
		kind = m.Kind().Name()
	} else if e.Machine == 0 || t.FirstEvent() == 0 {
		return
	}
	x := c.Cut(cols.machine, 0, kindMax, theme.Ink, grid.CleanFor(kind, kindMax))
	c.Number(c.Rune(x, 0, theme.Soft, '#'), 0, theme.Soft, uint64(e.Machine))
}

// drawWhat draws what happened. Moves stand out from details.
func (cols eventColumns) drawWhat(c grid.Canvas, s *pane.Scene, e *sm.Event, i int) {
	x, style := cols.what, theme.Ink
	t := s.Last.Timeline()
	m := t.Machine(e.Machine)
	switch e.Type {
	case sm.Attributed, sm.Linked, sm.Log:
		style = theme.Soft
	case sm.Born, sm.Moved, sm.Failed, sm.Violation:
		switch {
		case e.Type != sm.Violation && m != nil && m.Kind().OrdinaryState(e.State) == catalog.Rejected:
			x = c.Rune(x, 0, theme.Spike, theme.Refused) + 1
		case e.Type == sm.Violation, m != nil && m.Kind().Is(e.State, sm.Failure):
			x = c.Rune(x, 0, theme.Bad, theme.Failed) + 1
		}
	}
	w, _ := c.Size()
	c.Cut(x, 0, w-x, style, grid.Clean(t.What(i, false, max(0, w-x)+2)))
}

// FullWidth implements pane.Sized. It has room for all but the longest lines of raft's log.
func (*Events) FullWidth() int { return 120 }

// GoodHeight implements pane.Sized.
func (*Events) GoodHeight(*pane.Scene) int { return 0 }
