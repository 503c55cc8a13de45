package html

import (
	"cmp"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/states"
	"raftscope/replay"
	"raftscope/sm"
)

// timeAxis is the time that a tree shows.
type timeAxis struct {
	latency.TimeAxis
	Ticks []axisTick // at equal distances; the end of the axis has none
	Note  string
}

type axisTick struct {
	Text  string
	Pause bool // up to the next one
}

// ticksMax is the largest number of ticks. tree.css has a class for each number.
const ticksMax = 8

// axisOf returns the axis for the rows of a tree.
func (b *pageBuilder) axisOf(rows []*treeRow) timeAxis {
	var machines []replay.MachineView
	for _, r := range rows {
		machines = append(machines, r.m)
	}
	a := timeAxis{TimeAxis: latency.AxisOf(b.v, machines)}
	if a.Sections != nil {
		for _, s := range a.Sections {
			a.Ticks = append(a.Ticks, axisTick{a.Label(s), s.Pause})
		}
		a.Note = latency.FoldNote
		return a
	}

	needed := a.Length
	step := human.Step((needed + ticksMax - 1) / ticksMax)
	for a.Length = 0; a.Length < needed; a.Length += step {
		a.Ticks = append(a.Ticks, axisTick{Text: human.UnitOf(needed).Tick(a.Length, step)})
	}
	return a
}

func (a timeAxis) at(t sm.Time) percent { return percent(100 * min(max(a.Place(t), 0), 1)) }

// barSegment is the part of a bar in which a machine was in one state.
type barSegment struct {
	X, Width percent
	Class    string
	State    string
	Took     string
}

// End returns the right edge.
func (p barSegment) End() percent { return p.X + p.Width }

// Caption returns the state, if it fits into the piece on a wide screen. It only adds a duration that also fits on a phone.
func (p barSegment) Caption() string {
	return cmp.Or(fitting(p.State+" "+p.Took, p.Width, 2.3), fitting(p.State, p.Width, 1.25))
}

// IsWide reports whether the caption also fits on a phone.
func (p barSegment) IsWide() bool { return fitting(p.State, p.Width, 2.3) != "" }

// IsLine reports whether the piece is a message on its way, with room for an arrow.
func (p barSegment) IsLine() bool {
	return p.Class == classes[latency.Network] && p.Width >= arrowMin || p.Class == classLost || p.Class == classFlying
}

// The classes of a bar that reaches beyond the axis.
const (
	beginsLater = "later"
	endsLater   = "continues"
)

// The classes of a message without a head.
const (
	classFlying = "flying"
	classLost   = "lost"
)

// classBrief is the class of a state that is too short for a box.
const classBrief = "tally"

// The narrowest pieces. Work is visible even if it is very short, but a narrow hollow box would look solid.
const (
	workMin  percent = 0.3
	waitMin  percent = 0.7
	arrowMin percent = 2
)

// piecesOf returns the bar of a machine, and its class if it reaches beyond the axis.
func (b *pageBuilder) piecesOf(m replay.MachineView, a timeAxis) (all []barSegment, beyond string) {
	_, end := latency.BarEnd(b.v, m, a.From)
	if m.Born()-a.From > a.Length {
		return nil, beginsLater
	}

	var losses []barSegment // they come last, so that the sender's wait does not cover them
	latency.SpansOf(b.v, m, end, func(s latency.BarSpan) {
		p := barSegment{a.at(s.From), a.at(s.To) - a.at(s.From), classes[s.Class], cleanLabel(s.Word(m)), human.Duration(s.To - s.From)}
		endsOnAxis := s.To-a.From <= a.Length
		if s.Tip.IsLost() && endsOnAxis {
			losses = append(losses, barSegment{p.End() - workMin, workMin, classLost, "lost after", p.Took})
		}
		if p.Width <= 0 || len(all) == listMax {
			return
		}

		switch hasHead := s.Tip == facts.LegArrived && endsOnAxis; {
		case s.Class == latency.Waiting && p.Width < waitMin:
			p.Class = classBrief
		case s.Class == latency.Network && !hasHead:
			p.Class = classFlying
		}
		p.Width = max(p.Width, workMin)
		all = append(all, p)
	})
	all = append(all, losses...)

	if len(all) == 0 { // it was over too soon to be seen
		all = []barSegment{{a.at(m.Born()), workMin, classBrief, cleanLabel(states.Name(m.Kind(), m.State())), human.Duration(end - m.Born())}}
	}
	if end-a.From > a.Length {
		beyond = endsLater
	}
	return all, beyond
}
