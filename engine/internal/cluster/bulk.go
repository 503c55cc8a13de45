package cluster

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"raftscope/engine/internal/simnet"
	"raftscope/internal/base/quantity"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// bulk has the extremes of the sizes and rates that commands have given so far.
type bulk struct {
	writes  quantity.Size // that can wait at once
	slowest quantity.Rate // of all links; zero if none has had a limit

	ratesSince sm.Time // when a bandwidth last changed
}

func (w *World) noteBulk(cmd grammar.Command) {
	b := &w.bulk
	switch c := grammar.Plain(cmd).(type) {
	case grammar.Write:
		b.writes = max(b.writes, c.Size*quantity.Size(max(1, c.Times)))
	case grammar.Client:
		b.writes = max(b.writes, c.Size*quantity.Size(w.cfg.Raft.MaxAppendEntries))
	case grammar.Bandwidth:
		if c.Rate > 0 && (b.slowest == 0 || c.Rate < b.slowest) {
			b.slowest = c.Rate
		}
	}
}

// answerMax returns how long `wait`, `finish` and a step to a machine wait. A snapshot passes a disk three times: it is read,
// written and restored.
func (w *World) answerMax() time.Duration {
	bytes := w.cfg.SnapshotSize + w.bulk.writes
	sizes := w.bulk.slowest.Time(bytes) + 3*w.cfg.DiskRate.Time(bytes)
	return min(grammar.DefaultTimeout+sizes.Round(time.Second), grammar.DurationMax)
}

// sizesNeed returns the least time that a wait takes because of its own bytes, or zero if that is unknown.
type sizesNeed func() time.Duration

// awaitAnswer is until for `wait` and `finish`. If the sizes need more than the limit, it only waits for the usual timeout,
// in which an error can still arrive. needs may be nil.
func (w *World) awaitAnswer(needs sizesNeed, done func() bool) error {
	limit := w.answerMax()
	mayEndEarly := len(w.expiries) > 0 || len(w.Rules()) > 0 || w.watch.active()
	if limit < grammar.DurationMax || needs == nil || mayEndEarly {
		return w.until(limit, done)
	}
	err := w.until(grammar.DefaultTimeout, done)
	if !errors.Is(err, ErrTimeout) {
		return err
	}
	repeats := w.limit != nil && w.limit.At < math.MaxInt64 // a new command has an endless limit
	waitedLonger := repeats && w.limit.At > w.Now()
	if least := needs(); least > limit && !waitedLonger {
		return fmt.Errorf("%w early, because the sizes need at least %s and a command waits at most %s",
			ErrTimeout, grammar.FormatDuration(least.Truncate(time.Minute)), grammar.FormatDuration(limit))
	}
	if err = w.until(limit-grammar.DefaultTimeout, done); errors.Is(err, ErrTimeout) {
		return w.timedOut(limit)
	}
	return err
}

// commitTime returns the least time in which a leader and a majority store n entries of a size. Their stages can overlap.
func (w *World) commitTime(leader string, size quantity.Size, n int) time.Duration {
	disk, total := w.cfg.DiskRate, size*quantity.Size(n)
	size = min(size, total)
	takes := func(voter string) time.Duration {
		if voter == leader {
			return disk.Time(total)
		}
		link := w.net.Rate(leader, voter)
		return max(2*disk.Time(size)+link.Time(size), disk.Time(total), link.Time(total))
	}
	v := w.Timeline().View()
	quorum := v.Quorum(leader)
	var times []time.Duration
	for _, voter := range v.Voters(leader) {
		if quorum.Reaches(voter) {
			times = append(times, takes(voter))
		}
	}
	if len(times) < quorum.Needs() { // it steps down after its first write
		return disk.Time(size)
	}
	slices.Sort(times)
	return times[quorum.Needs()-1]
}

// timeLeft returns the least time until the bytes of a machine are stored or sent, or zero if that is unknown.
func (w *World) timeLeft(m replay.MachineView) time.Duration {
	if !m.Known() || !m.Open() {
		return 0
	}
	age := time.Duration(w.Now() - m.Born())
	switch m.Kind().Model() {
	case catalog.Snapshot, catalog.Restore, catalog.Append:
		return time.Duration(m.Due() - w.Now())
	case catalog.InstallRPC:
		from, to, _ := m.Ends()
		size := quantity.Size(m.Number(catalog.AttrSize))
		unsent := size - quantity.Size(m.Number(catalog.AttrArrived)) - size/simnet.StreamPieces
		return min(w.net.Rate(from, to).Time(unsent), w.net.SnapshotDeadline(size)-age)
	case catalog.Exec:
		if entry := w.Timeline().View().Outcome(m.Machine).Entry; entry != nil && m.Born() >= w.bulk.ratesSince {
			return w.commitTime(m.Node(), quantity.Size(entry.Now().Number(catalog.AttrBytes)), 1) - age
		}
	}
	return 0
}
