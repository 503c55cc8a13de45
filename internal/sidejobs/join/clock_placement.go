package join

import (
	"cmp"
	"errors"
	"slices"
	"time"
)

// align gives each life its clock and its ending, and puts the lives of each server in order.
func (r *Run) align() error {
	groups, err := r.groups()
	if err != nil || len(r.lives) == 0 {
		return err
	}
	size := func(g *lifeGroup) (batches int) {
		for _, l := range g.lives {
			batches += len(l.batches)
		}
		return batches
	}
	if r.pin.life == nil {
		l := slices.MaxFunc(groups, func(g, h *lifeGroup) int { return size(g) - size(h) }).reference
		r.pin = axisPin{l, l.first().at, l.first().wall}
	}
	main := r.pin.life.group
	main.shift(r.pin.axis - r.pin.life.clock.at(r.pin.own))
	placed := map[*lifeGroup]bool{main: true}
	slices.SortStableFunc(groups, func(g, h *lifeGroup) int {
		return cmp.Or(cmp.Compare(g.reference.terms.now.term, h.reference.terms.now.term), cmp.Compare(g.reference.first().wall, h.reference.first().wall))
	})
	for _, g := range groups {
		if !placed[g] {
			g.place(placed)
			placed[g] = true
		}
	}
	for _, s := range r.roster.all() {
		slices.SortStableFunc(s.lives[s.begun:], func(a, b *serverLife) int { return cmp.Compare(a.begin(), b.begin()) })
		for i, l := range s.lives {
			var next *serverLife
			if i+1 < len(s.lives) {
				next = s.lives[i+1]
			}
			l.ending = endingOf(l, next)
		}
	}
	return nil
}

// groups gives each life a clock and a group.
func (r *Run) groups() ([]*lifeGroup, error) {
	if shareOneClock(r.lives) {
		return exactAxis(r.lives), nil
	}
	points, err := r.points()
	if err != nil {
		return nil, err
	}
	return buildAxis(r.lives, points), nil
}

// axisPin fixes the axis: a time of one life has this time on it. At first, that is the life's wall clock.
type axisPin struct {
	life      *serverLife
	own, axis time.Duration
}

// place puts a group on the axis by its wall clocks, because no message ties it to those that are placed.
func (g *lifeGroup) place(placed map[*lifeGroup]bool) {
	// Other lives of the same server say how wrong its wall clock is.
	by, nearest := g.reference.wallClockLead(g.reference.first().at), never
	g.siblings(placed, func(l, other *serverLife) {
		for _, own := range []time.Duration{other.first().at, other.last().until} {
			if distance := (other.wall(own) - l.first().wall).Abs(); distance < nearest {
				by, nearest = l.wallClockLead(l.first().at)-other.wallClockLead(own), distance
			}
		}
	})
	g.shift(by)
	// The wall clock may have stepped between two lives.
	least, most := -never, never
	g.siblings(placed, func(l, other *serverLife) {
		after, before := l.terms.canFollow(&other.terms), other.terms.canFollow(&l.terms)
		if after && before || l.terms.isFresh() && before || other.terms.isFresh() && after {
			after, before = after && l.begin() >= other.begin(), before && l.begin() < other.begin()
		}
		if after {
			least = max(least, other.end()-l.begin())
		} else if before {
			most = min(most, other.begin()-l.end())
		}
	})
	g.shift(max(min(0, most), least))
}

// siblings visits each life of g with each placed life of the same server.
func (g *lifeGroup) siblings(placed map[*lifeGroup]bool, visit func(l, other *serverLife)) {
	for _, l := range g.lives {
		for _, other := range l.server.lives {
			if placed[other.group] && !areApart(l, other) {
				visit(l, other)
			}
		}
	}
}

// wallClockLead returns how far the server's wall clock is ahead of the axis at a time of the life.
func (l *serverLife) wallClockLead(own time.Duration) time.Duration {
	return l.wall(own) - l.clock.at(own)
}

// checkLives fails if a server has two lives at the same time.
func (r *Run) checkLives() error {
	for _, s := range r.roster.all() {
		for i := 1; i < len(s.lives); i++ {
			a, b := s.lives[i-1], s.lives[i]
			end, endMargin := a.clock.read(a.last().until)
			begin, beginMargin := b.clock.read(b.first().at)
			if end-begin > endMargin+beginMargin+quietMax && (a.group == b.group || !b.terms.canFollow(&a.terms)) {
				return ranAtOnce(a, b)
			}
		}
	}
	return nil
}

// runMax is the longest run. It keeps sums of times far from an overflow.
const runMax = 100 * 365 * 24 * time.Hour

// setOrigin lets the run begin with its first step.
func (r *Run) setOrigin() error {
	r.origin = never
	for _, l := range r.lives {
		r.origin = min(r.origin, l.begin())
	}
	for _, l := range r.lives {
		if end := l.end(); r.origin < -runMax || end < l.begin() || end > wallMax || end > r.origin+runMax {
			return l.first().file.fail(errors.New("its times are out of range, expected a run of at most 100 years"))
		}
	}
	if l := r.lives[0]; !r.pin.life.listed {
		r.pin = axisPin{l, l.first().at, l.begin()}
	}
	return nil
}
