package join

import "time"

// describeClocks sets what Server says about clocks.
func (r *Run) describeClocks() {
	for _, s := range r.roster.all() {
		var c Server
		if g := r.groupOf(s); g != nil {
			c = compareClocks(s, g)
		}
		r.roster.update(func() { s.ClockOf, s.Ahead, s.Drift, s.Margin = c.ClockOf, c.Ahead, c.Drift, c.Margin })
	}
}

// groupOf returns the group that says most about a server's clock, or nil if nothing ties it to another one.
func (r *Run) groupOf(s *knownServer) (best *lifeGroup) {
	for _, l := range s.lives {
		if l.tied && (best == nil || l.group == r.pin.life.group) {
			best = l.group
		}
	}
	return best
}

// compareClocks compares a server with the reference of a group, in all their lives in that group.
func compareClocks(s *knownServer, g *lifeGroup) Server {
	c := Server{ClockOf: g.reference.server.Node}
	if g.reference.clock.isExact {
		return c
	}

	var gained, compared time.Duration
	nearest := never
	for _, l := range s.lives {
		c.Margin = max(c.Margin, l.margin())
		for _, ref := range g.reference.server.lives {
			if l.group != g || ref.group != g || ref.server == s {
				continue
			}
			from, to := max(l.clock.first().axis, ref.clock.first().axis), min(l.clock.last().axis, ref.clock.last().axis)
			if distance := max(from-to, 0); distance < nearest {
				c.Ahead, nearest = l.wallAt(from)-ref.wallAt(from), distance
			}
			if from < to {
				gained, compared = gained+l.clock.ticks(from, to)-ref.clock.ticks(from, to), compared+to-from
			}
		}
	}
	if compared > 0 {
		c.Drift = 1e6 * float64(gained) / float64(compared)
	}
	return c
}

// wallAt returns the server's wall clock at a time on the axis.
func (l *serverLife) wallAt(axis time.Duration) time.Duration {
	own, _ := l.clock.lifeTime(axis)
	return l.wall(own)
}

// ticks returns how far the clock would have advanced between two times on the axis, if it had never been paused.
func (c *lifeClock) ticks(from, to time.Duration) time.Duration {
	a, pausedA := c.lifeTime(from)
	b, pausedB := c.lifeTime(to)
	return b + pausedB - a - pausedA
}

// margin returns the largest margin of the life's steps between its first and last message, except around pauses.
func (l *serverLife) margin() (most time.Duration) {
	knots := l.clock.knots
	for _, other := range l.group.lives {
		p := l.peers[other.server]
		if p == nil || len(p.contacts.spans) == 0 {
			continue
		}
		// There are messages before the first knot and after the last.
		spans := p.contacts.spans
		from, to := max(l.clock.at(spans[0].from), other.begin()), min(l.clock.at(spans[len(spans)-1].to), other.end())
		if first, last := l.clock.first(), l.clock.last(); from < to {
			most = max(most, first.margin+scale(first.axis-from, rateUsual), last.margin+scale(to-last.axis, rateUsual))
		}
	}
	for i, k := range knots {
		most = max(most, k.margin)
		if i == 0 || k.paused > knots[i-1].paused {
			continue
		}
		mid := k.own - (k.own-knots[i-1].own)/2
		_, margin := l.clock.read(max(min(mid, l.batches[l.near(mid)].until), knots[i-1].own))
		most = max(most, margin)
	}
	return most
}
