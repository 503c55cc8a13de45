package health_test

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const withTraffic = "cluster seed=1 leader=n2\nrun until leader; client rate=30 set=1; advance 1500ms\n"

func TestSentenceOfThePresent(t *testing.T) {
	tier.Slow(t)
	const healthy = "# writes a second succeeded (median # ms, # in flight)."
	for _, c := range []struct{ name, text, want string }{ // # is a number, and … is any text
		{"after idle clients", "client stop; advance 2s; client rate=30 set=1; advance 1500ms", "1.5 s, " + healthy},
		{"only reads", "client stop; advance 100ms; client rate=30 get=1; advance 3s", "# s, # reads succeeded and 0 failed, without any write."},
		{"follower down", "crash n1; advance 1s", "# s, " + healthy},
		{"leader just cut off", "cut n2; advance 300ms", "300 ms, no write succeeded (# in flight). Writes waited for the cut link to n# or n# (# %)."},
		{"no leader", "crash n2; advance 700ms", "700 ms, # writes failed while there was no leader."},
		{"disk hangs", "hold append n2; advance 2s", "2 s, no write succeeded (# in flight). Writes waited for n2's disk (100 %)."},
		{"stall is over", "drop append-rpc n2>all for=3s; advance 4800ms", "1.# s, " + healthy},
		{"slow followers", "delay disk n1 by=40ms; delay disk n3 by=90ms; advance 3s", "3 s, …Writes waited for n1's…disk (# %)."},
		{"old election", "crash n2 for=3s; advance 11s", "# s, " + healthy},
		{"wrong node", "client rate=10 set=1 node=n1; advance 2s", "2 s, # writes a second succeeded (…), and # failed."},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := new(health.TrafficWindow).At(scenariotest.Lines(t, withTraffic+c.text).View())
			pattern := strings.NewReplacer("#", `[\d,.]+`, "…", ".*").Replace(regexp.QuoteMeta("In the last " + c.want))
			if !regexp.MustCompile("^" + pattern + "$").MatchString(f.Sentence) {
				t.Errorf("got  %s\nwant %s\n%s", f.Sentence, c.want, f.Table.Text(3))
			}
		})
	}
}

// After the leader has removed itself, a commit needs the follower that is far away.
func TestPresentRightAfterAChangeOfMembers(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, `cluster leader=n1
run until leader; client rate=30 set=100; advance 1s; delay message n1>n3 by=90ms; advance 2s; remove n1; advance 85ms`)
	got := new(health.TrafficWindow).At(run.View()).Sentence
	if !strings.Contains(got, "no write succeeded") || !strings.Contains(got, "Writes waited for the network to n3") {
		t.Errorf("got %s", got)
	}
}

// eventful has a stall, a backlog, an outage and a slow disk.
const eventful = withTraffic + "drop append-rpc n2>all for=1s; advance 2500ms; cut n2; advance 3s; heal; delay disk all by=30ms; advance 1s"

// waitedIn returns for how long all writes waited during a span.
func waitedIn(v replay.View, span latency.TimeSpan) (sum sm.Time) {
	for _, exec := range v.ByKind(catalog.Exec) {
		sum += max(0, span.Overlap(latency.TimeSpan{From: exec.Born(), To: exec.Born() + facts.CallOf(v, exec).Took}))
	}
	return sum
}

// checkPresent compares the Present with the writes of the whole run, and with the newest row.
func checkPresent(t *testing.T, f *health.Traffic, whole replay.View) {
	t.Helper()
	now, newest := &f.Present, &f.Table.Periods[len(f.Table.Periods)-1]
	ok := durations(whole, now.From)
	if now.To != whole.Now() || now.OK != len(ok) || now.Waited() != waitedIn(whole, now.TimeSpan) {
		t.Errorf("%v: %d ok and %v of waiting, want %d and %v", now.TimeSpan, now.OK, now.Waited(), len(ok), waitedIn(whole, now.TimeSpan))
	}
	isNews := newest.Slow || newest.Failed > 0 || newest.Took() >= 250e6 && !newest.IsIdle()
	if isNews && f.Table.Clauses(now) != f.Table.Clauses(newest) {
		t.Errorf("%v: the sentence is %q for\n%s", now.TimeSpan, f.Sentence, f.Table.Text(3))
	}
	if !isNews && now.Took() < 250e6 && len(f.Table.Periods) > 1 && !now.Slow && now.Failed == 0 {
		t.Errorf("%v: the sentence is only about a moment: %s", now.TimeSpan, f.Sentence)
	}
}

func TestPresentIsTheNewestRow(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, eventful)
	var w health.TrafficWindow
	for at := sm.Time(2e9); at < run.View().Now(); at += 70e6 {
		v := run.AtTime(at)
		checkPresent(t, w.At(v), v)
	}
}

