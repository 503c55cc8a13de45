package blame

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// Two questions lead to the faults behind a write, and each finds faults that the other one misses. Say that the leader n2 is cut
// off, and n1 and n3 crash while they write its entry 3:
//
//   - Why did the client get an error? n2 stepped down, because the cut let its lease expire.
//   - Why is the entry lost? The rows of its account show that the crashes kept it from the other disks.
//
// Without the cut, n2 would send the entry again. Without the crashes, the next leader would commit it. So all three are to blame.

// Write returns why an attempt has got its answer, and why its entry has got its fate.
func Write(v replay.View, attempt replay.MachineView) Causes {
	return WriteWith(v, attempt, new(latency.PathCache))
}

// WriteWith is Write for a caller that traces other writes too.
func WriteWith(v replay.View, attempt replay.MachineView, memo *latency.PathCache) Causes {
	q := collectorFor(v, attempt)
	q.askAnswer(memo.Path(v, attempt.Machine))
	q.askFate()
	return q.causes
}

// Answer is the part of Write that is known when the client has its answer. It says why an attempt has taken its time, and why it
// has failed if it has.
func Answer(v replay.View, attempt replay.MachineView) Causes {
	q := collectorFor(v, attempt)
	q.askAnswer(latency.Path(v, attempt.Machine))
	return q.causes
}

// askAnswer adds what has delayed the answer, or made it an error.
func (q *causeCollector) askAnswer(path []latency.PathStretch) {
	v, attempt := q.v, q.attempt
	answered := v
	if attempt.Abandoned() {
		answered = v.Timeline().At(facts.LastEvent(attempt) + 1)
	} else if !attempt.Open() {
		answered = facts.AtEnd(v, attempt)
	}

	switch {
	case attempt.Abandoned():
		q.failure = endOf(v, lifeOf(v, attempt))
		q.add(waits(v, attempt, path, 0), q.failure)
	case attempt.Failed():
		// A delay that is large for a refusal is still far too small to make a write fail.
		lease := facts.TimeoutsOf(facts.ViewBefore(v, attempt), attempt.Node()).Lease
		patience := cmp.Or(sm.Time(attempt.Number(catalog.AttrTimeout)), lease, v.Overdue())
		q.failure = Error(v, attempt)
		q.add(waits(v, attempt, path, patience), q.failure)
	case attempt.Open():
		q.add(waits(v, attempt, path, 0), q.standstill())
	default:
		q.add(waits(v, attempt, path, q.beforeRetry()))
	}

	if answered.Of(q.entry).Known() && len(v.Faults()) > 0 {
		q.askMajority(answered)
		q.askSurvival(answered)
		q.add(earlyCommit(answered, q.entry, raftvar.MatchIndex))
	}

	// The operations of a path can outlast the answer, and a fault can still hit them then.
	if !attempt.Open() {
		end := beforeNextCommand(facts.AfterInstant(v, answered.Events()-1), answered.Events())
		q.causes = q.causes.before(end.Events())
	}

	if len(q.causes) > 0 || attempt.Failed() {
		return
	}

	q.add(Request(v, attempt))                                                         // it may be large, or one of many
	if isFirst := facts.FirstAttempt(v, attempt.Machine) == attempt.Machine; isFirst { // else the client has waited far longer to retry
		q.add(smallDelays(v, attempt, path))
	}
}

// standstill returns the faults that keep an open attempt from its answer, even if they have cost it no time yet.
func (q *causeCollector) standstill() Causes {
	v, node := q.v, q.attempt.Node()
	all := Join(absence(v, node, node), Operation(v, facts.MainBlockerOf(v, node).Root))
	if !facts.IsIn(v.Of(q.entry), catalog.Created) && !facts.IsIn(v.Of(q.entry), catalog.Stored) {
		return all
	}

	if m := facts.MajorityOf(v, v.Of(q.entry)); m.Known+len(m.Open) < m.Needs {
		all = Join(all, uncommitted(v, q.entry, v.Now(), v.Overdue()))
	}
	return Join(all, blockedBy(v, facts.CommitBlockage(v, q.entry.Node(), facts.IndexOf(q.entry))))
}

// askMajority adds the setbacks that have kept the leader from answering ok. Raft tolerates those of a minority.
func (q *causeCollector) askMajority(answered replay.View) {
	leader := q.entry.Node()
	stops := q.stopsAt(answered, func(c *facts.EntryCopy, kind facts.SetbackKind) bool {
		return kind <= facts.AnswerLost || c.Node == leader && kind <= facts.FailedApply
	})

	blocked := map[string]Causes{}
	for _, s := range stops {
		if s.Node != leader {
			blocked[s.Node] = Join(blocked[s.Node], s.Causes)
		}
	}
	decisive := peerWait{View: answered, node: leader}.decisive(blocked)

	var needed []BlamedSetback
	for _, s := range stops {
		if s.Node == leader || slices.ContainsFunc(s.Causes, decisive.Has) {
			s.Causes = chooseFault(decisive, s.Causes)
			needed = append(needed, s)
		}
	}
	q.addStops(needed)
}

// askSurvival adds why nobody has replaced a frozen leader that has answered ok in the end. A successor would have made the write fail.
func (q *causeCollector) askSurvival(answered replay.View) {
	leader := q.entry.Node()
	if facts.IsIn(q.attempt, catalog.Done) && slices.ContainsFunc(freeze(answered, leader), q.causes.Has) {
		q.askCampaigns(answered, answered.Voters(leader))
	}
}
