package join

import (
	"cmp"
	"slices"
	"time"
)

// lifeGroup is lives that messages tie together, directly or through others. Only their times can be compared.
type lifeGroup struct {
	lives     []*serverLife
	reference *serverLife // the one that has sent the most
}

func (g *lifeGroup) shift(by time.Duration) {
	for _, l := range g.lives {
		for i := range l.clock.knots {
			l.clock.knots[i].axis += by
		}
	}
}

// buildAxis gives each life a clock and a group. The groups still have to be placed.
//
// No single clock can be the axis, because followers do not talk to each other, and every server can die. So the axis follows the
// points from the first to the last, and advances like the clock of the leader at that time.
func buildAxis(lives []*serverLife, points []syncPoint) (groups []*lifeGroup) {
	queues, sent := map[*serverLife][]*syncPoint{}, map[*serverLife]int{}
	for i := range points {
		p := &points[i]
		queues[p.a], queues[p.b] = append(queues[p.a], p), append(queues[p.b], p)
		sent[p.sender()]++
	}
	for _, l := range lives {
		l.clock, l.group, l.tied = lifeClock{}, &lifeGroup{lives: []*serverLife{l}}, len(queues[l]) > 0
		slices.SortStableFunc(queues[l], func(p, q *syncPoint) int { return cmp.Compare(p.on(l), q.on(l)) })
	}
	inOrder(lives, queues, addPoint)
	for _, l := range lives {
		if len(l.clock.knots) == 0 {
			l.clock.knots = []clockKnot{{own: l.first().at}}
		}
		g := l.group
		if g.reference == nil {
			groups = append(groups, g)
		}
		if g.reference == nil || sent[l] > sent[g.reference] {
			g.reference = l
		}
	}
	return groups
}

func (p *syncPoint) sender() *serverLife {
	if p.sent {
		return p.a
	}
	return p.b
}

func (p *syncPoint) other(l *serverLife) *serverLife {
	if l == p.a {
		return p.b
	}
	return p.a
}

func (p *syncPoint) on(l *serverLife) time.Duration {
	if l == p.a {
		return p.own[0]
	}
	return p.own[1]
}

// inOrder visits each point after the earlier ones of both its lives. Within their margins, points can form a cycle. It then leaves
// one of them out.
func inOrder(lives []*serverLife, queues map[*serverLife][]*syncPoint, visit func(*syncPoint)) {
	done, waiting := map[*syncPoint]bool{}, map[*serverLife]bool{}
	head := func(l *serverLife) *syncPoint {
		for ; len(queues[l]) > 0; queues[l] = queues[l][1:] {
			if !done[queues[l][0]] {
				return queues[l][0]
			}
		}
		return nil
	}
	for _, l := range lives {
		for stack := []*serverLife{l}; len(stack) > 0; {
			top := stack[len(stack)-1]
			p := head(top)
			switch {
			case p == nil:
			case head(p.other(top)) == p:
				visit(p)
				done[p] = true
			case waiting[p.other(top)]:
				done[p] = true
			default:
				waiting[top], stack = true, append(stack, p.other(top))
				continue
			}
			if waiting[top] = false; p == nil || len(stack) > 1 {
				stack = stack[:len(stack)-1]
			}
		}
	}
}

// pauseMin is the shortest pause that is told from an error of the clocks.
const pauseMin = 10 * time.Millisecond

// axisEstimate is where a life expects a point on the axis.
type axisEstimate struct {
	life      *serverLife
	own, axis time.Duration
	margin    time.Duration // with a usual drift since its last knot
	worst     time.Duration // with the largest drift
}

func (p *syncPoint) guess(l *serverLife) axisEstimate {
	if len(l.clock.knots) == 0 {
		return axisEstimate{life: l, own: p.on(l), margin: wallMax / 8}
	}
	k := l.clock.last()
	age := p.on(l) - k.own
	return axisEstimate{l, p.on(l), k.axis + age, k.margin + scale(age, rateUsual), k.margin + scale(age, rateMax)}
}

// addPoint adds a knot to both lives of p. One of them leads, and the other takes its time.
func addPoint(p *syncPoint) {
	lead, other := p.guess(p.sender()), p.guess(p.other(p.sender()))
	if lead.margin > other.margin+2*p.margin {
		lead, other = other, lead
	}
	if lead.life.group != other.life.group {
		lead.life.group.absorb(other.life.group, lead.axis-other.axis)
		other.axis = lead.axis
	} else if lead.margin+other.margin < p.margin/2 && (lead.axis-other.axis).Abs() <= p.margin {
		return // a slow request would spoil what is known
	}
	var paused time.Duration
	if (lead.axis - other.axis).Abs() > 2*(lead.worst+other.worst+p.margin)+pauseMin {
		// A monotonic clock stops while its machine is paused, but it never jumps ahead. So the later one is right.
		if lead.axis < other.axis {
			lead, other = other, lead
		}
		paused = lead.axis - other.axis
	}
	lead.life.clock.add(clockKnot{own: lead.own, axis: lead.axis})
	other.life.clock.add(clockKnot{own: other.own, axis: lead.axis, margin: p.margin, paused: paused})
}

// absorb moves the lives of another group into g, and shifts their clocks.
func (g *lifeGroup) absorb(other *lifeGroup, by time.Duration) {
	other.shift(by)
	for _, l := range other.lives {
		l.group = g
	}
	g.lives = append(g.lives, other.lives...)
}

// add appends k, unless the clock would have to stop or run backward for it. k.paused is the time since the last knot.
func (c *lifeClock) add(k clockKnot) {
	if len(c.knots) > 0 {
		last := c.last()
		if k.own <= last.own || k.axis-last.axis < (k.own-last.own+1)/2 {
			return
		}
		k.paused += last.paused
	}
	c.knots = append(c.knots, k)
}
