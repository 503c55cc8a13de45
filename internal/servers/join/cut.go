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
	first, last := never, -never
	for _, l := range r.lives {
		first, last = min(first, l.begin()), max(last, l.end())
	}
	from, to, err := r.options.Cut(date(first), date(last))
	if err != nil {
		return err
	}
	for _, l := range r.lives {
		late := func(e entry) bool { return date(l.clock.at(e.at)).After(to) }
		if late(*l.last()) {
			l.ending = Unknown
		}
		l.batches = slices.DeleteFunc(l.batches, func(e entry) bool { return date(l.clock.at(e.until)).Before(from) || late(e) })
	}
	r.forget(func(l *life) bool { return len(l.batches) == 0 })
	if len(r.lives) == 0 {
		return errors.New("nothing was recorded in that time")
	}
	return nil
}

// date returns the date and time for a time on the axis.
func date(axis time.Duration) time.Time { return time.Unix(0, int64(axis)).UTC() }
