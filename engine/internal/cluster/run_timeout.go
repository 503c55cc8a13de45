package cluster

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"raftscope/engine/internal/simnet"
	"raftscope/internal/base/quantity"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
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

// earliestEnd returns a time before which the bytes that a machine waits for cannot have arrived, at the present rates. It is zero
// if nothing is known.
func (w *World) earliestEnd(m replay.MachineView) (end sm.Time) {
	if !m.Known() || !m.Open() {
		return 0
	}
	//raftscope:covers diskKind userRequestKind
	//raftscope:except removalKind Meta Transfer: no estimate is made for them
	switch m.Kind().Model() {
	case catalog.Restore:
		return m.Due()
	case catalog.Snapshot, catalog.Append:
		return max(m.Due(), w.diskFree(m))
	case catalog.UserRestore:
		return w.majorityHas(m.Node(), m.Born(), w.cfg.SnapshotSize, w.cfg.SnapshotSize)
	case catalog.Exec, catalog.Read, catalog.ConfigChange:
		return w.earliestCommit(m)
	case catalog.InstallRPC:
		from, to, _ := m.Ends()
		size := quantity.Size(m.Number(catalog.AttrSize))
		unsent := size - quantity.Size(m.Number(catalog.AttrArrived)) - size/simnet.StreamPieces
		return min(w.Now()+sm.Time(w.net.Rate(from, to).Time(unsent)), m.Born()+sm.Time(w.net.SnapshotDeadline(size)))
	case catalog.Install: // it reads its request to the end, and waits for the disk
		for _, l := range slices.Concat(m.Causes(), m.Effects()) {
			end = max(end, w.earliestEnd(l.Machine.Now()))
		}
	}
	return end
}

// diskFree returns when a shared disk ends the write that it began before a machine of its node was born.
func (w *World) diskFree(m replay.MachineView) (end sm.Time) {
	v := w.Timeline().View()
	for _, op := range slices.Concat(v.Unfinished(catalog.Snapshot), v.Unfinished(catalog.Append)) {
		if w.cfg.SharedDisk && op.Node() == m.Node() && op.Since() <= m.Born() {
			end = max(end, op.Due())
		}
	}
	return end
}

// earliestCommit is earliestEnd for a call that needs an entry. That is only committed after the entries before it.
func (w *World) earliestCommit(call replay.MachineView) sm.Time {
	v, write := w.Timeline().View(), w.sizes.write
	own := v.Outcome(call.Machine)
	mayBeDeclined := own.Entry == nil && call.Number(catalog.AttrTimeout) > 0
	awaitsBarrier := call.Kind().Model() == catalog.Read && call.State() == catalog.ReadAwaitFSM
	awaitsCommit := own.Fate == replay.FateUndecided || awaitsBarrier
	if !awaitsCommit || mayBeDeclined || v.Node(call.Node()).Role != catalog.Leader {
		return 0
	}
	since, size := call.Born(), write.Size
	if own.Entry != nil {
		size = bytesOf(own.Entry)
	}
	total := size * quantity.Size(max(1, write.Times))
	for _, other := range v.Unfinished(catalog.Exec) {
		entry := v.Outcome(other.Machine).Entry
		if entry == nil || other.Node() != call.Node() || other.ID() >= call.ID() {
			continue
		}
		if own.Entry == nil || entry.ID() < own.Entry.ID() {
			since = min(since, other.Born())
			size = max(size, bytesOf(entry))
			total += bytesOf(entry)
		}
	}
	return max(w.majorityHas(call.Node(), since, size, total), w.diskFree(call))
}

func bytesOf(entry *replay.Machine) quantity.Size {
	return quantity.Size(entry.Now().Number(catalog.AttrBytes))
}

// majorityHas returns the earliest time at which a majority has stored some entries that a leader got since a time. Their stages
// can overlap, but the largest one passes two disks and a link in turn.
func (w *World) majorityHas(leader string, since sm.Time, largest, total quantity.Size) sm.Time {
	disk := w.cfg.DiskRate
	takes := func(voter string) time.Duration {
		if voter == leader || w.sizes.rateSince[linkDirection{leader, voter}] > since { // the link may have been fast
			return disk.Time(total)
		}
		rate := w.net.Rate(leader, voter)
		return max(2*disk.Time(largest)+rate.Time(largest), disk.Time(total), rate.Time(total))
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
		return since + sm.Time(disk.Time(largest))
	}
	slices.Sort(times)
	return since + sm.Time(times[quorum.Needs()-1])
}
