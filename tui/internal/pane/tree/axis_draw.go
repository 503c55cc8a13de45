package tree

import (
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// tickSpace is the smallest distance between two ticks.
const tickSpace = 5

// draw draws the labels and the moment on the screen, in the first row and from column x on.
func (a *timeAxis) draw(c grid.Canvas, x int) {
	if a.w < tickSpace {
		return
	}

	c = c.Sub(grid.Rect{X: x, W: a.w + 1, H: 1})
	if !a.folding.isFolded() {
		a.drawTicks(c, axisSegment{from: a.from, perColumn: (a.to - a.from) / sm.Time(a.w), w: a.w + 1}, a.to, 0)
	}
	for i, s := range a.folding.segments {
		until := a.to
		if i+1 < len(a.folding.segments) {
			until = a.folding.segments[i+1].from - 1
		}
		a.drawSegment(c, s, until)
	}

	// The rows have a line for the moment, so the label of a burst matters more.
	isInLabel := a.now > 0 && a.now < a.w && c.At(a.now-1, 0) != ' ' && c.At(a.now+1, 0) != ' '
	if a.now >= 0 && c.At(a.now, 0) == ' ' && !isInLabel {
		c.Rune(a.now, 0, theme.Strong, theme.Now)
	}
}

// label returns the shortest label of a burst.
func (a *timeAxis) label(from sm.Time) string {
	if from == a.zero {
		return "0 " + a.unit.Name
	}
	return a.unit.Text(from - a.zero)
}

func (a *timeAxis) drawSegment(c grid.Canvas, s axisSegment, until sm.Time) {
	if s.kind == band {
		c.Rune(s.x+(s.w-1)/2, 0, theme.Soft, theme.Pause)
		return
	}

	label := a.label(s.from)
	if long := label + " " + a.unit.Name; s.from > a.zero && len(long) <= s.w {
		label = long
	}
	free := c.Text(s.x, 0, theme.Soft, label) + 1

	// Among seconds, the ticks of a burst would need too many digits.
	if s.kind == diskBurst && a.one < 1e9 {
		a.drawTicks(c, s, until, free)
	}
}

// drawTicks labels the round times of a segment up to a time, from the column free on.
func (a *timeAxis) drawTicks(c grid.Canvas, s axisSegment, until sm.Time, free int) {
	step := human.Step(max(a.one/100, s.perColumn*tickSpace))
	if s.from > a.from { // its numbers are longer, and its label is rounded
		step = human.Step(max(2*a.one, s.perColumn*2*tickSpace))
	}

	var b [24]byte
	first := (s.from - a.zero + step - 1) / step * step
	for at := first; at <= until-a.zero; at += step {
		text := append(strconv.AppendFloat(b[:0], float64(at)/float64(a.one), 'f', -1, 64), ' ')
		if at == first && s.from == a.from {
			text = append(append(text, a.unit.Name...), ' ')
		}

		x := a.column(a.zero + at)
		coversNow := a.now >= 0 && x <= a.now+1 && x+len(text) > a.now
		if !coversNow && x >= free && x+len(text) <= s.x+s.w+1 {
			free = c.Text(x, 0, theme.Soft, string(text))
		}
	}
}

// shade marks the bands in a row that is drawn. The axis begins in column x.
func (a *timeAxis) shade(c grid.Canvas, x, y int) {
	for _, s := range a.folding.segments {
		if s.kind == band {
			c.Mark(x+s.x, y, s.w, grid.Shaded)
		}
	}
}

// hasOneUnit reports whether the last column has its unit in the heading. Next to many seconds, no unit also suits a disk write.
func (a *timeAxis) hasOneUnit() bool { return a.one < 1e9 }

// tookHeading returns the heading of the last column.
func (a *timeAxis) tookHeading() string {
	if a.hasOneUnit() {
		return a.unit.Name
	}
	return "took"
}

// formatDuration returns a duration for the last column. It has a unit if that of the heading would hide it, or if there is no heading.
func (a *timeAxis) formatDuration(d sm.Time) string {
	if isHidden := d < a.one/100; d > 0 && (isHidden || !a.hasOneUnit()) {
		return human.Duration(d)
	}
	if a.lacksHeading {
		return a.unit.Text(d) + " " + a.unit.Name
	}
	return a.unit.Text(d)
}