// While a long run plays, writes wait across the ends of its timelines.
func TestPresentOfALongRun(t *testing.T) {
	tier.Slow(t)
	whole := scenariotest.Lines(t, eventful)
	run := windowtest.Roll(t, whole, 1000, nil)
	sumOf := func(f *health.Traffic) string {
		all := periods.Join(f.Table.Periods...)
		return fmt.Sprint(f.Sentence, all.TimeSpan, all.OK, all.Failed, all.Waited(), all.Leaderless)
	}

	var w, ofWhole health.TrafficWindow
	for at := sm.Time(2e9); at < whole.View().Now(); at += 200e6 {
		v, err := run.At(t.Context(), whole.AtTime(at).Events())
		if err != nil {
			t.Fatal(err)
		}
		f, same := w.At(v), whole.At(v.Events())
		checkPresent(t, f, same)
		if got, want := sumOf(f), sumOf(ofWhole.At(same)); got != want {
			t.Errorf("at %v:\n got %s\nwant %s", at, got, want)
		}
	}
}

func TestStacksAddUpToTheWaits(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, eventful+"; hold append all; advance 100ms; client stop; advance 3s")
	for _, v := range []replay.View{run.AtTime(3600e6), run.AtTime(6e9), run.View()} {
		f := new(health.TrafficWindow).At(v)
		for _, points := range []int{health.TrafficSlots, health.TrafficSlots / 4} {
			series, length := f.Series(points), health.TrafficSpan/sm.Time(points)
			var charted health.WaitStack // the time of each class
			for i, stack := range series.Stacks {
				from := series.End + sm.Time(i-points)*length
				span := latency.TimeSpan{From: from, To: min(from+length, v.Now())}
				took := float64(span.To - span.From)
				if got, want := stack.Total()*took, float64(waitedIn(v, span)); math.Abs(got-want) > 1e3 {
					t.Errorf("%v: the stack has %.0f ns of waiting, want %.0f", span, got, want)
				}
				for class, writes := range stack {
					charted[class] += writes * took
				}
			}

			all := periods.Join(f.Table.Periods...)
			var waited health.WaitStack
			for _, w := range all.Waits {
				waited[w.Class()] += float64(w.Took)
			}
			for class, want := range waited {
				if math.Abs(charted[class]-want) > 1e3 {
					t.Errorf("class %d has %.0f ns of waiting, want %.0f", class, charted[class], want)
				}
			}
			if most := all.Shares()[0]; f.MainWait.Name() != most.Name() {
				t.Errorf("the main wait is %+v, want %+v", f.MainWait, most)
			}
		}
	}
}

func describe(f *health.Traffic) string {
	text := fmt.Sprint(f.Sentence, f.Usual, f.Failed, f.Nodes, f.Wrong.Texts(), f.Table.Text(3), f.MainWait, f.Series(health.TrafficSlots/2).Points)
	text += fmt.Sprintf("%.6f", f.Series(health.TrafficSlots/2).Stacks)
	for _, w := range slices.Concat(f.Slowest, f.Newest) {
		text += fmt.Sprint(w.Name(), w.Took, w.Brief, w.Full)
	}
	return text
}

// The figures depend only on the moment, and not on where the window has been before.
func TestTrafficInAnyOrder(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, "cluster seed=1 leader=n2\nrun until leader; client rate=8 set=1; advance 5s; crash n2; advance 35s")
	var moved health.TrafficWindow
	var earlier *health.Traffic
	var was string
	for _, ms := range []sm.Time{4000, 4100, 4150, 4120, 9000, 42000, 41900, 6000, 36000, 36300, 0, 39000} {
		v := run.AtTime(ms * 1e6)
		if ms%200 == 0 {
			moved.ReadAhead(run.AtTime((ms - 40) * 1e6))
		}
		f := moved.At(v)
		if got, want := describe(f), describe(new(health.TrafficWindow).At(v)); got != want {
			t.Errorf("at %d ms:\n got %s\nwant %s", ms, got, want)
		}
		if earlier != nil && describe(earlier) != was {
			t.Errorf("at %d ms, earlier figures have changed", ms)
		}
		earlier, was = f, describe(f)
		recent, all := durations(v, f.Present.From), durations(v, v.Now()/500e6*500e6-health.TrafficSpan)
		if n := len(recent); n > 0 {
			median := f.Present.Median() // it has three digits
			if median > recent[n/2] || median < recent[n/2]/100*99 || f.Slowest[0].Took < all[len(all)-1] {
				t.Errorf("at %d ms: the median is %v of %v", ms, median, recent)
			}
		}
	}
	if f := moved.At(run.View()); f.Failed > 0 || f.Present.Failed > 0 || f.Present.Leaderless > 0 {
		t.Errorf("the crash is more than 30 s ago, but %d have failed: %s", f.Failed, f.Sentence)
	}
}

// durations returns how long the writes took that have succeeded since a time, sorted.
func durations(v replay.View, since sm.Time) (all []sm.Time) {
	for _, exec := range v.ByKind(catalog.Exec) {
		if w := v.Of(exec); w.StateName() == catalog.Done && w.Since() >= since {
			all = append(all, w.Since()-w.Born())
		}
	}
	slices.Sort(all)
	return all
}

func TestStoredIsWhatTheDiskHas(t *testing.T) {
	v := runOf(t, "cut n1; write n1 set a 1 x3; advance 5s")
	if n1 := new(health.TrafficWindow).At(v).Nodes[0]; n1.Stored != 5 || n1.Behind != 1 {
		t.Errorf("n1 has stored %d and lacks %d, want its own entry 5 and the new leader's no-op", n1.Stored, n1.Behind)
	}
}
