package blame

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
)

// causeCollector collects the causes for one attempt, or for an entry that no client has written.
type causeCollector struct {
	v       replay.View
	attempt replay.MachineView // may be the zero view
	entry   *replay.Machine    // may be nil

	causes  Causes
	failure Causes // why the answer is an error
	stops   []BlamedSetback

	// Several questions need the same of these.
	accounts map[replay.View]facts.EntryAccount
	roots    map[int]Causes
}

func collectorFor(v replay.View, attempt replay.MachineView) *causeCollector {
	return &causeCollector{v: v, attempt: attempt, entry: v.Outcome(attempt.Machine).Entry}
}

func (q *causeCollector) add(more ...Causes) { q.causes = Join(append(more, q.causes)...) }

// beforeRetry returns for how long the client had waited when it made the attempt. A delay that is large for a retry can be nothing
// next to that.
func (q *causeCollector) beforeRetry() sm.Time {
	if !q.attempt.Known() {
		return 0
	}
	return q.attempt.Born() - facts.FirstAttempt(q.v, q.attempt.Machine).Born()
}

// accountAt returns the account of the entry at a moment.
func (q *causeCollector) accountAt(v replay.View) facts.EntryAccount {
	if q.accounts == nil {
		q.accounts = map[replay.View]facts.EntryAccount{}
	}
	if q.accounts[v] == nil {
		q.accounts[v] = facts.AccountOf(v, q.entry)
	}
	return q.accounts[v]
}

// addStops adds the causes of some setbacks.
func (q *causeCollector) addStops(stops []BlamedSetback) {
	if len(stops) == 0 {
		return
	}

	known := q.withRoots(q.causes)
	for _, s := range stops {
		s.Causes = chooseFault(known, s.Causes)
		q.add(s.Causes)
		q.stops = append(q.stops, s)
	}
}

func (q *causeCollector) unlessExplained(found Causes) Causes {
	if len(found) < 2 {
		return found
	}
	return chooseFault(q.withRoots(q.causes), found)
}

// chooseFault chooses among faults that have each been enough for one setback. If the leader is known to be cut off, it makes no
// difference that a follower is also down.
func chooseFault(known, found Causes) Causes {
	if both := slices.DeleteFunc(slices.Clone(found), func(position int) bool { return !known.Has(position) }); len(both) > 0 {
		return both
	}
	return found
}
