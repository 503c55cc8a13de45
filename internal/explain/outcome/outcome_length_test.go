package outcome_test

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/sm"
)

const (
	milli  sm.Time = 1e6
	second         = 1000 * milli
	hour           = 3600 * second
)

// madeUp is a run without a cluster. Each of its writes waits for one cause.
type madeUp struct {
	r        *rand.Rand
	now      sm.Time
	writes   []madeUpWrite
	log      periods.EventLog
	expected []outcome.ItemKind
}

type madeUpWrite struct {
	latency.TimeSpan
	cause     latency.Resource
	hasFailed bool
}

// load begins writes for some time, with random gaps. harm may change each.
func (m *madeUp) load(lasts, gap sm.Time, harm func(*madeUpWrite)) {
	end := m.now + lasts
	for ; m.now < end; m.now += gap/2 + sm.Time(m.r.Int64N(int64(gap))) {
		w := madeUpWrite{From: m.now, To: m.now + 8*milli + sm.Time(m.r.Int64N(2e6)), cause: latency.OnDisk}
		if harm != nil {
			harm(&w)
		}
		m.writes = append(m.writes, w)
	}
	m.now = end
}

// incident adds a random one between two calm times.
func (m *madeUp) incident() {
	const gap = 20 * milli
	m.load(5*second, gap, nil)
	lasts := 600*milli + sm.Time(m.r.Int64N(2e9))
	ends := m.now + lasts

	kind := outcome.Stall
	switch m.r.IntN(5) {
	case 0:
		m.load(lasts, gap, func(w *madeUpWrite) { w.To, w.cause = ends+w.To-w.From, latency.OnApply })
	case 1:
		m.load(lasts, gap, func(w *madeUpWrite) { w.hasFailed = true })
	case 2: // the clients of real servers leave no trace
		m.log.Events = append(m.log.Events, periods.Event{At: ends - gap, Kind: periods.Leader, Node: "n2", Position: int(ends - gap)})
		m.now = ends
	case 3:
		kind = outcome.Failed
		m.load(lasts, gap, func(w *madeUpWrite) { w.hasFailed = m.r.IntN(3) == 0 })
	case 4:
		kind = outcome.Slow
		m.load(lasts, gap, func(w *madeUpWrite) { w.To, w.cause = w.To+150*milli, latency.OnApply })
	}
	m.expected = append(m.expected, kind)
	m.load(5*second, gap, nil)
}

// outcome sums up the run in parts of some writes.
func (m *madeUp) outcome(perPart int) outcome.Outcome {
	slices.SortStableFunc(m.writes, func(a, b madeUpWrite) int { return cmp.Compare(a.To, b.To) })
	m.log.RunOrigin = periods.RunOrigin{HasCauses: true, Zero: "12:00"}

	var sheet periods.SliceSums
	for part := range slices.Chunk(m.writes, perPart) {
		sheet.LimitMemory(&m.log)
		pen := sheet.Observer(&m.log)
		for _, w := range part {
			a := latency.AttemptAnswer{ID: sm.ID(w.To), Position: int(w.To), At: w.To, Took: w.To - w.From, Status: replay.CallOK}
			if w.hasFailed {
				a.Status, a.Error = replay.CallFailed, "refused"
			}
			pen.Waited(latency.Cause{Resource: w.cause, Node: "n1"}, w.TimeSpan, 1)
			pen.Answered(a)
		}
	}
	sheet.Finish(&m.log)

	span, _ := sheet.Active()
	return outcome.Of(outcome.RunInput{
		Table: sheet.Table(&m.log, span, span.To, math.MaxInt), Episodes: sheet.Episodes(&m.log, span, nil),
		Summary: new(latency.Summary), Calls: new(outcome.CallTracker),
	})
}

