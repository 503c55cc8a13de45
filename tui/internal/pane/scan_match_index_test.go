package pane_test

import (
	"testing"
	"time"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/tui/internal/pane"
)

var (
	passed = pane.Deadline{}
	never  = pane.Within(time.Second, func() time.Time { return time.Time{} })
)

func timeline(tb testing.TB, n int) *replay.Timeline {
	tb.Helper()
	return timelinetest.Of(tb, recordertest.Workload(n)[:n])
}

func filter(tb testing.TB, t *replay.Timeline, text string) replay.Filter {
	tb.Helper()
	f, err := t.ParseFilter(text)
	if err != nil {
		tb.Fatal(err)
	}
	return f
}

// wanted returns the matches of a filter, found one by one.
func wanted(t *replay.Timeline, f replay.Filter) (all []int) {
	for i := range t.Events() {
		if f.Event(t, i) {
			all = append(all, i)
		}
	}
	return all
}

// nearest returns the nearest match after i or before it, or -1.
func nearest(all []int, i, dir int) int {
	best := -1
	for _, w := range all {
		if dir > 0 && w > i {
			return w
		}
		if dir < 0 && w < i {
			best = w
		}
	}
	return best
}

var filters = []string{"", "node:n2", "kind:append state:DONE", "kind:exec key1", "type:note", "kind:exec", "commit n2 >= 9", "commit n2 < 9"}

// A machine is also found by what the screen calls it.
func TestWords(t *testing.T) {
	tl := timeline(t, 3000)
	for text, kind := range map[string]string{"disk write": "append", "AppendEntries to n2": "append-rpc"} {
		for _, f := range []string{text, "type:born " + text} {
			i, state := pane.NewMatchIndex(tl, filter(t, tl, f)).Next(-1, 1, never)
			if state != pane.SearchFound || tl.Event(i).Kind != kind {
				t.Errorf("%q finds %d, %d", f, i, state)
			}
		}
	}
}

// Every match is found, in both directions, from everywhere, and in slices of any length.
func TestNext(t *testing.T) {
	tier.OneShard(t)
	tl := timeline(t, 3000)
	for _, text := range filters {
		f := filter(t, tl, text)
		all := wanted(tl, f)
		x := pane.NewMatchIndex(tl, f)
		for from := -2; from < tl.Events()+2; from += 37 {
			if !tier.Has(from + 2) {
				continue
			}
			for _, dir := range []int{1, -1} {
				want := nearest(all, from, dir)
				got, slices := from, 0
				state := pane.SearchMore
				for ; state == pane.SearchMore; slices++ {
					if slices > tl.Events() {
						t.Fatalf("%q from %d by %d: it does not get on", text, from, dir)
					}
					got, state = x.Next(from, dir, passed)
				}
				if (state == pane.SearchFound) != (want >= 0) || state == pane.SearchFound && got != want {
					t.Fatalf("%q from %d by %d: %d, %d, want %d", text, from, dir, got, state, want)
				}
			}
		}
	}
}

// An index finds all matches, including those of later events, wherever the first request
// was.
func TestIndex(t *testing.T) {
	tier.Slow(t)
	events := recordertest.Workload(6000)
	for _, text := range filters {
		for _, near := range []int{0, 2500, 4999} {
			tl := timelinetest.Of(t, nil)
			tl.Append(events[:5000])
			f := filter(t, tl, text)
			x := pane.NewMatchIndex(tl, f)
			x.Next(near, -1, passed)
			for slices := 0; x.Work(passed); slices++ {
				if slices > 5000 {
					t.Fatal("it does not get on")
				}
			}
			tl.Append(events[5000:6000])
			if x.Done() {
				t.Error("it is done before it looked at the new events")
			}
			for x.Work(passed) {
			}
			all := wanted(tl, f)
			for k, i := range all {
				if rank, ok := x.Rank(i); rank != k+1 || !ok {
					t.Fatalf("%q: the rank of %d is %d, %t; want %d", text, i, rank, ok, k+1)
				}
			}
			if n, looked := x.Count(); n != len(all) || looked != 6000 || !x.Done() {
				t.Errorf("%q: %d matches, %d looked at; want %d", text, n, looked, len(all))
			}
		}
	}
}

// A slice ends in time. After the budget is used up, it only checks a few events.
func TestBudget(t *testing.T) {
	tl := timeline(t, 5000)
	f := filter(t, tl, "type:violation")
	if i, state := pane.NewMatchIndex(tl, f).Next(-1, 1, passed); state != pane.SearchMore {
		t.Errorf("a slice without time went up to %d, %d", i, state)
	}
	x := pane.NewMatchIndex(tl, f)
	x.Work(passed)
	if rank, ok := x.Rank(1000); ok {
		t.Errorf("rank %d before all earlier events are checked", rank)
	}
	if _, looked := x.Count(); looked == 0 || looked > 32 {
		t.Errorf("a slice of an index without time looked at %d events", looked)
	}
}

func BenchmarkIndex(b *testing.B) {
	tl := timeline(b, 1<<20)
	for _, text := range []string{"kind:append node:n2", "key17", "commit n2 >= 1000000", "logs equal"} {
		b.Run(text, func(b *testing.B) {
			f := filter(b, tl, text)
			longest := time.Duration(0)
			for b.Loop() {
				for x, more := pane.NewMatchIndex(tl, f), true; more; {
					start := time.Now()
					more = x.Work(pane.Within(8*time.Millisecond, time.Now))
					longest = max(longest, time.Since(start))
				}
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/(1<<20), "ns/event")
			b.ReportMetric(float64(longest.Microseconds())/1000, "ms/longest-slice")
		})
	}
}
