package join

import (
	"cmp"
	"slices"
	"time"
)

// clock maps the times of a life to the axis.
type clock struct{ offset time.Duration }

func (c *clock) at(own time.Duration) time.Duration { return own + c.offset }
func (c *clock) read(own time.Duration) (at, margin time.Duration) {
	return own + c.offset, time.Millisecond
}

func (r *Run) align() error {
	for i, l := range r.lives {
		l.clock.offset = l.wall(0)
		if i == 0 || l.begin() < r.origin {
			r.origin = l.begin()
		}
	}
	for _, s := range r.roster.all() {
		slices.SortFunc(s.lives, func(a, b *life) int { return cmp.Compare(a.begin(), b.begin()) })
	}
	for _, l := range r.lives {
		l.ending = r.ending(l)
	}
	r.start = time.Unix(0, int64(r.origin)).UTC()
	return nil
}

func (r *Run) ending(l *life) Ending {
	switch {
	case l.shutDown:
		return ShutDown
	case l != l.server.lives[len(l.server.lives)-1]:
		return Died
	}
	return Unknown
}
