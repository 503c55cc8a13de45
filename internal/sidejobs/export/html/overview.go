package html

import (
	"cmp"
	"math"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/periods"
	"raftscope/replay/window/overview"
	"raftscope/sm"
)

// The size of the overview.
const (
	columns   = 240
	lanesMax  = 12
	timesMax  = 12
	markRoom  = 5  // columns that a mark needs on a wide screen
	phoneRoom = 14 // and on a phone
)

// overviewChart show the whole run, with a lane for each node.
type overviewChart struct {
	Lanes []overviewLane
	Ticks []overviewTick
}

type overviewLane struct {
	Node  string // empty for what happens to the whole cluster
	Spans []laneSpan
	Marks []laneMark
}

// laneSpan is a time in which a node had the same role, or a slow period.
type laneSpan struct {
	X, Width percent
	laneStatus
}

// overviewPin is an event of the table that the overview marks.
type overviewPin struct {
	Row      string // its ID
	At, Text string
	Mark     signClass
	event    int
	time     sm.Time
	node     string
}

// pinOrder is the order in which pins get room in a lane.
var pinOrder = []signClass{markBad, markFault, markRemoved, markWarning}

type laneMark struct {
	X percent
	overviewPin
	Crowded bool // a phone has no room for it
	column  int
}

type overviewTick struct {
	X    percent
	Text string // empty if there is no room
}

func atColumn(c int) percent { return percent(100 * float64(c) / columns) }

// overview returns nil if the run has no time or no roles.
func (b *pageBuilder) overview(n *runScan, pins []overviewPin) *overviewChart {
	if n.statuses == nil {
		return nil
	}
	scale, nodes := n.statuses.ruler, n.statuses.nodes
	o := &overviewChart{Lanes: make([]overviewLane, len(nodes)+1)}
	for i, node := range nodes {
		o.Lanes[i].Node = cleanLabel(node)
		for c := range columns {
			o.Lanes[i].extend(c, n.statuses.at(c, i))
		}
	}
	o.Ticks = b.ticks(scale)
	slices.SortStableFunc(pins, func(x, y overviewPin) int { return slices.Index(pinOrder, x.Mark) - slices.Index(pinOrder, y.Mark) })
	for _, p := range pins {
		i := slices.Index(nodes, p.node)
		if i < 0 {
			i = len(nodes)
		}
		o.Lanes[i].mark(scale.Column(p.time), p)
	}
	if len(o.Lanes[len(nodes)].Marks) == 0 {
		o.Lanes = o.Lanes[:len(nodes)]
	}
	if slow := slowSpans(scale, &n.table); len(slow) > 0 {
		o.Lanes = append(o.Lanes, overviewLane{Node: "writes", Spans: slow})
	}
	return o
}

// slowSpans returns the slow periods of a table, each with what its writes waited for.
func slowSpans(scale *overview.Ruler, t *periods.Table) (all []laneSpan) {
	for i := range t.Periods {
		p := &t.Periods[i]
		if !p.Slow {
			continue
		}
		from, to := scale.Column(p.From), scale.Column(p.To)
		text := cleanLabel(cmp.Or(t.CellsOf(p).Waits, "slow"))
		all = append(all, laneSpan{atColumn(from), atColumn(max(to-from, 1)), laneStatus{Class: "slow", Text: text, Brief: mainWait(p)}})
	}
	return all
}

// ticks returns a tick at each round time. Their uneven distances show that the scale is not linear.
func (b *pageBuilder) ticks(scale *overview.Ruler) []overviewTick {
	end := b.v.Now()
	step := human.Step(min(end/timesMax+1, math.MaxInt64/100))
	text := b.moment
	if !b.t.Records().TimesOfDay {
		text = func(at sm.Time) string { return human.UnitOf(end).Tick(at, step) }
	}
	room := func(text string) int { return 2*len(text) + 3 } // in columns
	all, free := []overviewTick{{0, text(0)}}, room(text(0))
	for i := sm.Time(1); i <= min((end-1)/step, timesMax); i++ {
		c, label := scale.Column(i*step), text(i*step)
		if half := room(label) / 2; c-half < free || c+half > columns-room(b.moment(end)) {
			label = ""
		} else {
			free = c + half
		}
		all = append(all, overviewTick{atColumn(c), label})
	}
	return append(all, overviewTick{100, b.moment(end)})
}

// extend adds a column to a lane.
func (l *overviewLane) extend(column int, s laneStatus) {
	if last := len(l.Spans) - 1; last < 0 || l.Spans[last].laneStatus != s {
		l.Spans = append(l.Spans, laneSpan{X: atColumn(column), laneStatus: s})
	}
	last := &l.Spans[len(l.Spans)-1]
	last.Width = atColumn(column+1) - last.X
}

// mark adds the sign of a pin, if there is room.
func (l *overviewLane) mark(column int, of overviewPin) {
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
func (o *overviewChart) Has(class string) bool {
	return slices.ContainsFunc(o.Lanes, func(l overviewLane) bool {
		return slices.ContainsFunc(l.Spans, func(s laneSpan) bool { return s.Class == class || s.Cut && class == "cut" }) ||
			slices.ContainsFunc(l.Marks, func(m laneMark) bool { return m.Mark == signClass(class) })
	})
}

// Caption returns the words that fit into a span on a wide screen.
func (s laneSpan) Caption() string {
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
	return cleanLabel(p.Waits[0].Awaited())
}
