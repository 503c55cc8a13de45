package draw

import (
	"fmt"
	"slices"
	"sort"

	"raftscope/sm"
)

const (
	usualPace   = 17.0   // height of 1 ms
	slowPace    = 11.0   // the same in high pictures
	highClock   = 1000.0 // how high a picture is high
	tearHeight  = 34.0
	noteHeight  = 16.0 // of the words in a lane
	faultHeight = 14.0 // of a line of a fault's words
	faultRoom   = 12.0 // above the words of a fault
)

// laneClock says at which height each moment is. Time is elastic: it stretches where words need room, and is torn where
// nothing happens. But it never runs backwards.
type laneClock struct {
	top   float64   // of the lanes, where everything is that was before the picture
	at    []sm.Time // everything that happens, each time once
	y     []float64
	tears []int // positions in at of what happens after a tear
}

// height returns where a moment is.
func (c *laneClock) height(at sm.Time) float64 {
	i, found := slices.BinarySearch(c.at, at)
	switch {
	case i == len(c.at):
		return c.y[i-1]
	case found:
		return c.y[i]
	case i == 0:
		return c.top
	}
	part := float64(at-c.at[i-1]) / float64(c.at[i]-c.at[i-1])
	return c.y[i-1] + part*(c.y[i]-c.y[i-1])
}

// timeAt returns the last time that is not below a height. It returns false if the picture ends above that.
func (c *laneClock) timeAt(y float64) (sm.Time, bool) {
	i := sort.SearchFloat64s(c.y, y)
	if i == len(c.y) {
		return 0, false
	}
	return c.at[max(i-1, 0)], true
}

// layClock places everything that happens. If the picture gets high, time runs slower.
func (p *messagesPicture) layClock(top float64) {
	p.clock.top, p.clock.at = top, p.instants()
	p.stretch(usualPace)
	if p.isHigh() {
		p.stretch(max(slowPace, usualPace*highClock/(p.bottom-top)))
	}
}

// isHigh reports whether the names above the lanes are far from the end.
func (p *messagesPicture) isHigh() bool { return p.bottom-p.clock.top > highClock }

// instants returns when something happens.
func (p *messagesPicture) instants() []sm.Time {
	var all []sm.Time
	for _, n := range p.notes {
		all = append(all, n.At)
	}
	for _, f := range p.faults {
		all = append(all, f.At)
	}
	for _, w := range p.Work {
		all = append(all, w.From, w.To)
	}
	for _, m := range p.Messages {
		all = append(all, m.Sent, m.Arrives)
	}
	all = slices.DeleteFunc(all, func(at sm.Time) bool { return at < p.From || at > p.To })
	if len(all) == 0 {
		all = []sm.Time{p.From, p.To}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// stretch gives each moment its height. pace is the height of 1 ms.
func (p *messagesPicture) stretch(pace float64) {
	c := &p.clock
	c.y, c.tears = c.y[:0], c.tears[:0]
	free := make([]float64, max(1, len(p.nodes))) // where each lane has room for more words
	y := c.top + lanesAbove
	notes, faults := p.notes, p.faults
	for i, at := range c.at {
		if i > 0 {
			if pause := at - c.at[i-1]; pause > quietAfter {
				y = max(y, slices.Max(free)) + tearHeight
				c.tears = append(c.tears, i)
			} else {
				y += float64(pause) / 1e6 * pace
			}
		}
		now := 0
		for ; now < len(notes) && notes[now].At == at; now++ {
			y = max(y, free[notes[now].lane])
		}
		for ; len(faults) > 0 && faults[0].At == at; faults = faults[1:] {
			y = faults[0].place(y, free)
		}
		c.y = append(c.y, y)
		for i := range notes[:now] {
			n := &notes[i]
			n.y = max(y, free[n.lane])
			free[n.lane] = n.y + noteHeight
		}
		notes = notes[now:]
	}
	p.bottom = max(y, slices.Max(free)) + noteHeight
}

// place puts a fault at y, or below all words in the lanes. It returns where it is.
func (f *faultLine) place(y float64, free []float64) float64 {
	half := float64(len(f.words)-1) * faultHeight / 2
	f.y = max(y, slices.Max(free)+faultRoom+half)
	for lane := range free {
		free[lane] = f.y + faultRoom/2 + half
	}
	return f.y
}

// drawClock writes the time next to the lanes: in the run where it begins and after each tear, else since then.
func (p *messagesPicture) drawClock() {
	const step = 5e6
	c := &p.clock
	x := margin + clockWidth - 16
	tick := func(y float64, text string, style Style, role Role) float64 {
		style.Align = Right
		p.Text(x, y+4, text, style)
		p.Line(role, 1, Pt(x+5, y), Pt(x+12, y))
		return y
	}
	tears := append([]int{0}, c.tears...)
	for k, i := range tears {
		end := len(c.at) - 1
		if k+1 < len(tears) {
			end = tears[k+1] - 1
		}
		last := tick(c.y[i], seconds(c.at[i], 3), boldStyle, Ink)
		for n := sm.Time(1); n*step <= c.at[end]-c.at[i]; n++ { // a sum could overflow
			if y := c.height(c.at[i] + n*step); y > last+18 {
				last = tick(y, fmt.Sprintf("+%d\u00a0ms", n*step/1e6), Style{Size: 11.5, Role: Soft}, Edge)
			}
		}
	}
}

// drawTears draws a white zigzag across the lanes where time is torn.
func (p *messagesPicture) drawTears() {
	for _, i := range p.clock.tears {
		for lane := range p.nodes {
			p.tear(p.left(lane)-edgeWidth, p.left(lane)+laneWidth+edgeWidth, p.clock.y[i]-tearHeight/2, 8)
		}
	}
}

// tear draws a white zigzag. Its teeth have a width.
func (p *messagesPicture) tear(left, right, y, tooth float64) {
	var points []Point
	for x := left; x <= right; x += tooth {
		points = append(points, Pt(x, y+tooth*0.6*(float64(len(points)%2)-0.5)))
	}
	p.Line(Paper, tooth*0.75, points...)
}
