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

// pin is an event of the table that the overview marks.
type pin struct {
	Row      string // its ID
	At, Text string
	Mark     mark
	event    int
	time     sm.Time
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
func (b *builder) overview(n *run, pins []pin) *lanes {
	if n.statuses == nil {
		return nil
	}
	scale, nodes := n.statuses.ruler, n.statuses.nodes
	o := &lanes{Lanes: make([]lane, len(nodes)+1)}
	for i, node := range nodes {
		o.Lanes[i].Node = short(node)
		for c := range columns {
			o.Lanes[i].extend(c, n.statuses.at(c, i))
		}
	}
	o.Ticks = b.ticks(scale)
	slices.SortStableFunc(pins, func(x, y pin) int { return slices.Index(pinOrder, x.Mark) - slices.Index(pinOrder, y.Mark) })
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
		o.Lanes = append(o.Lanes, lane{Node: "writes", Spans: slow})
	}
	return o
}

// slowSpans returns the slow periods of a table, each with what its writes waited for.
func slowSpans(scale *overview.Ruler, t *periods.Table) (all []span) {
	for i := range t.Periods {
		p := &t.Periods[i]
		if !p.Slow {
			continue
		}
		from, to := scale.Column(p.From), scale.Column(p.To)
		text := short(cmp.Or(t.CellsOf(p).Waits, "slow"))
		all = append(all, span{atColumn(from), atColumn(max(to-from, 1)), status{Class: "slow", Text: text, Brief: mainWait(p)}})
	}
	return all
}

// ticks returns a tick at each round time. Their uneven distances show that the scale is not linear.
func (b *builder) ticks(scale *overview.Ruler) []tick {
	end := b.v.Now()
	step := human.Step(min(end/timesMax+1, math.MaxInt64/100))
	text := b.moment
	if !b.t.Records().TimesOfDay {
		text = func(at sm.Time) string { return human.UnitOf(end).Tick(at, step) }
	}
	room := func(text string) int { return 2*len(text) + 3 } // in columns
	all, free := []tick{{0, text(0)}}, room(text(0))
	for i := sm.Time(1); i <= min((end-1)/step, timesMax); i++ {
		c, label := scale.Column(i*step), text(i*step)
		if half := room(label) / 2; c-half < free || c+half > columns-room(b.moment(end)) {
			label = ""
		} else {
			free = c + half
		}
		all = append(all, tick{atColumn(c), label})
	}
	return append(all, tick{100, b.moment(end)})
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
