package html

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/periods"
	"raftscope/internal/window/overview"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The size of the overview.
const (
	columns   = 240
	lanesMax  = 12
	timesMax  = 12
	markRoom  = 5  // columns that a mark needs on a wide screen
	phoneRoom = 14 // and on a phone
)

// lanes show the whole run, with a lane for each node.
type lanes struct {
	Lanes []lane
	Ticks []tick
}

type lane struct {
	Node  string // empty for what happens to the whole cluster
	Spans []span
	Marks []laneMark
}

// span is a time in which a node had the same role, or a slow period.
type span struct {
	X, Width percent
	status
}

// status is what a lane shows of a node.
type status struct {
	Class string // leads, follows, down or slow; empty if nothing is known
	Term  string // its class
	Text  string
	Brief string // for a span that is too narrow for Text
	Cut   bool   // the node is cut off or frozen
}

// pin is an event of the table that the overview marks.
type pin struct {
	Row      string // its ID
	At, Text string
	Mark     mark
	event    int
	node     string
}

// pinOrder is the order in which pins get room in a lane.
var pinOrder = []mark{markBad, markFault, markRemoved, markWarning}

type laneMark struct {
	X percent
	pin
	Crowded bool // a phone has no room for it
	column  int
}

type tick struct {
	X    percent
	Text string // empty if there is no room
}

func atColumn(c int) percent { return percent(100 * float64(c) / columns) }

// overview returns nil if the run has no time or no roles.
func (b *builder) overview(pins []pin, t *periods.Table) *lanes {
	if b.v.Now() <= 0 || !b.t.HasRoles() && !b.t.Derived() {
		return nil
	}
	scale, nodes := overview.Scale{Run: b.v, Width: columns}, atMost(lanesMax, b.v.Roster())
	o := &lanes{Lanes: make([]lane, len(nodes)+1)}
	for c, cell := range new(overview.Outline).Cells(scale) {
		then := scale.At(c)
		for i, node := range nodes {
			o.Lanes[i].Node = short(node)
			o.Lanes[i].extend(c, statusOf(then, node, cell))
		}
	}
	o.Ticks = b.ticks(scale)
	slices.SortStableFunc(pins, func(x, y pin) int { return slices.Index(pinOrder, x.Mark) - slices.Index(pinOrder, y.Mark) })
	for _, p := range pins {
		i := slices.Index(nodes, p.node)
		if i < 0 {
			i = len(nodes)
		}
		o.Lanes[i].mark(scale.Column(b.t.At(p.event+1)), p)
	}
	if len(o.Lanes[len(nodes)].Marks) == 0 {
		o.Lanes = o.Lanes[:len(nodes)]
	}
	if slow := b.slowSpans(scale, t); len(slow) > 0 {
		o.Lanes = append(o.Lanes, lane{Node: "writes", Spans: slow})
	}
	return o
}

// slowSpans returns the slow periods of a table, each with what its writes waited for.
func (b *builder) slowSpans(scale overview.Scale, t *periods.Table) (all []span) {
	for i := range t.Periods {
		p := &t.Periods[i]
		if !p.Slow {
			continue
		}
		from, to := b.column(scale, p.From), b.column(scale, p.To)
		text := short(cmp.Or(t.CellsOf(p).Waits, "slow"))
		all = append(all, span{atColumn(from), atColumn(max(to-from, 1)), status{Class: "slow", Text: text, Brief: mainWait(p)}})
	}
	return all
}

func (b *builder) column(scale overview.Scale, at sm.Time) int {
	return scale.Column(b.t.AtTime(at).Later(at))
}

// ticks returns a tick at each round time. Their uneven distances show that the scale is not linear.
func (b *builder) ticks(scale overview.Scale) []tick {
	end := b.v.Now()
	step := human.Step(min(end/timesMax+1, math.MaxInt64/100))
	text := b.moment
	if !b.t.Derived() {
		text = func(at sm.Time) string { return human.UnitOf(end).Tick(at, step) }
	}
	room := func(text string) int { return 2*len(text) + 3 } // in columns
	all, free := []tick{{0, text(0)}}, room(text(0))
	for i := sm.Time(1); i <= min((end-1)/step, timesMax); i++ {
		c, label := b.column(scale, i*step), text(i*step)
		if half := room(label) / 2; c-half < free || c+half > columns-room(b.moment(end)) {
			label = ""
		} else {
			free = c + half
		}
		all = append(all, tick{atColumn(c), label})
	}
	return append(all, tick{100, b.moment(end)})
}

func statusOf(then replay.View, node string, cell overview.Cell) status {
	n := then.Node(node)
	fault := narrate.FaultOn(then, n)
	s := status{Class: "follows", Term: termClass(n.Term), Text: fmt.Sprint(short(n.Role), ", term ", n.Term), Cut: fault != ""}
	switch down := narrate.Down(then, n); {
	case cell.Leader == node || n.Up && n.Role == catalog.Leader:
		term := n.Term
		if cell.Leader == node {
			term = cell.Term
		}
		s.Class, s.Term, s.Text = "leads", termClass(term), "leader"
		s.Brief = s.Text
		if term > 0 {
			s.Text += fmt.Sprint(", term ", term)
		}
	case then.Timeline().Derived():
		return status{}
	case down != "":
		return status{Class: "down", Text: down}
	}
	if s.Cut {
		s.Text += ", " + fault
	}
	return s
}

// extend adds a column to a lane.
func (l *lane) extend(column int, s status) {
	if last := len(l.Spans) - 1; last < 0 || l.Spans[last].status != s {
		l.Spans = append(l.Spans, span{X: atColumn(column), status: s})
	}
	last := &l.Spans[len(l.Spans)-1]
	last.Width = atColumn(column+1) - last.X
}

// mark adds the sign of a pin, if there is room.
func (l *lane) mark(column int, of pin) {
	crowded := false
	for _, m := range l.Marks {
		distance := max(column-m.column, m.column-column)
		if distance < markRoom {
			return
		}
		crowded = crowded || distance < phoneRoom && !m.Crowded
	}
	of.Text = human.Clip(of.Text, 2*nameMax)
	l.Marks = append(l.Marks, laneMark{atColumn(column), of, crowded, column})
}

// Has reports whether a class or a mark occurs, so that the legend must explain it.
func (o *lanes) Has(class string) bool {
	return slices.ContainsFunc(o.Lanes, func(l lane) bool {
		return slices.ContainsFunc(l.Spans, func(s span) bool { return s.Class == class || s.Cut && class == "cut" }) ||
			slices.ContainsFunc(l.Marks, func(m laneMark) bool { return m.Mark == mark(class) })
	})
}

// Caption returns the words that fit into a span on a wide screen.
func (s span) Caption() string {
	if s.Class == "follows" {
		return ""
	}
	return cmp.Or(fitting(s.Text, s.Width, 0.65), fitting(s.Brief, s.Width, 0.65))
}

// fitting returns a text if it fits into a width, and else nothing. letter is the width of a character.
func fitting(text string, width, letter percent) string {
	if percent(len(text)+2)*letter > width {
		return ""
	}
	return text
}

// mainWait names what the writes of a period waited for most, or returns "".
func mainWait(p *periods.Period) string {
	if len(p.Waits) == 0 {
		return ""
	}
	return short(p.Waits[0].Awaited())
}
