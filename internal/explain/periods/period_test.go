package periods

import (
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

// write waits for one cause until its answer.
type write struct {
	latency.AttemptAnswer
	cause latency.Cause
}

// randomWrites returns writes that begin within some time, and take from 1 ns to 1 s.
func randomWrites(r *rand.Rand, n int, within sm.Time) []write {
	all := make([]write, n)
	for i := range all {
		w := &all[i]
		w.cause = latency.Cause{Resource: latency.OnDisk, Node: "n" + strconv.Itoa(r.IntN(3))}
		w.Took = sm.Time(math.Pow(10, 9*r.Float64()))
		w.At = sm.Time(r.Int64N(int64(within))) + w.Took
		w.Twice = r.IntN(20) == 0
		w.Status = replay.CallOK
		if isOutage := w.At > within/3 && w.At < within/2; isOutage {
			w.Error = "error " + strconv.Itoa(r.IntN(3))
			w.Status = []replay.CallStatus{replay.CallRetried, replay.CallFailed}[r.IntN(2)]
		}
	}
	return all
}

func sheetOf(writes []write, log *EventLog) *SliceSums {
	sheet := new(SliceSums)
	pen := sheet.Observer(log)
	for _, w := range writes {
		pen.Waited(w.cause, latency.TimeSpan{From: w.At - w.Took, To: w.At}, 1)
		pen.Answered(w.AttemptAnswer)
	}
	return sheet
}

// percentile returns the shortest duration that more than some percent do not exceed, cut to three digits.
func percentile(all []sm.Time, percent int) int {
	for i, took := range slices.Sorted(slices.Values(all)) {
		if 100*(i+1) > percent*len(all) {
			digits := strconv.Itoa(int(took))
			kept := min(3, len(digits))
			cut, _ := strconv.Atoi(digits[:kept] + strings.Repeat("0", len(digits)-kept))
			return cut
		}
	}
	return 0
}

// naiveFigures computes a row write by write. Only the last row has the answers at its end.
func naiveFigures(writes []write, span latency.TimeSpan, isLast bool) map[string]int {
	figures := map[string]int{}
	var took []sm.Time
	for _, w := range writes {
		began := w.At - w.Took
		figures["waited for "+w.cause.Node] += int(max(0, min(w.At, span.To)-max(began, span.From)))

		endsLater := w.At >= span.To && !isLast
		if endsLater && began < span.To {
			figures["open"]++
		}
		if endsLater || w.At < span.From {
			continue
		}

		switch {
		case w.Error == "":
			took = append(took, w.Took)
		case w.Status == replay.CallRetried:
			figures["retried"]++
		default:
			figures["failed"]++
		}
		if w.Error != "" {
			figures[w.Error]++
		}
		if w.Twice {
			figures["twice"]++
		}
	}

	figures["ok"] = len(took)
	figures["median"] = percentile(took, 50)
	figures["p99"] = percentile(took, 99)
	return withoutZeros(figures)
}

func figuresOf(p Period) map[string]int {
	figures := map[string]int{
		"ok": p.OK, "failed": p.Failed, "retried": p.Retried, "twice": p.Twice, "open": p.Open,
		"median": int(p.Median()), "p99": int(p.P99()),
	}
	for _, e := range p.Errors {
		figures[e.Error] = e.Writes
	}
	for _, w := range p.Waits {
		figures["waited for "+w.Node] = int(w.Took)
	}
	return withoutZeros(figures)
}

func withoutZeros(figures map[string]int) map[string]int {
	maps.DeleteFunc(figures, func(_ string, n int) bool { return n == 0 })
	return figures
}

func TestRowsEqualANaiveCount(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		writes   int
		within   sm.Time
		coarsens bool
	}{{1, 1e9, false}, {2, 1e9, false}, {120, 3e9, false}, {2000, 5e9, false}, {3 * cellsMax, 480e9, true}} {
		writes := randomWrites(rand.New(rand.NewPCG(1, uint64(c.writes))), c.writes, c.within)
		log := &EventLog{Events: []Event{{At: c.within / 3, Kind: Crash}}}
		sheet := sheetOf(writes[:c.writes/2], log)
		sheet.Merge(sheetOf(writes[c.writes/2:], log), log)
		sheet.Finish(log)
		if coarsened := sheet.doublings > 0; coarsened != c.coarsens {
			t.Errorf("%d writes: the step has doubled %d times", c.writes, sheet.doublings)
		}

		span, _ := sheet.Active()
		rows := sheet.Table(log, span, span.To, 6).Periods
		sum := Join(rows...)
		if sum.TimeSpan != span {
			t.Errorf("%d writes: the rows cover %v, want %v", c.writes, sum.TimeSpan, span)
		}
		total := sum
		total.PeriodCounts = sheet.Total()
		for _, p := range append(rows, sum, total) {
			if got, want := figuresOf(p), naiveFigures(writes, p.TimeSpan, p.To == span.To); !maps.Equal(got, want) {
				t.Errorf("%d writes, in %v:\n got %v\nwant %v", c.writes, p.TimeSpan, got, want)
			}
		}
	}
}

func TestPercentilesOfEveryCount(t *testing.T) {
	var c PeriodCounts
	var all []sm.Time
	for took := sm.Time(300); took > 0; took-- {
		if int(c.Median()) != percentile(all, 50) || int(c.P99()) != percentile(all, 99) {
			t.Fatalf("got the median %d and the p99 %d of %v", c.Median(), c.P99(), all)
		}
		c.OK++
		c.took.Add(took)
		all = append(all, took)
	}
}

func TestJoinAddsCountsAndKeepsTheLargestLags(t *testing.T) {
	first := Period{From: 1e9, To: 2e9, Leaderless: 5, Waits: []latency.CauseWait{{Took: 4e9}}}
	first.PeriodCounts = PeriodCounts{Reads: 4, FailedReads: 1, Behind: []FollowerLag{{"n2", 40, 1e9}, {"n3", 30, 1e9}}}
	second := Period{From: 2e9, To: 5e9, Leaderless: 6, Waits: []latency.CauseWait{{Took: 2e9}}}
	second.PeriodCounts = PeriodCounts{Reads: 6, FailedReads: 2, Behind: []FollowerLag{{"n3", 90, 4e9}, {"n2", 3, 4e9}, {"n4", 2, 4e9}}}

	sum := Join(first, second)
	if sum.PerSecond(sum.Reads) != 2.5 || sum.FailedReads != 3 || sum.Leaderless != 11 || sum.InFlight() != 1.5 {
		t.Errorf("got %+v", sum)
	}
	if got, want := sum.LagSentence(), "From 1.000 to 5.000 s, n3 was up to 90 entries behind, and n2 up to 40."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
