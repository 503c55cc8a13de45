package draw

import (
	"math"
	"slices"
	"strings"

	"raftscope/internal/explain/sequence"
	"raftscope/sm"
)

// sameMoment is how far apart equal messages can be sent and still share their words.
const sameMoment sm.Time = 1e6

// drawLabels writes the words of the messages along their arrows, next to their senders. They never touch another text.
func (p *messagesPicture) drawLabels() {
	taken := slices.Collect(p.Texts())
	for i := range p.arrows {
		if a := &p.arrows[i]; a.Fate == sequence.Lost || a.Fate == sequence.Held { // its end has a sign as large as a letter
			taken = append(taken, newText(a.to.X, a.to.Y+5, "X", Style{Size: 14, Align: Center}))
		}
	}
	for i := range p.arrows {
		if a := &p.arrows[i]; a.Text != "" && !p.isRepeated(i) {
			if l, ok := p.place(a, taken); ok {
				p.Text(l.At.X, l.At.Y, l.Text, l.Style)
				taken = append(taken, l)
			}
		}
	}
}

// place finds the place for the words of a message that the fewest lines cross. It returns false if there is no room.
func (p *messagesPicture) place(a *laneArrow, taken []Text) (best Text, ok bool) {
	fewest := math.MaxInt
	for _, l := range a.places() {
		if touches(&l, taken, 1) {
			continue
		}
		crossed := p.linesThrough(&l, a)
		if touches(&l, taken, 6) {
			crossed++ // they would read like one text
		}
		if crossed < fewest {
			best, fewest = l, crossed
		}
	}
	if fewest > 0 {
		best.Halo = Paper
	}
	return best, fewest < math.MaxInt
}

// isRepeated reports whether another message says the same, for example to another node. The flattest arrow gets the words.
func (p *messagesPicture) isRepeated(i int) bool {
	a := &p.arrows[i]
	if a.Answer || a.rest {
		return false
	}
	for _, step := range []int{-1, 1} {
		for k := i + step; k >= 0 && k < len(p.arrows); k += step {
			b := &p.arrows[k]
			if max(a.Sent-b.Sent, b.Sent-a.Sent) > sameMoment {
				break
			}
			same := !b.Answer && !b.rest && b.From == a.From && b.Text == a.Text && (b.to.X > b.from.X) == (a.to.X > a.from.X)
			if same && (b.slope() < a.slope() || b.slope() == a.slope() && k < i) {
				return true
			}
		}
	}
	return false
}

func (a *laneArrow) slope() float64 { return math.Abs((a.to.Y - a.from.Y) / (a.to.X - a.from.X)) }

// places returns where the words of a message could be, the best one first: above the arrow, then on it.
func (a *laneArrow) places() (all []Text) {
	room := min(a.room, math.Abs(a.to.X-a.from.X))
	dx, dy := a.to.X-a.from.X, a.to.Y-a.from.Y
	style := Style{Size: 12, Align: Center, Turn: math.Atan(dy / dx)}
	switch {
	case a.Refused:
		style.Role = Bad
	case a.Answer:
		style.Role = Soft
	}
	text := style.Cut(a.Text, room-12)
	half := style.Width(text)/2 + 6
	sin, cos := math.Sincos(style.Turn)
	for _, off := range []float64{-5, 4} { // from the arrow to the baseline
		if off > 0 {
			style.Halo = Paper
		}
		for _, part := range []float64{0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74} {
			away := max(half, min(part*room, room-half)) / math.Abs(dx)
			all = append(all, newText(a.from.X+dx*away-sin*off, a.from.Y+dy*away+cos*off, text, style))
		}
	}
	return all
}

// touches reports whether there are fewer than some spaces between a text and another one.
func touches(t *Text, taken []Text, spaces int) bool {
	room := strings.Repeat(" ", spaces)
	wide := newText(t.At.X, t.At.Y, room+t.Text+room, t.Style)
	for i := range taken {
		if wide.Touches(&taken[i]) {
			return true
		}
	}
	return false
}

// linesThrough counts the lines that cross the words of a message, besides its own arrow.
func (p *messagesPicture) linesThrough(words *Text, own *laneArrow) (n int) {
	for i := range p.faults {
		if y := p.faults[i].y; words.IsCrossed(Pt(0, y), Pt(p.W, y)) {
			n++
		}
	}
	for i := range p.arrows {
		if a := &p.arrows[i]; a != own && words.IsCrossed(a.from, a.to) {
			n++
		}
	}
	return n
}
