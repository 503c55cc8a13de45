package draw

import (
	"math"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/sequence"
)

// laneArrow is a message in the picture.
type laneArrow struct {
	*sequence.Message
	from, to Point
	room     float64 // for its words, next to the sender
	rest     bool    // it only shows how the message arrives, see split
}

// drawArrows draws the ways of all messages, without their words.
func (p *messagesPicture) drawArrows() {
	for i := range p.Messages {
		a := p.arrow(&p.Messages[i])
		if a.Fate == sequence.Arrived && a.to.Y-a.from.Y > steepMax {
			sent, arrives := a.split(p.gap)
			p.arrows = append(p.arrows, sent, arrives)
		} else {
			p.arrows = append(p.arrows, a)
		}
	}
	for i := range p.arrows {
		p.drawArrow(&p.arrows[i])
	}
}

func (p *messagesPicture) drawArrow(a *laneArrow) {
	role, width := Ink, 1.6
	if a.Answer {
		role, width = Soft, 1.1
	}
	if a.Refused || a.Fate == sequence.Lost {
		role = Bad
	}
	switch a.Fate {
	case sequence.Arrived:
		p.Arrow(role, width, a.from, a.to)
	case sequence.Flying:
		p.Dashed(role, width, a.from, a.to)
	case sequence.Held:
		p.Line(role, width, a.from, a.to)
		for _, x := range []float64{-2.5, 2.5} { // a pause sign
			p.Upright(role, 2.5, a.to.X+x, a.to.Y-6, a.to.Y+6)
		}
	case sequence.Unseen:
		p.Line(role, width, a.from, a.to)
		p.Text(a.to.X+math.Copysign(6, a.to.X-a.from.X), a.to.Y+5, "?", Style{Size: 14, Role: role, Align: Center})
	case sequence.Lost:
		p.Line(role, width, a.from, a.to)
		p.Cross(role, a.to, 6)
	}
}

const (
	steepMax    = 300.0 // how far down the arrow of a message can lead
	unknownDrop = 16.0  // the same if it is not known when the message arrives
	unknownPart = 0.6   // of the last gap, which is how far such an arrow leads
)

// arrow returns the way of a message, from the lane of its sender to that of its receiver.
func (p *messagesPicture) arrow(m *sequence.Message) laneArrow {
	from, to := p.lane(m.From), p.lane(m.To)
	a := laneArrow{Message: m, room: p.gap, from: Point{X: p.left(from) + laneWidth}, to: Point{X: p.left(to) - edgeWidth}}
	if from > to {
		a.from.X, a.to.X = p.left(from), p.left(to)+laneWidth+edgeWidth
	}
	a.from.Y = p.clock.height(m.Sent)
	if m.Sent < p.From {
		a.enter()
	}
	if m.Fate == sequence.Arrived {
		a.to.Y = p.clock.height(m.Arrives)
		return a
	}
	a.to.X -= math.Copysign(p.gap*(1-unknownPart), a.to.X-a.from.X)
	a.to.Y = a.from.Y + unknownDrop
	return a
}

// enter begins the way of a message at the top of the picture, a little away from its sender.
func (a *laneArrow) enter() {
	const part = 0.25 // of the gap
	a.from.X += math.Copysign(a.room*part, a.to.X-a.from.X)
	a.room *= 1 - part
}

// split returns two arrows for a message that was on its way for long: how it leaves, and how it arrives. A single one
// would run across everything that happened in between.
func (a *laneArrow) split(gap float64) (sent, arrives laneArrow) {
	leaves, enters := *a.Message, *a.Message
	leaves.Fate = sequence.Flying
	enters.Text += ", after " + human.Duration(a.Arrives-a.Sent)
	way := math.Copysign(gap, a.to.X-a.from.X)
	sent = laneArrow{Message: &leaves, room: a.room, from: a.from, to: Pt(a.from.X+way*unknownPart, a.from.Y+unknownDrop)}
	arrives = laneArrow{Message: &enters, room: gap, from: Pt(a.to.X-way*0.9, a.to.Y-unknownDrop/2), to: a.to, rest: true}
	return sent, arrives
}
