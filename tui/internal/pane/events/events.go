package events

import (
	"math"
	"strconv"
	"time"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// Events is the view. It has a cursor, which follows the moment on the screen whenever that
// changes.
type Events struct {
	pane.Base
	list    eventList
	moment  int            // View.Events() of the last scene
	focused bool           // at the last drawing, or entered since
	moved   bool           // the machine at the cursor is not selected yet
	seeks   keys.Verb      // Top or Bottom, while it looks for that match; else empty
	said    filterProgress // at the last headline, or the last change of version
}

// filterProgress is what the headline says about the list. Drawing the list can change it.
type filterProgress struct{ looked, at int }

func (l *eventList) progress() filterProgress {
	p := filterProgress{at: l.at}
	if l.index != nil {
		_, p.looked = l.index.Count()
	}
	return p
}

// New returns the view.
func New() *Events { return &Events{moment: -1} }

// Inherit makes a new view take over from that of another branch. Its first moment then counts as a jump, which selects a machine.
func (p *Events) Inherit(from *Events) {
	p.moment = from.moment
	p.focused = from.focused
}

// Budgets for finding events that match the filter.
const (
	drawBudget = 200 * time.Microsecond
	keyBudget  = 8 * time.Millisecond // the user waits for it
)

// Move implements pane.TimelineMover. The cursor stays on its event if the timeline has that, and else returns to the moment.
func (p *Events) Move(to *replay.Timeline) {
	l := &p.list
	if l.t == nil {
		return
	}
	if l.t, l.rows, p.seeks = to, l.rows[:0], ""; l.index != nil {
		l.index = pane.NewMatchIndex(to, l.index.Filter())
	}
	if at := max(to.FirstEvent(), min(l.at, to.Events()-1)); at != l.at {
		l.at, l.unsure, p.moment = at, true, math.MaxInt
	}
	p.Touch()
}

// follow updates the list for a new scene.
func (p *Events) follow(s *pane.Scene) {
	t := s.Last.Timeline()
	if t != p.list.t {
		moment := -1
		if p.moment >= 0 {
			moment = math.MaxInt
		}
		*p = Events{list: eventList{t: t, rows: p.list.rows[:0], height: p.list.height}, Base: p.Base, moment: moment, focused: p.focused}
		p.Touch()
	}
	if p.list.filter(s.Listed()) {
		p.seeks = ""
	}
	if n := s.View.Events(); n != p.moment {
		p.moved = p.moment >= 0
		p.moment, p.seeks = n, ""
		if p.list.at != n-1 {
			p.list.goTo(p.newest(s))
		}
	}
}

// Bookmark returns the position of the event under the cursor.
func (p *Events) Bookmark() int { return p.list.at }

// Return puts the cursor on a bookmark, if its event is loaded.
func (p *Events) Return(event int, s *pane.Scene) {
	p.follow(s)
	if t := p.list.t; t.FirstEvent() <= event && event < t.Events() {
		p.list.goTo(event)
		p.Touch()
	}
}

// newest returns the last event. After a whole instant, it prefers one that moved a machine, and
// most of all the selected one. In the middle of an instant, the user has chosen the last event.
func (p *Events) newest(s *pane.Scene) int {
	t, last := s.Last.Timeline(), s.View.Events()-1
	start, end := narrate.StepBounds(t, last)
	if end > last+1 || !s.Listed().Empty() {
		return last
	}
	best := last
	for i := last; i >= max(start, last-instantMax); i-- {
		e := t.Event(i)
		if e.Type != sm.Born && e.Type != sm.Moved && e.Type != sm.Failed {
			continue
		}
		if e.Machine == s.Selected {
			return i
		}
		if best == last {
			best = i
		}
	}
	return best
}

// instantMax is how many events of an instant newest checks.
const instantMax = 200

// Enter implements pane.Pane.
func (p *Events) Enter(s *pane.Scene) pane.Action {
	p.follow(s)
	p.focused = true // Work may have to finish the selection before the next drawing
	return p.selection(s)
}

// selection selects the machine of the event under the cursor, or the node if it has none. If it takes
// long to find the event, Work does it later.
func (p *Events) selection(s *pane.Scene) pane.Action {
	p.Touch()
	p.list.settle(pane.Within(keyBudget, s.RealTime))
	p.moved = p.list.unsure && p.list.t.Events() > 0 // otherwise there is nothing to find
	if p.moved || !p.list.has() {
		return nil
	}
	e := p.list.t.Event(p.list.at)
	switch m := p.list.t.Machine(e.Machine); {
	case m != nil:
		return pane.SelectMachine(s.View, m)
	case e.Node != "":
		return pane.SelectNode(s.View, e.Node)
	}
	return pane.Select{}
}

// Do implements pane.Pane.
func (p *Events) Do(v keys.Verb, s *pane.Scene) pane.Action {
	p.follow(s)
	l := &p.list
	until := pane.Within(keyBudget, s.RealTime)
	l.settle(until)
	p.seeks = ""
	if far := p.leave(v, l.at, s, until); far != nil {
		return far
	}
	switch v {
	case pane.Up, pane.Down:
		l.move(pane.Distance(v, 1), until)
	case pane.PageUp, pane.PageDown:
		l.page(pane.Distance(v, 1), until)
	case pane.Top, pane.Bottom:
		p.seeks = v
		return p.seek(s, keyBudget)
	case pane.Open:
		if l.has() {
			return pane.GoTo{Events: l.at + 1}
		}
		return nil
	default:
		return nil
	}
	return p.selection(s)
}

// leave returns the action for a verb that leads from an event out of the loaded part of a long run, or nil. The moment then follows
// the cursor.
func (p *Events) leave(v keys.Verb, from int, s *pane.Scene, until pane.Deadline) pane.Action {
	l, dir := &p.list, 1
	if !l.has() { // no loaded event matches
		from = s.View.Events() - 1
	}
	switch v {
	case pane.Up, pane.PageUp:
		dir = -1
	case pane.Down, pane.PageDown:
	case pane.Top:
		dir, from = -1, -1
	case pane.Bottom:
		from = s.End.Events()
	default:
		return nil
	}
	if goesOn := dir < 0 && l.t.FirstEvent() > 0 || dir > 0 && s.Last.Events() < s.End.Events(); !goesOn {
		return nil
	}
	if v == pane.Top || v == pane.Bottom {
		dir = -dir
	} else if _, state := l.next(from, dir, until); state != pane.SearchNone {
		return nil
	}
	if f := s.Listed(); !f.Empty() {
		return pane.FindEvent{Filter: f, From: from, Dir: dir, Stops: true}
	}
	return pane.GoTo{Events: from + dir + 1}
}

// seek moves the cursor to the first or the last event that matches. If that takes long, Work continues it.
func (p *Events) seek(s *pane.Scene, budget time.Duration) pane.Action {
	l := &p.list
	at, dir, state := 0, 1, pane.SearchFound
	if p.seeks == pane.Bottom {
		at, dir = l.t.Events()-1, -1
	}
	if l.index != nil {
		at, state = l.index.Next(at-dir, dir, pane.Within(budget, s.RealTime))
	}
	if state != pane.SearchMore {
		p.seeks = ""
	}
	if state != pane.SearchFound {
		return nil
	}
	l.goTo(at)
	return p.selection(s)
}

// Busy implements pane.Worker.
func (p *Events) Busy(s *pane.Scene) bool {
	p.follow(s)
	return p.seeks != "" || p.moved && p.focused || !p.list.complete() || p.said != p.list.progress()
}

// Work implements pane.Worker.
func (p *Events) Work(s *pane.Scene, budget time.Duration) pane.Action {
	if !p.Busy(s) {
		return nil
	}
	p.Touch()
	defer func() { p.said = p.list.progress() }()
	if p.seeks != "" {
		return p.seek(s, budget)
	}
	p.list.work(pane.Within(budget, s.RealTime))
	if p.moved && p.focused && !p.list.unsure {
		return p.selection(s)
	}
	return nil
}

// Click implements pane.Pane.
func (p *Events) Click(_, y int, s *pane.Scene) (pane.Action, bool) {
	p.follow(s)
	if y -= headRows; y < 0 || y >= len(p.list.rows) {
		return nil, false
	}
	p.seeks = ""
	p.list.goTo(p.list.rows[y])
	return p.selection(s), true
}

// Wheel implements pane.Pane. It moves the cursor only if it would leave the screen.
func (p *Events) Wheel(lines int, s *pane.Scene) pane.Action {
	p.follow(s)
	p.Touch()
	l, until := &p.list, pane.Within(keyBudget, s.RealTime)
	toward, row, edge := pane.Down, len(l.rows)-1, l.at
	if lines < 0 {
		toward, row = pane.Up, 0
	}
	if len(l.rows) > 0 {
		edge = l.rows[row]
	}
	if far := p.leave(toward, edge, s, until); far != nil {
		return far
	}
	if l.scroll(lines, until) {
		return p.selection(s)
	}
	return nil
}

// Copy implements pane.Pane. It returns the event's number, its time and what happened.
func (p *Events) Copy(s *pane.Scene) string {
	p.follow(s)
	if !p.list.has() {
		return ""
	}
	e := p.list.t.Event(p.list.at)
	return strconv.FormatUint(e.Seq, 10) + " " + p.list.t.Stamp(e.At) + " " + grid.Clean(p.list.t.Describe(p.list.at, false))
}