// itemsOf returns the figures of all items in the order of time, which counts from a start.
func itemsOf(o outcome.Outcome, start sm.Time) (all []string) {
	slices.SortStableFunc(o.Items, func(a, b outcome.Item) int { return cmp.Compare(a.From, b.From) })
	for _, x := range o.Items {
		awaited, _ := x.Awaited()
		all = append(all, fmt.Sprintln(x.Kind, x.From-start, x.To-start, x.Count, x.Period.Median(), awaited))
	}
	return all
}

func TestIncidentsAreTheSameAtAnyLength(t *testing.T) {
	tier.Slow(t)
	for seed := range uint64(6) {
		run := func(before, after sm.Time) *madeUp {
			m := &madeUp{r: rand.New(rand.NewPCG(seed, 1))}
			m.load(before, 500*milli, nil)
			m.r = rand.New(rand.NewPCG(seed, 2))
			for range 6 {
				m.incident()
			}
			m.load(after, 500*milli, nil)
			return m
		}

		short := run(0, 0)
		want := itemsOf(short.outcome(math.MaxInt), 0)
		for _, kind := range short.expected {
			if !slices.ContainsFunc(want, func(item string) bool { return strings.HasPrefix(item, string(kind)) }) {
				t.Errorf("seed %d: the short run lacks %s: %q", seed, kind, want)
			}
		}

		before := sm.Time(seed%3) * 5 * hour / 2
		for _, perPart := range []int{500, math.MaxInt} {
			long := run(before, 5*hour-before).outcome(perPart)
			if got := itemsOf(long, before); !slices.Equal(got, want) || long.JSON().Incomplete {
				t.Errorf("seed %d, in parts of %d writes:\n got %q\nwant %q", seed, perPart, got, want)
			}
		}
	}
}

func TestOutcomeHasAllStallsOrSaysThatItLacksSome(t *testing.T) {
	tier.Slow(t)
	for stalls, isIncomplete := range map[int]bool{1000: false, 3000: true} {
		m := &madeUp{r: rand.New(rand.NewPCG(1, 1))}
		for range stalls {
			m.load(4*second, 100*milli, nil)
			m.load(second, 100*milli, func(w *madeUpWrite) { w.hasFailed = true })
		}

		o := m.outcome(20_000)
		found := 0
		for _, x := range o.Items {
			found += len(x.Stalls)
		}
		if says := strings.Contains(o.Totals(), "too many incidents"); says != isIncomplete || says != o.JSON().Incomplete {
			t.Errorf("%d stalls: got %q", stalls, o.Totals())
		}
		if !isIncomplete && found != stalls {
			t.Errorf("found %d of %d stalls", found, stalls)
		}
	}
}

func TestStallAndLagAfterAnHour(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, `cluster leader=n1 CommitTimeout=2s HeartbeatTimeout=20s ElectionTimeout=20s LeaderLeaseTimeout=10s
run until leader timeout=2m
client rate=1 set=100
advance 75m
delay append n1 by=600ms skip=300 count=1
client rate=100 set=100 for=12s
advance 8s
delay append n3 by=1500ms count=1
advance 5s`)

	whole := outcomeOf(t, run.View())
	stall, _ := whole.Worst(outcome.Stall)
	if took := stall.To - stall.From; took < 600*milli || took > 650*milli || stall.Count != 0 {
		t.Errorf("got %q", whole.Texts())
	}
	if got := faultsOf(stall); !slices.Equal(got, []string{"delay append n1 by=600ms skip=300 count=1"}) {
		t.Errorf("the stall came after %q", got)
	}
	if lag, _ := whole.Worst(outcome.Lag); lag.To-lag.From < second || lag.To-lag.From > 2*second {
		t.Errorf("the lag lasted from %d to %d: %q", lag.From, lag.To, whole.Texts())
	}

	inParts := outcomeOf(t, windowtest.Roll(t, run, 100_000, nil).Newest().View())
	if got, want := inParts.Texts(), whole.Texts(); !slices.Equal(got, want) {
		t.Errorf("in windows:\n got %q\nwant %q", got, want)
	}
}
