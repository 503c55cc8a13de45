package join

import (
	"errors"
	"slices"
	"time"
)

// cut keeps the part of the run that Options.Cut asks for.
func (r *Run) cut() error {
	if r.options.Cut == nil {
		return nil
	}
	last := r.origin
	for _, l := range r.lives {
		last = max(last, l.end())
	}
	from, to, err := r.options.Cut(r.start, r.start.Add(last-r.origin))
	if err != nil {
		return err
	}
	for _, l := range r.lives {
		r.cutLife(l, from.Sub(r.start), to.Sub(r.start))
	}
	r.forget(func(l *life) bool { return len(l.batches) == 0 })
	if len(r.lives) == 0 {
		return errors.New("nothing was recorded in that time")
	}
	first := last
	for _, l := range r.lives {
		first = min(first, l.begin())
	}
	r.start, r.origin = r.start.Add(first-r.origin), first
	return nil
}

// cutLife keeps the batches of l that overlap two times of the run.
func (r *Run) cutLife(l *life, from, to time.Duration) {
	if l.clock.at(l.last().at)-r.origin > to {
		l.ending = Unknown
	}
	l.batches = slices.DeleteFunc(l.batches, func(e entry) bool {
		return l.clock.at(e.until)-r.origin < from || l.clock.at(e.at)-r.origin > to
	})
}
