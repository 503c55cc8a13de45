package html

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/narrate"
	"raftscope/replay/survey"
	"raftscope/sm/catalog"
)

// The size of the overview.
const (
	columns   = 240
	lanesMax  = 12
	tickEvery = columns / 6 // columns
	markRoom  = 4           // columns that a mark needs
)

// overview shows the whole run, with a lane for each node.
type overview struct {
	Lanes []lane
	Ticks []tick
}

type lane struct {
	Node  string // empty for what happens to the whole cluster
	Spans []span
	Marks []laneMark
}

// span is a time in which a node had the same role.
type span struct {
	X, Width percent
	status
}

// status is what a lane shows of a node.
type status struct {
	Class string // leads, follows or down; empty if nothing is known
	Term  string // its class
	Text  string
	Cut   bool // the node is cut off or frozen
}

type laneMark struct {
	X percent
	line
	column int
}

type tick struct {
	X    percent
	Text string
}

func atColumn(c int) percent { return percent(100 * float64(c) / columns) }

// overview returns nil if the run has no time or no roles.
func (b *builder) overview(story []line) *overview {
	if b.v.Now() <= 0 || !b.t.HasRoles() && !b.t.Derived() {
		return nil
	}
	scale, nodes := survey.Scale{Run: b.v, Width: columns}, b.v.Roster()
	nodes = nodes[:min(len(nodes), lanesMax)]
	o := &overview{Lanes: make([]lane, len(nodes)+1)}
	for c, cell := range survey.NewOverview(b.t).Cells(scale) {
		then := scale.At(c)
		for i, node := range nodes {
			o.Lanes[i].Node = short(node)
			o.Lanes[i].extend(c, statusOf(then, node, cell))
		}
		if c%tickEvery == 0 && c > 0 {
			o.Ticks = append(o.Ticks, tick{atColumn(c), b.moment(then.Now())})
		}
	}
	o.Ticks = slices.CompactFunc(o.Ticks, func(x, y tick) bool { return x.Text == y.Text })
	o.Ticks = slices.Concat([]tick{{0, b.moment(0)}}, o.Ticks, []tick{{100, b.moment(b.v.Now())}})
	for _, l := range story {
		if l.Mark == markBad || l.Mark == markRemoved || l.Mark == markFault {
			i := slices.Index(nodes, l.node)
			if i < 0 {
				i = len(nodes)
			}
			o.Lanes[i].mark(scale.Column(b.t.At(l.Event+1)), l)
		}
	}
	if len(o.Lanes[len(nodes)].Marks) == 0 {
		o.Lanes = o.Lanes[:len(nodes)]
	}
	return o
}

func statusOf(then replay.View, node string, cell survey.Cell) status {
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

// mark adds the sign of a line, if there is room.
func (l *lane) mark(column int, of line) {
	if last := len(l.Marks) - 1; last < 0 || column >= l.Marks[last].column+markRoom {
		of.Text = replay.Clip(cmp.Or(of.Text, of.Command), 2*nameMax)
		l.Marks = append(l.Marks, laneMark{atColumn(column), of, column})
	}
}

// Has reports whether a class or a mark occurs, so that the legend must explain it.
func (o *overview) Has(class string) bool {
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
	role, _, _ := strings.Cut(s.Text, ",")
	return cmp.Or(fitting(s.Text, s.Width, 0.65), fitting(role, s.Width, 0.65))
}

// fitting returns a text if it fits into a width, and else nothing. letter is the width of a character.
func fitting(text string, width, letter percent) string {
	if percent(len(text)+2)*letter > width {
		return ""
	}
	return text
}
