package html

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
)

// axis is the time that a tree shows.
type axis struct {
	Ticks        []string // at equal distances; the end of the axis has none
	from, length sm.Time
}

// ticksMax is the largest number of ticks. tree.css has a class for each number.
const ticksMax = 8

// axisOf returns the axis for the rows of a tree.
func (b *builder) axisOf(rows []*row) axis {
	a := axis{from: rows[0].m.Born()}
	length := latency.AxisLength(b.v, len(rows), func(i int) replay.MachineView { return rows[i].m })
	step := human.Step((length + ticksMax - 1) / ticksMax)
	for ; a.length < length; a.length += step {
		a.Ticks = append(a.Ticks, human.UnitOf(length).Tick(a.length, step))
	}
	return a
}

func (a axis) at(t sm.Time) percent { return share(t-a.from, a.length) }

// piece is the part of a bar in which a machine was in one state.
type piece struct {
	X, Width percent
	Class    string
	State    string
	Took     string
}

// End returns the right edge.
func (p piece) End() percent { return p.X + p.Width }

// Caption returns the state, if it fits into the piece on a wide screen.
func (p piece) Caption() string { return fitting(p.State, p.Width, 1.25) }

// IsWide reports whether the caption also fits on a phone.
func (p piece) IsWide() bool { return fitting(p.State, p.Width, 2.3) != "" }

// IsLine reports whether the piece is a message on its way, with room for an arrow.
func (p piece) IsLine() bool {
	return p.Class == classes[latency.Network] && p.Width >= arrowMin || p.Class == classLost
}

// The classes of a bar that reaches beyond the axis.
const (
	beginsLater = "later"
	endsLater   = "continues"
)

// classLost is the class of a message that got no answer.
const classLost = "lost"

// The narrowest pieces. Work is visible even if it is very short, but a narrow hollow box would look solid.
const (
	workMin  percent = 0.3
	waitMin  percent = 0.7
	arrowMin percent = 2
)

// piecesOf returns the bar of a machine, and its class if it reaches beyond the axis.
func (b *builder) piecesOf(m replay.MachineView, a axis) (all []piece, beyond string) {
	_, end := latency.BarEnd(b.v, m, a.from)
	if m.Born()-a.from >= a.length {
		return nil, beginsLater
	}
	latency.BarSpans(m, end, nil, func(s latency.BarSpan) {
		p := piece{a.at(s.From), a.at(s.To) - a.at(s.From), classes[s.Class], short(s.Name), human.Duration(s.To - s.From)}
		if p.Width <= 0 || s.Class == latency.Waiting && p.Width < waitMin || len(all) == listMax {
			return
		}
		if p.Width = max(p.Width, workMin); s.Class == latency.Network && s.To == end && latency.Unanswered(b.v, m) {
			p.Class = classLost
		}
		all = append(all, p)
	})
	if len(all) == 0 { // it was over too soon to be seen
		all = []piece{{a.at(m.Born()), workMin, "tally", short(m.StateName()), human.Duration(end - m.Born())}}
	}
	if end-a.from > a.length {
		beyond = endsLater
	}
	return all, beyond
}
