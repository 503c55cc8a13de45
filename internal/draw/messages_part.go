package draw

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	// quietAfter is how long nothing must happen until the lanes are torn.
	quietAfter sm.Time = 9e6
	// beforeFirst and afterLast are the times that a picture shows around notable events.
	beforeFirst sm.Time = 2e6
	afterLast   sm.Time = 20e6
	// eventsMax limits what a picture reads. Its height is limited too, but only once it is laid out.
	eventsMax = 1 << 15
)

// messagesPart returns the times at which a picture begins and ends.
func messagesPart(v replay.View, from, to sm.Time) (sm.Time, sm.Time) {
	if from == 0 && to == 0 && !v.Timeline().Traced() { // a trace shows no faults
		from, to = troubles(v)
	}
	if to == 0 || to > v.Now() {
		to = v.Now()
	}
	return min(from, to), to
}

// troubles returns the time from the first fault or notable event after the first election to the last one, and a little
// more. If there is none, it returns the time from the first election to the end.
func troubles(v replay.View) (from, to sm.Time) {
	t := v.Timeline()
	leader := firstLeader(v)
	faults := v.Faults()
	i, _ := slices.BinarySearch(faults, uint32(leader+1))
	first, last := t.NextNotable(leader, 1), t.NextNotable(v.Events(), -1)
	if first >= 0 && first < v.Events() {
		from = t.Event(first).At - beforeFirst
	}
	if faults = faults[i:]; len(faults) > 0 {
		last = max(last, int(faults[len(faults)-1]))
		if at := t.Event(int(faults[0])).At; from == 0 || at < from {
			from = at
		}
	}
	if from != 0 {
		return max(from, 1), t.Event(last).At + afterLast
	}
	if e := v.Nth(catalog.Election, 1); e.Known() {
		from = e.Born()
	}
	return max(from, 1), v.Now()
}

// firstLeader returns the position of the event by which the first node became leader, or -1.
func firstLeader(v replay.View) int {
	t := v.Timeline()
	for i := t.NextNotable(-1, 1); i >= 0 && i < v.Events(); i = t.NextNotable(i, 1) {
		e := t.Event(i)
		if m := t.Machine(e.Machine); m != nil && m.Kind().Model() == catalog.Node && m.Kind().StateName(e.State) == catalog.Leader {
			return i
		}
	}
	return -1
}
