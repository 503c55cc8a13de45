package blame

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// Reason is all that a view needs to say why a request has taken its course. It is zero for one that nothing has harmed.
type Reason struct {
	Attempt replay.MachineView // the zero view for an entry without a client
	Entry   *replay.Machine    // may be nil
	Nodes   facts.EntryAccount

	// Causes are those of Write, with their roots. A crash or a shutdown that a user has asked for is its command.
	Causes Causes
	Stops  []BlamedSetback

	// Failure has the causes of the error that the client got.
	Failure Causes

	// Aftermath has the faults of applies and truncations, and the power cuts that have hit a copy. It is no cause of the answer or the fate.
	Aftermath Causes

	// Earlier has the faults of the other attempts while a retry is in flight. They are not why that one waits.
	Earlier Causes
}

// IsZero reports whether there is nothing to explain.
func (r *Reason) IsZero() bool { return !r.Attempt.Known() && r.Entry == nil }

// Faults returns the positions of all that is to blame.
func (r *Reason) Faults() Causes { return Join(r.Causes, r.Aftermath) }

// FirstHit returns when a fault first acted on the request. A rule can wait for a long time before it does.
func (r *Reason) FirstHit(v replay.View, fault int) int {
	rule, isRule := commandAt[grammar.Fault](v, fault)
	if !isRule {
		return fault
	}

	var hits []int
	isByFault := func(h faultHit) bool { return h.by.Has(fault) }
	for _, c := range r.Nodes {
		for _, s := range c.Setbacks {
			if slices.ContainsFunc(hitsOn(v, s.First.Op), isByFault) {
				hits = append(hits, max(s.First.Event, facts.SetAt(s.First.Op, catalog.AttrFault)))
			}
		}
	}

	// An error of another operation counts through the step-down or the crash that it causes, in the same instant.
	for _, position := range r.Causes {
		if rule.Verb == grammar.Fail && position > fault && rootsOf(v, position).Has(fault) {
			hits = append(hits, position-1)
		}
	}
	if len(hits) == 0 {
		return fault
	}
	return max(fault, slices.Min(hits))
}

// attemptsMax is how many attempts of a call are searched, besides the last one.
const attemptsMax = 8

// Explain returns the reason for an attempt of a write or a change of members. path is its critical path, or nil if the caller has none.
//
// While a retry is in flight, the reason is about that attempt. Otherwise, the causes are those of the whole call, and a retry that
// has not failed is explained by the first attempt.
func Explain(v replay.View, attempt replay.MachineView, path []latency.PathStretch) Reason {
	if !Explains(v, attempt) {
		return Reason{}
	}

	whole := explainCall(v, attempt, path)
	retry := facts.LastAttempt(v, attempt.Machine)
	if isInFlight := retry.Open() && v.RetryOf(retry.Machine).Known(); !isInFlight {
		return whole
	}

	q := collectorFor(v, retry)
	q.askAnswer(latency.Path(v, retry.Machine))
	q.askFate()
	r := q.reason()
	r.Earlier = whole.Faults()
	return r
}

// explainCall returns the reason for an attempt that Explains accepts, with the causes of the other attempts.
func explainCall(v replay.View, attempt replay.MachineView, path []latency.PathStretch) Reason {
	call := facts.CallOf(v, attempt.Machine)
	explained := attempt
	if !hasGoneWrong(v, attempt) {
		explained = call.Attempts[0]
	}
	if len(v.Faults()) == 0 && !hasGoneWrong(v, explained) {
		return Reason{}
	}
	if path == nil || explained != attempt {
		path = latency.Path(v, explained.Machine)
	}

	q := collectorFor(v, explained)
	if isHarmed(v, explained, path) {
		q.askAnswer(path)
		q.askFate()
	} else {
		q.add(withTheirDisks(q.powerCuts()))
	}
	for i, other := range call.Attempts {
		if other != explained && (i < attemptsMax || other == call.Last()) {
			q.add(Write(v, other))
		}
	}

	r := q.reason()
	if len(r.Causes)+len(r.Aftermath) == 0 && !hasGoneWrong(v, explained) {
		return Reason{}
	}
	return r
}

// Explains reports whether a machine can have a reason. It may be the zero view.
func Explains(v replay.View, m replay.MachineView) bool {
	isWrite := m.Known() && catalog.IsProposing(m.Kind().Model())
	if !isWrite || !v.Records().Raft {
		return false
	}
	return v.Outcome(m.Machine).Fate != "" && !facts.MayLackCopies(v, m)
}

// ExplainEntry is Explain for any node's copy of an entry, which may have no client.
func ExplainEntry(v replay.View, entry *replay.Machine) Reason {
	if write := facts.Requester(v, entry); write.Known() && hasGoneWrong(v, write) {
		if !Explains(v, write) {
			return Reason{}
		}
		return explainCall(v, write, nil)
	}

	q := causeCollector{v: v, entry: facts.FirstCopy(v, entry)}
	q.askFate()
	return q.reason()
}

func hasGoneWrong(v replay.View, attempt replay.MachineView) bool {
	return attempt.Failed() && !attempt.Interrupted() || isTakenBack(v, attempt)
}

// isHarmed reports whether an attempt has failed, or may have waited for a fault. One that a majority has served in time needs no
// reason, even if a fault has hit the minority.
func isHarmed(v replay.View, attempt replay.MachineView, path []latency.PathStretch) bool {
	var took, own sm.Time
	for _, s := range path {
		took += s.Took
		if s.Own {
			own += s.Took
		}
	}

	isUnusual := func(s latency.PathStretch) bool { return s.Faulted() || s.Payload != nil }
	isSlow := attempt.Since()-attempt.Born() > v.Overdue() || IsSlow(took, own) || slices.ContainsFunc(path, isUnusual)
	isEarly := len(earlyCommit(v, v.Outcome(attempt.Machine).Entry, raftvar.MatchIndex)) > 0
	return attempt.Open() || isSlow || len(path) == 0 || hasGoneWrong(v, attempt) || isEarly
}

func (q *causeCollector) reason() Reason {
	r := Reason{Attempt: q.attempt, Entry: q.entry, Nodes: q.accountAt(q.v)}
	r.Causes = asCommands(q.v, q.withRoots(q.causes))
	r.Causes = slices.DeleteFunc(r.Causes, Request(q.v, q.attempt).Has) // a change of members is not its own cause
	r.Failure = asCommands(q.v, q.withRoots(q.failure))
	for _, s := range q.stops {
		s.Causes = asCommands(q.v, s.Causes)
		r.Stops = append(r.Stops, s)
	}

	for _, c := range r.Nodes {
		for _, s := range c.Setbacks {
			if s.Kind >= facts.FailedApply {
				r.Aftermath = Join(r.Aftermath, faultsBehindSetback(q.v, c.Node, s.Kind, s.First, noticeable))
			}
		}
	}
	r.Aftermath = asCommands(q.v, q.withRoots(Join(r.Aftermath, removals(q.v, r.Nodes), withTheirDisks(powerCutsOn(r.Nodes)))))
	return r
}
