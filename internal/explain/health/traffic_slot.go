package health

import (
	"context"
	"slices"
	"sort"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// trafficSlot has the writes and the disk writes that ended in a part of the time.
type trafficSlot struct {
	start   sm.Time
	next    int  // the event to continue at
	done    bool // it has all of its time
	unknown bool // its events are not loaded

	slowest slowestWrites        // of all writes
	newest  []*replay.Machine    // of all writes, in the order in which they ended
	sheet   periods.SliceSums    // of the writes that ended here, also with their time in earlier slots
	total   periods.PeriodCounts // of the sheet
	points  map[int]TrafficPoint // that end with it, by their number of slots
	disks   []diskUse
}

// finishedWrite is a write with its duration.
type finishedWrite struct {
	exec *replay.Machine
	took sm.Time
}

// diskUse is the writes of entries to one disk.
type diskUse struct {
	node            string
	from, to        sm.Time // the start of the first one, which can be in an earlier slot, and the end of the last one
	idle            sm.Time // between them
	writes, entries uint64
}

func (s *trafficSlot) reset(start sm.Time, event int) {
	*s = trafficSlot{start: start, next: event, slowest: s.slowest[:0], newest: s.newest[:0], disks: s.disks[:0]}
}

// move keeps the figures, and those writes that another timeline of the run has.
func (s *trafficSlot) move(to *replay.Timeline) {
	same := func(m *replay.Machine) *replay.Machine {
		if m == nil || m.BornEvent() < to.FirstEvent() {
			return nil
		}
		return to.Machine(m.ID())
	}
	slowest, newest := s.slowest, s.newest
	s.slowest, s.newest = nil, nil
	for _, f := range slowest {
		if f.exec = same(f.exec); f.exec != nil {
			s.slowest = append(s.slowest, f)
		}
	}
	for _, m := range newest {
		if m = same(m); m != nil {
			s.newest = append(s.newest, m)
		}
	}
}

// read reads up to the end of a view.
func (s *trafficSlot) read(v replay.View, log *periods.EventLog) {
	if s.next >= v.Events() {
		return
	}
	latency.ObserveEnded(v, s.next, s.sheet.Observer(log))
	s.sheet.ReadOthers(context.Background(), v, s.next, log)
	s.total = s.sheet.Total()
	for e := range latency.FinishedAttempts(v, s.next) {
		s.list(e)
	}
	for _, op := range v.Finished(catalog.Append, s.next) {
		s.addDiskWrite(v.Of(op))
	}
	s.next = v.Events()
}

// list gives a write its places among the newest and the slowest.
func (s *trafficSlot) list(e latency.FinishedAttempt) {
	if e.Status == replay.CallRetried { // its last attempt stands for the call
		return
	}

	s.newest = append(s.newest, e.Attempt.Machine)
	if len(s.newest) > NewestMax {
		s.newest = slices.Delete(s.newest, 0, 1)
	}
	if e.Status != replay.CallUnseen { // nobody knows how long that took
		s.slowest.add(finishedWrite{e.Attempt.Machine, min(e.Took, endOfTime)})
	}
}

func (s *trafficSlot) addDiskWrite(m replay.MachineView) {
	d := s.disk(m.Node())
	if d == nil {
		s.disks = append(s.disks, diskUse{node: m.Node(), from: m.Born(), to: m.Born()})
		d = &s.disks[len(s.disks)-1]
	}
	_, took := m.Motion()
	d.idle += max(0, m.Born()-d.to)
	d.to = max(d.to, m.Born()+took)
	if first, last, ok := m.Range(); ok && last >= first {
		d.writes, d.entries = d.writes+1, d.entries+last-first+1
	}
}

// disk returns nil if no write to a node's disk ended in the slot.
func (s *trafficSlot) disk(node string) *diskUse {
	for i := range s.disks {
		if s.disks[i].node == node {
			return &s.disks[i]
		}
	}
	return nil
}

// How many of the slowest and of the newest writes a TrafficWindow knows. The newest all change at once, so more would only be restless.
const (
	SlowestMax = 10
	NewestMax  = 4
)

// slowestWrites has the slowest writes, the slowest first.
type slowestWrites []finishedWrite

// add reports whether a write is slow enough to get a place.
func (r *slowestWrites) add(f finishedWrite) bool {
	all := *r
	i := sort.Search(len(all), func(i int) bool { return all[i].took < f.took })
	if i < SlowestMax {
		*r = slices.Insert(all[:min(len(all), SlowestMax-1)], i, f)
	}
	return i < SlowestMax
}

// TrafficPoint has the writes that ended in some time.
type TrafficPoint struct {
	OK       int
	Failed   int     // also those that are never answered
	P50, P99 sm.Time // of those that succeeded
	Unknown  bool    // that time is not loaded
}

// cachedPointOf is pointOf, but it adds up complete slots only once.
func cachedPointOf(slots []*trafficSlot) TrafficPoint {
	if slices.ContainsFunc(slots, func(s *trafficSlot) bool { return !s.done }) {
		return pointOf(slots)
	}

	last := slots[len(slots)-1]
	if last.points == nil {
		last.points = map[int]TrafficPoint{}
	}
	p, known := last.points[len(slots)]
	if !known {
		p = pointOf(slots)
		last.points[len(slots)] = p
	}
	return p
}

func pointOf(slots []*trafficSlot) TrafficPoint {
	sum := countsOf(slots)
	unknown := slices.ContainsFunc(slots, func(s *trafficSlot) bool { return s.unknown })
	return TrafficPoint{OK: sum.OK, Failed: sum.Failed + sum.Never, P50: sum.Median(), P99: sum.P99(), Unknown: unknown}
}

// countsOf adds up at least one slot.
func countsOf(slots []*trafficSlot) periods.PeriodCounts {
	if len(slots) == 1 {
		return slots[0].total
	}

	all := make([]periods.Period, len(slots))
	for i, s := range slots {
		all[i].PeriodCounts = s.total
	}
	return periods.Join(all...).PeriodCounts
}
