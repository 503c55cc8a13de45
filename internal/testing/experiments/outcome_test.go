package experiments

import (
	"slices"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	runoutcome "raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// summedWrite is a write with its retries. Without a response, it lasts until the end of the run.
type summedWrite struct {
	latency.Span
	first                   sm.ID
	isOK, isFailed, isTwice bool
}

func summedWrites(end replay.View) (all []summedWrite) {
	for _, m := range end.ByKind(catalog.Exec) {
		if end.RetryOf(m).Known() {
			continue
		}
		call := facts.CallOf(end, m)
		w := summedWrite{Span: latency.Span{From: m.Born(), To: m.Born() + call.Took}, first: m.ID()}
		w.isOK = call.Told == catalog.ToldOK
		w.isFailed = !w.isOK && !call.Pending && call.Told != ""
		w.isTwice = len(call.Applied) > 1
		all = append(all, w)
	}
	return all
}

// checkOutcome tests the items that sum up writes against those writes.
func checkOutcome(t *testing.T, end replay.View, r reading) {
	writes := summedWrites(end)
	kinds := []runoutcome.Kind{runoutcome.Stall, runoutcome.Slow, runoutcome.Failed, runoutcome.Twice}
	for i, x := range r.Outcome.Items {
		if !slices.Contains(kinds, x.Kind) || len(x.Writes) > 0 {
			continue
		}

		checkExample(t, end, x, writes)
		for _, stall := range x.Stalls {
			checkStallIsWhole(t, x, stall, writes)
		}
		for _, other := range r.Outcome.Items[:i] {
			if other.Kind == x.Kind && other.Overlap(x.Span) > 0 {
				t.Errorf("these overlap:\n%s\n%s", other.Text(), x.Text())
			}
		}
		checkCauseIsNamed(t, x, r.Outcome.Events)
	}
}

// checkExample tests that the example of an item has its harm, and that no write with that harm waited much longer.
func checkExample(t *testing.T, end replay.View, x runoutcome.Item, writes []summedWrite) {
	hasHarm := func(w summedWrite) bool {
		switch x.Kind {
		case runoutcome.Failed:
			return w.isFailed && x.From <= w.To && w.To <= x.To
		case runoutcome.Twice:
			return w.isTwice
		case runoutcome.Stall:
			return w.From <= x.To && x.From <= w.To && (!w.isOK || w.Overlap(x.Span) >= periods.StallMin/2)
		}
		return w.Overlap(x.Span) > 0
	}
	waited := func(w summedWrite) sm.Time {
		if x.Kind == runoutcome.Stall || x.Kind == runoutcome.Slow {
			return w.Overlap(x.Span)
		}
		return w.To - w.From
	}

	first := facts.FirstAttempt(end, end.Find(x.Operation).Machine).ID()
	i := slices.IndexFunc(writes, func(w summedWrite) bool { return w.first == first })
	if i < 0 || !hasHarm(writes[i]) {
		t.Errorf("%v lacks the harm: %s", x.Operation, x.Text())
		return
	}
	for _, w := range writes {
		// Of the writes that end within one step, the outcome only knows the slowest.
		if hasHarm(w) && waited(w) > waited(writes[i])+periods.Step {
			t.Errorf("%+v waited longer than %+v: %s", w, writes[i], x.Text())
			return
		}
	}
}

// checkStallIsWhole tests that no write waits or fails between a stall and the successes next to it.
func checkStallIsWhole(t *testing.T, x runoutcome.Item, stall latency.Span, writes []summedWrite) {
	const pause = 2 * second // after it, clients begin anew
	before := latency.Span{From: stall.From - pause, To: stall.From - periods.Noticeable}
	after := latency.Span{From: stall.To, To: stall.To + pause}
	for _, w := range writes {
		if w.isOK && w.To <= stall.From {
			before.From = max(before.From, w.To)
		}
		if w.isOK && w.To >= stall.To {
			after.To = min(after.To, w.To)
		}
	}

	for _, w := range writes {
		failsAfter := w.isFailed && after.From < w.To && w.To < after.To
		if w.Overlap(before) > 0 || failsAfter {
			t.Errorf("it lacks the time of %+v: %s", w, x.Text())
			return
		}
	}
}

// checkCauseIsNamed tests that an item after a fault quotes something. Writes can also wait for a limit of the cluster, and then the
// item must say what for.
func checkCauseIsNamed(t *testing.T, x runoutcome.Item, events []periods.Event) {
	followsFault := slices.ContainsFunc(events, func(e periods.Event) bool { return e.IsFault() && e.At <= x.From })
	shares := x.Period.Shares()
	limits := []latency.Resource{latency.OnBandwidth, latency.OnDiskRate, latency.OnSnapshot}
	namesLimit := len(shares) > 0 && (x.Kind == runoutcome.Slow || slices.Contains(limits, shares[0].Resource))
	if followsFault && !namesLimit && len(x.After)+len(x.During) == 0 {
		t.Errorf("it names no cause: %s", x.Text())
	}
}
