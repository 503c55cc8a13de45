package experiments

import (
	"slices"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	runoutcome "raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// summedWrite is a write with its retries. Without a response, it lasts until the end of the run.
type summedWrite struct {
	latency.TimeSpan
	first                   sm.ID
	isOK, isFailed, isTwice bool
}

func summedWrites(end replay.View) (all []summedWrite) {
	for _, m := range end.ByKind(catalog.Exec) {
		if end.RetryOf(m).Known() {
			continue
		}
		call := facts.CallOf(end, m)
		w := summedWrite{From: m.Born(), To: m.Born() + call.Took, first: m.ID()}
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
	kinds := []runoutcome.ItemKind{runoutcome.Stall, runoutcome.Slow, runoutcome.Failed, runoutcome.Twice}
	for i, x := range r.Outcome.Items {
		if !slices.Contains(kinds, x.Kind) || len(x.Writes) > 0 {
			continue
		}

		checkExample(t, end, x, writes)
		for _, stall := range x.Stalls {
			checkStallIsWhole(t, x, stall, writes)
		}
		for _, other := range r.Outcome.Items[:i] {
			if other.Kind == x.Kind && other.Overlap(x.TimeSpan) > 0 {
				t.Errorf("these overlap:\n%s\n%s", other.Text(), x.Text())
			}
		}
		if !namesCause(x, r.Outcome.Events) {
			t.Errorf("it names no cause: %s", x.Text())
		}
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
			return w.From <= x.To && x.From <= w.To && (!w.isOK || w.Overlap(x.TimeSpan) >= periods.StallMin/2)
		}
		return w.Overlap(x.TimeSpan) > 0
	}
	waited := func(w summedWrite) sm.Time {
		if x.Kind == runoutcome.Stall || x.Kind == runoutcome.Slow {
			return w.Overlap(x.TimeSpan)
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
func checkStallIsWhole(t *testing.T, x runoutcome.Item, stall latency.TimeSpan, writes []summedWrite) {
	const pause = 2 * second // after it, clients begin anew
	before := latency.TimeSpan{From: stall.From - pause, To: stall.From - periods.Noticeable}
	after := latency.TimeSpan{From: stall.To, To: stall.To + pause}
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

// namesCause reports whether an item after a fault quotes something. Writes can also wait for a limit of the cluster, and then the
// item must say what for.
func namesCause(x runoutcome.Item, events []periods.Event) bool {
	followsFault := slices.ContainsFunc(events, func(e periods.Event) bool { return e.IsFault() && e.At <= x.From })
	limits := []latency.Resource{latency.OnBandwidth, latency.OnDiskRate, latency.OnSnapshot, latency.OnPersist, latency.OnCommitTimeout}
	isLimit := func(s periods.WaitShare) bool { return slices.Contains(limits, s.Resource) }

	awaited, _ := x.Awaited()
	namesLimit := x.Kind == runoutcome.Slow && len(x.Period.Shares()) > 0 || x.Kind == runoutcome.Stall && slices.ContainsFunc(awaited, isLimit)
	return !followsFault || namesLimit || len(x.After)+len(x.During) > 0
}

// This is the control of namesCause.
func TestStallMustQuoteItsFault(t *testing.T) {
	end := scenariotest.Lines(t, "cluster leader=n1\nrun until leader; client rate=20 set=1; advance 1s; hold append n1 for=2s; advance 3s").View()
	var s health.Survey
	if err := s.Add(t.Context(), window.Part{View: end, Last: true}); err != nil {
		t.Fatal(err)
	}

	stall, _ := s.Outcome.Worst(runoutcome.Stall)
	silent := stall
	silent.After = nil
	if !namesCause(stall, s.Outcome.Events) || namesCause(silent, s.Outcome.Events) {
		t.Errorf("only the first should pass:\n%s\n%s", stall.Text(), silent.Text())
	}
}
