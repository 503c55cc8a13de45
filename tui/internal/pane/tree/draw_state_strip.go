package tree

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/states"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// stateStrip lists the states that a machine has been in, and then the usual way onward:
//
//	disk write on n2  start ─▶ pending ─▶ writing ● 1.20 ms ─▷ done
//
// An entry's states are milestones, and a bare duration after "stored" reads as a moment. So its strip has the moments:
//
//	entry 3 on n2  created ─▶ stored ● at 3.88 ms ─▷ committed ─▷ applying ─▷ applied
type stateStrip struct {
	machine replay.MachineView
	title   string
	fields  string // after the states
	visits  []states.Visit
	skipped bool // there were earlier visits
	onward  []sm.State

	isForgotten bool // see replay.CopyLoss

	zero       sm.Time // of the axis
	hasMoments bool    // it says when each state began. An entry that the root has not caused has durations

	hasNode, hasShafts bool
	untimed            sm.Time // visits with a span up to this have no time
}

// visitsMax limits a strip. A node can change its role any number of times.
const visitsMax = 12

// fieldsWidth is the width of a screen from which the strip of an AppendEntries has its fields.
const fieldsWidth = 120

// DrawStates draws the strip of the line under the cursor on a canvas of one row. It reports false if there is none. A request has its
// check marks instead.
func (t *Tree) DrawStates(c grid.Canvas, s *pane.Scene) bool {
	if s.Subject == 0 {
		return false
	}
	t.prepare(s)
	if len(t.rows) == 0 {
		return false
	}
	m := t.v.Of(t.machineAt(t.list.At))
	if isRequest := t.request.HasProgress && t.list.At == t.lineOf(0); isRequest || !m.Known() {
		return false
	}

	st := stateStrip{machine: m, title: strings.TrimSpace(t.labels.of(s, m).What), onward: states.Onward(m), hasNode: true, hasShafts: true}
	_, st.isForgotten = facts.ForgottenAt(t.v, m)
	st.zero = t.axis.zero
	if t.size.W >= fieldsWidth {
		st.fields = fieldsOf(m)
	}
	st.hasMoments = facts.IsKind(m, catalog.Entry) && s.Zero(m).Born() == st.zero || t.showsTracedRemoval(m)
	for visit := range states.Visits(t.v, m) {
		if facts.InLesson(t.v) && isPassedBarrier(m, visit) {
			continue
		}
		if len(st.visits) == visitsMax {
			st.skipFirst()
		}
		st.visits = append(st.visits, visit)
	}

	w, _ := c.Size()
	for st.width(s) > w {
		if !st.shorten() {
			break
		}
	}

	x := 0
	st.each(s, func(style grid.Style, text string) { x = c.Cut(x, 0, w-x, style, text) })
	return true
}

// isPassedBarrier reports whether a truncation has not had to wait for earlier disk operations.
func isPassedBarrier(m replay.MachineView, visit states.Visit) bool {
	return m.Kind().StateName(visit.State) == catalog.AwaitBarrier && !visit.Last && visit.Took() == 0
}

// fieldsOf returns what a follower checks in an AppendEntries, as far as that is recorded. It is empty for other machines.
func fieldsOf(m replay.MachineView) string {
	term := m.Number(catalog.AttrTerm)
	if !facts.IsKind(m, catalog.AppendRPC) || term == 0 {
		return ""
	}

	fields := fmt.Sprint("term ", term)
	if index := m.Number(catalog.AttrPrevIndex); index > 0 {
		fields += fmt.Sprint(", after entry ", index)
	}
	if previous := m.Number(catalog.AttrPrevTerm); previous > 0 {
		fields += fmt.Sprint(" of term ", previous)
	}
	if commit, isRecorded := m.Attr(catalog.AttrCommit); isRecorded {
		fields += fmt.Sprint(", commit index ", commit.Num)
	}
	return fields
}

func (st *stateStrip) skipFirst() {
	st.visits = slices.Delete(st.visits, 0, 1)
	st.skipped = true
}

