package cluster

import (
	"cmp"
	"fmt"
	"math"
	"time"

	"raftscope/internal/base/quantity"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// sizeExtremes has the extremes of the sizes and rates that commands have given so far.
type sizeExtremes struct {
	writes  quantity.Size // that can wait at once
	slowest quantity.Rate // of all links; zero if none has had a limit

	rateSince map[linkDirection]sm.Time // when each bandwidth last changed
	write     grammar.Write             // the running command, if that is a write that needs entries
	warning   string                    // see TakeWarning
}

func (w *World) noteBulk(cmd grammar.Command) {
	b := &w.sizes
	b.write = grammar.Write{}
	switch c := grammar.Plain(cmd).(type) {
	case grammar.Write:
		b.writes = max(b.writes, c.Size*quantity.Size(max(1, c.Times)))
		if c.Timeout == 0 && c.Op != grammar.CAS { // those can be answered without an entry
			b.write = c
		}
	case grammar.Client:
		b.writes = max(b.writes, c.Size*quantity.Size(w.cfg.MaxAppendEntries))
	case grammar.Bandwidth:
		if c.Rate > 0 && (b.slowest == 0 || c.Rate < b.slowest) {
			b.slowest = c.Rate
		}
	}
}

// answerMax returns how long `wait`, `finish` and a step to a machine wait. A snapshot passes a disk three times: it is read,
// written and restored.
func (w *World) answerMax() time.Duration {
	bytes := w.cfg.SnapshotSize + w.sizes.writes
	sizes := w.sizes.slowest.Time(bytes) + 3*w.cfg.DiskRate.Time(bytes)
	return min(grammar.DefaultTimeout+sizes.Round(time.Second), grammar.DurationMax)
}

// awaitAnswer is World.advanceUntil for `wait` and `finish`. Each time that the usual timeout has passed, it asks when the bytes of the awaited
// machine will have arrived. If that is beyond the limit, it gives up. It only warns while a fault or a breakpoint can end the wait
// sooner, because nothing but running can tell whether they will.
func (w *World) awaitAnswer(awaited func() replay.MachineView, done func() bool) error {
	limit, began := w.answerMax(), w.Now()
	looked, warned := began, false
	var hopeless error
	err := w.advanceUntil(limit, func() bool {
		isDue := limit == grammar.DurationMax && w.Now()-looked >= sm.Time(grammar.DefaultTimeout)
		if over := done(); over || !isDue {
			return over
		}
		looked = w.Now()
		needs := time.Duration(w.earliestEnd(awaited()) - began)
		if needs <= limit {
			return false
		}
		why := fmt.Sprintf("the sizes need at least %s and a command waits at most %s",
			grammar.FormatDuration(needs.Truncate(time.Minute)), grammar.FormatDuration(limit))
		mayEndSooner := len(w.expiries) > 0 || len(w.Rules()) > 0 || w.breakWatcher.active()
		repeats := w.limit != nil && w.limit.At < math.MaxInt64 // a new command has an endless limit
		switch {
		case repeats && w.limit.At > looked && !mayEndSooner: // an earlier release has waited on, so never look again
			looked = math.MaxInt64
		case !mayEndSooner:
			hopeless = fmt.Errorf("%w early, because %s", ErrTimeout, why)
		case !warned && !repeats:
			warned, w.sizes.warning = true, why+". It waits on, because a fault or a breakpoint may end it sooner"
		}
		return hopeless != nil
	})
	return cmp.Or(hopeless, err)
}

// TakeWarning returns what the user should know before the running command ends, or "". It returns each warning once.
func (w *World) TakeWarning() string {
	warning := w.sizes.warning
	w.sizes.warning = ""
	return warning
}
