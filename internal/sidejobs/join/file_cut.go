package join

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"raftscope/internal/base/human"
)

const (
	// endReach is how much of the beginning and the end of a life tells its clock, before the rest is read.
	endReach = 6 * time.Second
	// surveyedMax is how many bytes are surveyed in a moment. Only a survey of all of them notices every pause and step of a clock.
	surveyedMax = 4 << 20
	// keptShare is which part of Options.WritesMax is kept of more writes, so that the run opens in seconds.
	keptShare = 64
	// entriesPerOperation is raft's default MaxAppendEntries.
	entriesPerOperation = 64
)

// entries estimates how many entries the files have. The indexes alone would also count those that a server has skipped
// with a snapshot, so the result is at most what the operations of one server can have stored.
func (r *Run) entries() uint64 {
	var indexes numberRange
	var busiest uint64
	operations := map[*knownServer]uint64{}
	for _, l := range r.lives {
		var counts numberRange
		for _, e := range l.found {
			if !e.skimmed {
				indexes.add(e.newest)
				counts.add(e.before)
			}
		}
		operations[l.server] += counts.length()
		busiest = max(busiest, operations[l.server])
	}
	return min(indexes.length(), busiest*entriesPerOperation)
}

// numberRange is the range of some numbers.
type numberRange struct {
	low, high uint64
	isSet     bool
}

func (x *numberRange) add(n uint64) {
	if !x.isSet || n < x.low {
		x.low = n
	}
	x.high = max(x.high, n)
	x.isSet = true
}

func (x numberRange) length() uint64 { return x.high - x.low }

// limitWrites chooses a cut if the files have more writes than Options.WritesMax.
func (r *Run) limitWrites() {
	entries, most := r.entries(), r.options.WritesMax
	if most == 0 || r.options.Cut != nil || entries <= most {
		return
	}
	if r.options.Shortens != nil {
		r.options.Shortens()
	}
	r.options.Cut = func(first, last time.Time) (from, to time.Time, err error) {
		kept := max(scale(last.Sub(first), float64(most)/keptShare/float64(entries)).Round(time.Second), time.Second)
		r.shortened = fmt.Sprintf("Only the last %s of %s are open, because the files may have %s. To choose another part, add --from and --to. They begin at %s UTC.",
			human.Lasting(kept), human.Lasting(last.Sub(first)), human.Count(int(entries), "entry"), first.Format(time.DateTime))
		return last.Add(-kept), last, nil
	}
}

// cutEarly spares the survey the batches that cut would drop. Wall clocks can be hours apart, so it first aligns the clocks by
// the two ends of each life.
func (r *Run) cutEarly(ctx context.Context) error {
	if r.options.Cut == nil || r.total/3 <= surveyedMax {
		return nil
	}
	all := map[*serverLife][]batchInfo{}
	for _, l := range r.lives {
		all[l] = l.takeFound()
	}
	keep := func(wanted func(*serverLife, batchInfo) bool) {
		for _, l := range r.lives {
			found := all[l]
			for _, e := range found {
				if atEnd := e.at < found[0].at+endReach || e.until > found[len(found)-1].until-endReach; atEnd || wanted(l, e) {
					l.found = append(l.found, e)
				}
			}
		}
	}
	keep(func(*serverLife, batchInfo) bool { return false })
	for _, f := range r.files {
		defer func(before recordingFile) { f.damaged, f.first = before.damaged, before.first }(*f) // the survey finds it again
	}
	if err := r.surveyAll(ctx); err != nil {
		return err
	}
	if err := r.align(); err != nil || len(r.lives) == 0 {
		return err
	}
	from, to, err := r.part()
	if err != nil {
		return err
	}
	keep(func(l *serverLife, e batchInfo) bool {
		at, margin := l.clock.read(e.at)
		margin += endReach + e.until - e.at
		return date(at+margin).After(from) && date(at-margin).Before(to)
	})
	r.total = r.read
	for _, l := range r.lives {
		r.released += len(all[l]) - len(l.found)
		l.lifeSurvey, l.batches = lifeSurvey{}, nil
		for _, e := range l.found {
			r.total += 2 * int64(e.length)
		}
	}
	clear(r.confirmed)
	return nil
}

// part returns the part that Options.Cut asks for.
func (r *Run) part() (from, to time.Time, err error) {
	first, last := never, -never
	for _, l := range r.lives {
		first, last = min(first, l.begin()), max(last, l.end())
	}
	return r.options.Cut(date(first), date(last))
}

// cut keeps the part of the run that Options.Cut asks for.
func (r *Run) cut() error {
	if r.options.Cut == nil {
		return nil
	}
	from, to, err := r.part()
	if err != nil {
		return err
	}
	for _, l := range r.lives {
		late := func(e batchInfo) bool { return date(l.clock.at(e.at)).After(to) }
		if late(*l.last()) {
			l.ending = Unknown
		}
		l.batches = slices.DeleteFunc(l.batches, func(e batchInfo) bool { return date(l.clock.at(e.until)).Before(from) || late(e) })
	}
	r.forget(func(l *serverLife) bool { return len(l.batches) == 0 })
	if len(r.lives) == 0 {
		return errors.New("nothing was recorded in that time")
	}
	return nil
}

// date returns the date and time for a time on the axis.
func date(axis time.Duration) time.Time { return time.Unix(0, int64(axis)).UTC() }
