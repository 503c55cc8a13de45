package join

import (
	"slices"
	"sort"
	"time"
)

// lifeClock maps the times of a life to the axis, the time that all lives share. It never falls.
type lifeClock struct {
	knots []clockKnot // both of their times rise; there is at least one
	hint  int         // where the last search ended

	isExact bool // it is the clock of the axis
}

// clockKnot is a moment whose time on the axis is known. Between two knots, the clock runs at a steady speed.
type clockKnot struct {
	own, axis time.Duration
	margin    time.Duration
	paused    time.Duration // for how long the clock was stopped between the first knot and this one
}

// at returns the time on the axis for a time of the life.
func (c *lifeClock) at(own time.Duration) time.Duration {
	at, _ := c.read(own)
	return at
}

// read is at, and also returns how far the result may be off.
func (c *lifeClock) read(own time.Duration) (at, margin time.Duration) {
	i := c.find(own)
	k := &c.knots[i]
	since := own - k.own
	if c.isExact {
		return k.axis + since, 0
	}
	if since < 0 || i == len(c.knots)-1 {
		return k.axis + since, k.margin + scale(since.Abs(), rateUsual)
	}
	next := &c.knots[i+1]
	length, margin := next.own-k.own, max(k.margin, next.margin)
	gain := next.axis - k.axis - length
	if next.paused > k.paused {
		// The pause is somewhere in between. Steps that come too early are harmless: they wait for their causes.
		return k.axis + since, margin + gain
	}
	margin += scale(min(since, length-since), 2*wander) + max(gain.Abs()-k.margin-next.margin-scale(length, rateUsual), 0)
	return min(k.axis+since+scale(gain, float64(since)/float64(length)), next.axis), margin
}

// find returns the index of the last knot at or before a time, or 0.
func (c *lifeClock) find(own time.Duration) int {
	if i := c.hint; c.knots[i].own > own || i+1 < len(c.knots) && c.knots[i+1].own <= own {
		c.hint = max(sort.Search(len(c.knots), func(i int) bool { return c.knots[i].own > own })-1, 0)
	}
	return c.hint
}

// lifeTime is the inverse of at. It also returns for how long the clock had been stopped by then.
func (c *lifeClock) lifeTime(axis time.Duration) (own, paused time.Duration) {
	i := max(sort.Search(len(c.knots), func(i int) bool { return c.knots[i].axis > axis })-1, 0)
	k := &c.knots[i]
	since := axis - k.axis
	if since < 0 || i == len(c.knots)-1 {
		return k.own + since, k.paused
	}
	next := &c.knots[i+1]
	part := float64(since) / float64(next.axis-k.axis)
	return k.own + scale(next.own-k.own, part), k.paused + scale(next.paused-k.paused, part)
}

func (c *lifeClock) first() *clockKnot { return &c.knots[0] }
func (c *lifeClock) last() *clockKnot  { return &c.knots[len(c.knots)-1] }

// shareOneClock reports whether all lives have said that they read the same clock, as the nodes of a test do.
func shareOneClock(lives []*serverLife) bool {
	return !slices.ContainsFunc(lives, func(l *serverLife) bool { return l.shared.Name == "" || l.shared.Name != lives[0].shared.Name })
}

// exactAxis is buildAxis for lives with one clock. Each cluster is a group.
func exactAxis(lives []*serverLife) (groups []*lifeGroup) {
	for _, l := range lives {
		i := slices.IndexFunc(groups, func(g *lifeGroup) bool { return !areApart(g.reference, l) })
		if i < 0 {
			i = len(groups)
			groups = append(groups, &lifeGroup{reference: l})
		}

		l.group = groups[i]
		l.group.lives = append(l.group.lives, l)
		l.tied = true
		l.clock = lifeClock{knots: []clockKnot{{axis: l.shared.Start}}, isExact: true}
	}
	return groups
}
