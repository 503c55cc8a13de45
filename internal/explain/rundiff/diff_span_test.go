package rundiff

import (
	"reflect"
	"strings"
	"testing"

	"raftscope/internal/explain/outcome"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// branches has two runs that begin with the same commands.
type branches struct {
	a, b replay.View
	fork ForkPoint
}

func forked(t *testing.T, shared, a, b string) branches {
	x := branches{a: run(t, shared+"\n"+a), b: run(t, shared+"\n"+b)}
	x.fork.Events = run(t, shared).Events()
	x.fork.At = x.a.Timeline().Event(x.fork.Events).At
	return x
}

func (x branches) diff(t *testing.T) *Diff {
	d, err := OfBranches(t.Context(), NamedRun{Name: "branch 1", View: x.a}, NamedRun{Name: "branch 2", View: x.b}, x.fork)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func flatText(d *Diff) string { return strings.Join(strings.Fields(d.Text(200, seeAll)), " ") }

func TestBranchNamesLossesFromBeforeItsFork(t *testing.T) {
	tier.Slow(t)
	const broken = "expect violation acknowledged-write and violation leader-completeness and violation state-machine-safety"
	written := "cluster leader=n1\nrun until leader\n" + sets(strings.Repeat("a", 100)) + "advance 1s; crash n3; set x 1 wait; set y 2 wait"
	x := forked(t, written, "crash n1; crash n2; recover n3; start n3; run until leader; set z 3 wait; "+broken, "set z 3 wait")
	const want = "lost 2 acknowledged; "
	if lossy, safe := Writes(x.a, x.fork.Events), Writes(x.b, x.fork.Events); lossy != want+"1 ok" || safe != "1 ok" {
		t.Errorf("got %q and %q", lossy, safe)
	}

	long := windowtest.Roll(t, x.a.Timeline(), 1000, nil).Newest().View()
	if got := Writes(long, x.fork.Events); HasAllWrites(long, x.fork.Events) || !strings.HasPrefix(got, "losses not counted; ") {
		t.Errorf("without its beginning, a long run has %q", got)
	}
	var all BranchTally
	err := window.ScanBetween(t.Context(), long, x.fork.Events, long.Events(), func(p window.Part) (err error) {
		all, err = all.With(t.Context(), p)
		return err
	})
	if got := all.String(); err != nil || got != want+"1 ok" {
		t.Errorf("a long run: got %q and %v", got, err)
	}
	if got, err := WritesInSpan(t.Context(), long, x.fork, x.fork.At+1); err != nil || !strings.HasPrefix(got, want) {
		t.Errorf("a span that ends before the loss: got %q and %v", got, err)
	}
}

func TestWhatIfHasNeitherThePastNorTheFuture(t *testing.T) {
	tier.Slow(t)
	const past = `cluster leader=n1 TrailingLogs=15 SnapshotInterval=300ms SnapshotThreshold=5
run until leader; client rate=40 set=1; crash n3 for=1500ms; delay disk leader 80ms for=600ms; advance 4s`
	x := forked(t, past, "advance 1200ms; cut n1; advance 1500ms", "set a 1; advance 1s")
	whole, d := of(x.a, x.b), x.diff(t)
	if f := whole.figures[0]; f.Installs == 0 || f.Failed == 0 || f.Leaderless == 0 {
		t.Fatalf("the whole run has too little trouble: %+v", f)
	}

	for s, f := range d.figures {
		if f.Installs+f.Failed > 0 || f.Leaderless > 0 || len(f.Outcome.Items) > 0 || d.items[s].leaders.count != 1 {
			t.Errorf("branch %d has trouble from outside of the span:\n%s", s+1, d.Text(80, seeAll))
		}
	}
	if a, b := d.figures[0].Outcome.Writes.All(), d.figures[1].Outcome.Writes.All(); b != a+1 || d.growth() != nil {
		t.Errorf("got %d and %d writes:\n%s", a, b, d.Text(80, seeAll))
	}

	want := "From the fork at " + seconds(x.fork.At) + " to the end of branch 2 at " + seconds(x.b.Now()) + ": "
	if text := flatText(d); !strings.HasPrefix(text, want) || strings.Contains(text, "cut ") {
		t.Errorf("want %q first, and no later command:\n%s", want, text)
	}
	fits(t, d)
}

func TestHarmNamesItsFaultFromBeforeTheFork(t *testing.T) {
	tier.Slow(t)
	const past = `cluster leader=n1
run until leader; client rate=40 set=1; advance 1s; delay append n3 by=1ms; delay message n1>all by=80ms; advance 300ms`
	text := flatText(forked(t, past, "advance 2s", "clear all; advance 2s").diff(t))
	if !strings.Contains(text, `after "delay message n1>all by=80ms"`) || strings.Contains(text, "delay append") {
		t.Errorf("want the fault that slows the writes, and no other:\n%s", text)
	}
}

func TestWritesInFlightShowBothFates(t *testing.T) {
	tier.Slow(t)
	const (
		heals = "heal; run until exec@2 DONE"
		loses = "run until exec@2 FAILED; run until leader; heal; run until logs equal"
	)
	d := forked(t, oneFollower, heals, loses).diff(t)
	rows := d.JSON().Calls.Differences
	if len(d.calls.pairs) != 1 || len(rows) != 1 {
		t.Fatalf("want only the write in flight:\n%s", d.Text(80, seeAll))
	}
	if a, b := rows[0].A, rows[0].B; a.Fate != replay.FateApplied || b.Ended || b.later.Fate != replay.FateTruncated {
		t.Errorf("got %+v and %+v", a, b)
	}
	if text := flatText(d); !strings.Contains(text, "writes 1 ok 1 pending") || !strings.Contains(text, "later: error after") {
		t.Errorf("got\n%s", d.Text(80, seeAll))
	}
}

func TestFailedWriteGetsItsFateAfterTheFork(t *testing.T) {
	tier.Slow(t)
	x := forked(t, oneFollower+"crash n2", "heal; elect n1; advance 4s", "advance 2s; run until leader; heal; advance 2s")
	for want, v := range map[string]replay.View{
		"1 failed earlier (1 applied anyway)": x.a,
		"1 failed earlier (1 lost)":           x.b,
		"none":                                x.b.Timeline().At(x.fork.Events + 1),
	} {
		if got := Writes(v, x.fork.Events); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if rows := x.diff(t).JSON().Calls.Differences; len(rows) != 1 || rows[0].A.Fate != replay.FateApplied {
		t.Errorf("got the rows %+v", rows)
	}
}

func TestTimeWithoutALeaderBeginsAtTheFork(t *testing.T) {
	x := forked(t, leads+"write leader set x 1 wait; crash leader; advance 300ms", "advance 4s", "cut n1 | n2 | n3; advance 3s; heal")
	d := x.diff(t)
	elected := d.items[0].leaders.items[0].At
	if got, want := [2]sm.Time{d.figures[0].Leaderless, d.figures[1].Leaderless}, [2]sm.Time{elected - x.fork.At, 3e9}; got != want {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestOnlyDamageAfterTheForkCounts(t *testing.T) {
	tier.Slow(t)
	const (
		written = "cluster leader=n1\nrun until leader; cut n3; write n1 set x 1 wait; advance 100ms\n"
		damage  = "crash n1; crash n2; wipe n2; restart n2; heal; elect n3; advance 3s\n"
	)
	breaking := func(shared, a, b string) *Diff {
		x := branches{a: scenariotest.Breaking(t, shared+a).View(), b: scenariotest.Breaking(t, shared+b).View()}
		x.fork.Events = scenariotest.Breaking(t, shared).Events()
		x.fork.At = x.a.Timeline().Event(x.fork.Events).At
		return x.diff(t)
	}

	d := breaking(written, "advance 4s", damage)
	if a, b := d.summaries[0], d.summaries[1]; a.lostEarlier != 0 || b.lostEarlier != 1 || !b.outcome.Has(outcome.Violation) {
		t.Errorf("after the fork:\n%s", d.Text(80, seeAll))
	}
	if want := ": In branch 2: 1 write was acknowledged before the fork, and then lost."; !strings.Contains(flatText(d), want) {
		t.Errorf("no %q:\n%s", want, d.Text(80, seeAll))
	}

	d = breaking(written+damage, "advance 200ms", "heal; advance 100ms")
	for _, x := range d.summaries {
		if x.lostEarlier != 0 || x.outcome.Has(outcome.Violation) {
			t.Errorf("before the fork:\n%s", d.Text(80, seeAll))
		}
	}
}

func TestNamesOfSpans(t *testing.T) {
	v := run(t, leads+sets("ab"))
	fork := ForkPoint{v.Events(), v.Now()}
	later, end := v.Later(v.Now()+1e9), seconds(v.Now())
	for want, x := range map[string]branches{
		"There is nothing to compare, because no time has passed in branch 2 since the fork at " + end:      {later, v, fork},
		"There is nothing to compare, because no time has passed in both branches since the fork at " + end: {v, v, ForkPoint{1 << 30, 1 << 60}},
		"From the start to the end of branch 1 at " + end + ": Both runs are the same.":                     {v, later, ForkPoint{}},
		"From the fork at " + end + " to the end of both branches at " + seconds(later.Now()):               {later, later, fork},
	} {
		if got := flatText(x.diff(t)); !strings.HasPrefix(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}

	const differ = "The runs differ in length: a.rsc lasts "
	if !strings.HasPrefix(flatText(of(v, later)), differ+end) || strings.Contains(flatText(of(v, v)), differ) {
		t.Errorf("got %q and %q", flatText(of(v, later)), flatText(of(v, v)))
	}
}

func TestOnlyTheShorterBranchEnds(t *testing.T) {
	tier.Slow(t)
	for _, last := range []string{"heal", "heal; advance 10ms"} {
		if text := flatText(forked(t, leads, "advance 1s", "advance 1ms; "+last).diff(t)); strings.Contains(text, "branch 1 ends") {
			t.Errorf("after %q: %s", last, text)
		}
	}
}

func TestOneMoreWriteIsNotSlower(t *testing.T) {
	tier.Slow(t)
	const slowDisks = "delay append all by=50ms\n"
	x := forked(t, leads, sets("a")+"advance 1s", sets("a")+slowDisks+sets("b")+"advance 1s")
	if d := x.diff(t); d.growth() != nil || strings.Contains(flatText(d), "a successful write takes") {
		t.Errorf("got %q", d.growthSentence())
	}

	x = forked(t, leads, sets("a")+"advance 1s", slowDisks+sets("a")+"advance 1s")
	if d := x.diff(t); d.growth() == nil {
		t.Errorf("the same write is slower, but got %q", d.growthSentence())
	}
}

func TestFoldCountsTheMovedItems(t *testing.T) {
	stays, moves := itemPair{{Type: typeWrite}, {Type: typeWrite, At: 1}}, itemPair{{Type: typeWrite}, {Type: typeWrite, Moved: true}}
	for want, all := range map[string][]itemPair{
		"2 writes have the same outcome":                             {stays, stays},
		"2 writes have the same outcome, 1 of them in another order": {stays, moves},
		"2 writes have the same outcome but another order":           {moves, moves},
	} {
		var got sideBySideTable
		got.fold(all)
		if got.rows[0].line != want {
			t.Errorf("got %q, want %q", got.rows[0].line, want)
		}
	}
}

// The forks are before, in and after an outage with retries, lost writes, and a follower that catches up.
func TestSpansAgreeInWindowsAndInAllCounters(t *testing.T) {
	tier.Slow(t)
	steps := []string{
		"cluster leader=n1\nrun until leader; client rate=15 set=1; client rate=5 set=1 retry=on; crash n3; advance 3s",
		"restart n3; advance 200ms", "cut n1; advance 300ms", "advance 1s", "advance 2s", "heal; advance 2s", "advance 8s",
	}
	for i := 1; i < len(steps); i++ {
		x := forked(t, strings.Join(steps[:i], "\n"), strings.Join(steps[i:], "\n"), "heal; write n1 set a 1; advance 2500ms")
		want := x.diff(t)
		for s, f := range want.figures {
			counts, tally := f.Outcome.Writes, want.items[s].writes
			if tally.counts[statusWords[0].status] != counts.OK || tally.counts[statusWords[1].status] != counts.Failed {
				t.Errorf("fork %d: the row has %s, and the outcome %+v", i, tally, counts)
			}
			for _, item := range f.Outcome.Items {
				if item.From < x.fork.At || item.To > want.span.until {
					t.Errorf("fork %d at %s: this is outside of the span: %s", i, seconds(x.fork.At), item.Text)
				}
			}
			if listed := want.items[s].calls.count; listed < counts.All() || want.items[s].entries.count > listed+5 {
				t.Errorf("fork %d: %d calls and %d entries for %+v", i, listed, want.items[s].entries.count, counts)
			}
		}

		for _, size := range []int{700, 3000} {
			long := x
			long.a = windowtest.Roll(t, x.a.Timeline(), size, nil).Newest().View()
			long.b = windowtest.Roll(t, x.b.Timeline(), size, nil).Newest().View()
			got := long.diff(t)
			if got.Text(100, seeAll) != want.Text(100, seeAll) || !reflect.DeepEqual(got.JSON().Calls, want.JSON().Calls) {
				t.Errorf("fork %d, in windows of %d events:\n%s\nwant:\n%s", i, size, got.Text(100, seeAll), want.Text(100, seeAll))
			}
		}
	}
}
