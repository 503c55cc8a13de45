package latency

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Observer learns when writes waited for what, and how they were answered.
//
// The stretches of a Path only have exact totals, because it joins reasons that alternate. These times are exact, so they may be
// cut anywhere. They come in no order.
type Observer interface {
	// Waited says that some writes waited for a cause during all of a span. A negative number corrects another call.
	Waited(c Cause, during TimeSpan, writes int)
	Answered(a AttemptAnswer)
}

// AttemptAnswer is the answer to one attempt of a write, or the news that it will never get one.
type AttemptAnswer struct {
	ID       sm.ID // of the attempt
	Position int   // of the event
	At       sm.Time
	Took     sm.Time // since the first attempt
	Error    string  // if it has failed or is retried
	Status   replay.CallStatus
	Twice    bool // more than one attempt has been applied by then
	ByValue  bool // see facts.FailedByValue
}

// ObserveEnded tells an observer of the writes that have ended in a view, from a position on. A Survey does that on its way.
func ObserveEnded(v replay.View, from int, o Observer) {
	t := newObservedTracer(withHindsight(v), o)
	for e := range FinishedAttempts(v, from) {
		if e.Status != replay.CallRetried {
			t.call(e.First)
			t.tellWaits(forever)
		}
		t.tellAnswer(e)
	}
	t.tellDeferred()
}

// ObserveOpen tells an observer what the writes without a final answer have waited for so far. It returns their first attempts.
// After lost events it tells nothing, because their answers may be among these.
//
// It traces them in the view itself, as Path does. So a sum names the same followers as the open writes beside it.
func ObserveOpen(v replay.View, o Observer) []*replay.Machine {
	return newObservedTracer(v, o).observeOpen(v)
}

func (t *pathTracer) observeOpen(v replay.View) []*replay.Machine {
	open := OpenCalls(v)
	for _, first := range open {
		if !facts.MayLackAnswers(v) {
			t.call(first)
			t.tellWaits(v.Now())
		}
	}
	t.tellDeferred()
	return open
}

// OpenCalls returns the first attempts of the writes that wait for an answer, or for their retry.
func OpenCalls(v replay.View) (all []*replay.Machine) {
	for _, m := range v.Unfinished(catalog.Exec) {
		if !facts.ProposesNothing(v, m) {
			all = append(all, facts.FirstAttempt(v, m.Machine))
		}
	}

	const backoffMax = sm.Time(2e9)
	for _, exec := range facts.FinishedWrites(v, facts.ViewAt(v, v.Now()-backoffMax).Events()) {
		if facts.IsRetried(v.Of(exec)) && !v.RetriedAs(exec).Known() {
			all = append(all, facts.FirstAttempt(v, exec))
		}
	}
	return all
}

// withHindsight returns all that the timeline of a view knows. Paths in it do not depend on where a part of the run ends.
func withHindsight(v replay.View) replay.View {
	known := v.Timeline().View()
	if known.Now() < v.Now() {
		return known.Later(v.Now())
	}
	return known
}

// newObservedTracer returns a tracer for many writes.
func newObservedTracer(v replay.View, o Observer) *pathTracer {
	return &pathTracer{v: v, ledgers: map[ledgerKey]*waitLedger{}, observer: o, deferred: map[waitSource][]TimeSpan{}}
}

// waitInterval is a time in which a write waited.
type waitInterval struct {
	TimeSpan
	waitSource
}

// waitSource says what a write waited for at each moment of a piece.
type waitSource struct {
	ledger *waitLedger // may be nil
	cause  Cause       // whenever the ledger has no booking
	isGap  bool        // with a ledger: there are such times
}

// tell tells an observer that some writes have waited during a piece.
func (p waitInterval) tell(o Observer, writes int) {
	if p.ledger == nil || p.isGap {
		o.Waited(p.cause, p.TimeSpan, writes)
	}
	if p.ledger == nil {
		return
	}
	for _, a := range p.ledger.accounts {
		first := sort.Search(len(a.bookings), func(i int) bool { return a.bookings[i].To > p.From })
		for _, b := range a.bookings[first:] {
			if b.From >= p.To {
				break
			}
			booked := TimeSpan{max(b.From, p.From), min(b.To, p.To)}
			o.Waited(a.cause, booked, writes)
			if p.isGap {
				o.Waited(p.cause, booked, -writes)
			}
		}
	}
}

// noteWaitInterval notes a piece of the write that is being traced.
func (t *pathTracer) noteWaitInterval(from, to sm.Time, s waitSource) {
	if t.observer != nil && from < to {
		t.pieces = append(t.pieces, waitInterval{TimeSpan{from, to}, s})
	}
}

// logGaps takes what was logged after a ledger's piece for the cause of its gaps. Only the total of that is true, not its time.
func (t *pathTracer) logGaps(booked int) {
	if booked+1 < len(t.pieces) {
		t.pieces[booked].cause = t.pieces[booked+1].cause
		t.pieces[booked].isGap = true
		t.pieces = t.pieces[:booked+1]
	}
}

// tellWaits tells the observer what the last call has waited for until some time.
//
// A long piece of a ledger has many bookings, and many writes share it. So it waits for tellDeferred, which reads them once.
func (t *pathTracer) tellWaits(until sm.Time) {
	const long = sm.Time(50e6)
	for _, p := range t.pieces {
		p.To = min(p.To, until)
		switch {
		case p.From >= p.To:
		case p.ledger != nil && p.To-p.From > long:
			p.ledger.neededUntil = math.MaxInt
			t.deferred[p.waitSource] = append(t.deferred[p.waitSource], p.TimeSpan)
		default:
			p.tell(t.observer, 1)
		}
	}
}

// tellDeferred tells the observer of each time in which the same number of deferred pieces overlap.
func (t *pathTracer) tellDeferred() {
	type step struct {
		at     sm.Time
		writes int
	}
	for source, spans := range t.deferred {
		steps := make([]step, 0, 2*len(spans))
		for _, s := range spans {
			steps = append(steps, step{s.From, 1}, step{s.To, -1})
		}
		slices.SortFunc(steps, func(a, b step) int { return cmp.Compare(a.at, b.at) })

		writes := 0
		for i, s := range steps[:len(steps)-1] {
			writes += s.writes
			if next := steps[i+1].at; writes > 0 && s.at < next {
				waitInterval{TimeSpan{s.at, next}, source}.tell(t.observer, writes)
			}
		}
	}
	clear(t.deferred)
}

// tellAnswer tells the observer how an attempt has ended, if that is recorded.
func (t *pathTracer) tellAnswer(e FinishedAttempt) {
	if e.Status == replay.CallUnseen {
		return
	}

	a := AttemptAnswer{ID: e.Attempt.ID(), Position: e.Event, At: e.First.Born() + e.Took, Took: e.Took, Error: e.Error, Status: e.Status}
	if e.First != e.Attempt.Machine && e.Status != replay.CallRetried {
		a.Twice = len(facts.CallOf(facts.AtEnd(t.v, e.Attempt), e.First).Applied) > 1
	}
	a.ByValue = e.Status == replay.CallFailed && facts.FailedByValue(t.v, e.Attempt)
	if e.Error != "" { // without their positions, the errors of one fault count as one
		a.Error = cmp.Or(facts.InjectedApplyError(t.v, e.Attempt), e.Error)
	}
	t.observer.Answered(a)
}