// shorten leaves out what matters least. It returns false if only the present state is left.
func (st *stateStrip) shorten() bool {
	switch {
	case st.hasNode:
		st.hasNode = false
	case st.hasShafts:
		st.hasShafts = false
	case st.title != "": // the cursor shows whose states they are
		st.title = ""
	case len(st.onward) > 1:
		st.onward = st.onward[:len(st.onward)-1]
	case st.shortestTimed() > 0:
		st.untimed = st.shortestTimed()
	case len(st.visits) > 1:
		st.skipFirst()
	default:
		return false
	}
	return true
}

// span returns how much time the number of a visit accounts for. Without room, the numbers of the shortest spans go first.
func (st *stateStrip) span(i int) sm.Time {
	if st.hasMoments {
		return st.visits[i].From - st.visits[max(0, i-1)].From
	}
	return st.visits[i].Took()
}

// shortestTimed returns the shortest span that has a number, or 0.
func (st *stateStrip) shortestTimed() (least sm.Time) {
	for i := range st.visits {
		if span := st.span(i); span > st.untimed {
			least = min(cmp.Or(least, span), span)
		}
	}
	return least
}

func (st *stateStrip) width(s *pane.Scene) (w int) {
	st.each(s, func(_ grid.Style, text string) { w += grid.Width(text) })
	return w
}

// each calls put with the pieces of the strip, from left to right.
func (st *stateStrip) each(s *pane.Scene, put func(grid.Style, string)) {
	m := st.machine
	arrow := func(style grid.Style, head string) {
		put(style, " ")
		if st.hasShafts {
			put(style, string(theme.Shaft))
		}
		put(style, head)
	}

	if st.title != "" {
		put(theme.Soft, st.title)
		if st.hasNode && m.Node() != "" && !catalog.IsMessage(m.Kind().Ordinary()) && !facts.IsKind(m, catalog.Node) {
			put(theme.Soft, " on "+s.NodeName(m.Node(), nameMax))
		}
		put(theme.Soft, "  ")
	}
	if st.skipped {
		put(theme.Soft, string(grid.Ellipsis))
	}

	for i, visit := range st.visits {
		switch {
		case i == 0 && !st.skipped:
		case visit.Failed:
			arrow(theme.Bad, string(theme.Head)+" ")
		default:
			arrow(theme.Good, string(theme.Head)+" ")
		}
		st.putVisit(visit, put)
		if st.span(i) > st.untimed {
			put(theme.Soft, st.timeOf(visit))
		}
	}

	if st.isForgotten {
		arrow(theme.Bad, string(theme.Head)+" ")
		put(theme.Strong, "lost "+string(theme.Now))
	} else if latency.IsDoneBeforeCrash(m) {
		arrow(theme.Good, string(theme.Head)+" ")
		put(theme.Strong, strings.ToLower(catalog.Done)+" "+string(theme.Now))
	} else if m.Abandoned() && !m.Kind().Is(m.State(), sm.Final) {
		put(theme.Soft, ", and no further")
	}
	for _, next := range st.onward {
		arrow(theme.Soft, string(theme.Untaken)+" ")
		put(theme.Soft, stateName(m, next))
	}
	if st.fields != "" {
		put(theme.Ink, "   "+st.fields)
	}
}

func (st *stateStrip) putVisit(visit states.Visit, put func(grid.Style, string)) {
	m := st.machine
	name := stateName(m, visit.State)
	switch {
	case !visit.Last, st.isForgotten, m.Abandoned() && !visit.Rests:
		put(theme.Ink, name)
	case m.IsHeld() && m.Open():
		put(theme.Strong, name+", held "+string(theme.Now))
	default:
		put(theme.Strong, name+" "+string(theme.Now))
	}
}

func (st *stateStrip) timeOf(visit states.Visit) string {
	switch {
	case st.hasMoments:
		return " at " + human.Duration(visit.From-st.zero)
	case facts.IsKind(st.machine, catalog.Entry):
		return " for " + human.Duration(visit.Took())
	}
	return " " + human.Duration(visit.Took())
}
