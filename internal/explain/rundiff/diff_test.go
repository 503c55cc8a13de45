package rundiff

import (
	"context"
	"encoding/json"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"raftscope/engine"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/save"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

// A write reaches one follower of four. It commits if the network heals in time. Otherwise the
// others elect a leader, which truncates it.
const (
	oneFollower = `cluster nodes=5 seed=1
run until leader
write leader set x 1 wait
run until idle
cut n1 n2 | n3 n4 n5
write n2 set y 2
run until entry n1:2/4 stored
`
	afterwards = "write leader set z 3 wait\nread leader get y wait\nrun until states equal\n"
	commits    = oneFollower + "heal\nrun until exec@2 DONE\n" + afterwards
	truncates  = oneFollower + "run until exec@2 FAILED\nrun until leader\nheal\nrun until logs equal\n" + afterwards

	leads = "cluster nodes=3 seed=1\nrun until leader\nrun until idle\n"
	busy  = leads + "client rate=50 keys=3 set=40 incr=30 get=30 retry=on\nadvance 300ms\n"
)

// sets returns commands that set these keys, one after the other.
func sets(keys string) (text string) {
	for _, key := range keys {
		text += "write leader set " + string(key) + " 1 wait\n"
	}
	return text
}

func run(t *testing.T, text string) replay.View { return scenariotest.Lines(t, text).View() }

func of(a, b replay.View) *Diff {
	return mustOf(NamedRun{Name: "a.rsc", View: a}, NamedRun{Name: "b.rsc", View: b})
}

func mustOf(a, b NamedRun) *Diff {
	d, err := Of(context.Background(), a, b)
	if err != nil {
		panic(err)
	}
	return d
}

// edited returns a run whose events went through edit.
func edited(t *testing.T, v replay.View, edit func([]sm.Event) []sm.Event) replay.View {
	var events []sm.Event
	for i := range v.Events() {
		events = append(events, v.Timeline().Event(i))
	}
	tl := replay.NewTimeline()
	if err := tl.AddKinds(engine.KindSpecs()); err != nil {
		t.Fatal(err)
	}
	if err := tl.Append(edit(events)); err != nil {
		t.Fatal(err)
	}
	return tl.View()
}

// withPayload returns a run as a recording with that much payload has it.
func withPayload(t *testing.T, v replay.View, payload recorder.Payload) replay.View {
	path := t.TempDir() + "/run.rsc"
	if err := save.Write(t.Context(), path, v, save.Options{Payload: payload}); err != nil {
		t.Fatal(err)
	}
	return timelinetest.Recorded(t, path).View()
}

func TestText(t *testing.T) {
	tier.Slow(t)
	a, b, five := run(t, commits), run(t, truncates), run(t, leads+sets("abcde"))
	trace := timelinetest.Recorded(t, repo.Root+"/testdata/traces/dqlite.trace")
	tests := []struct {
		name string
		a, b replay.View
		same bool
	}{
		{name: "truncated", a: a, b: b},
		{name: "extra-write", a: five, b: run(t, leads+sets("axbcde"))},
		{name: "other-order", a: five, b: run(t, leads+sets("abdce"))},
		{name: "slow-write", a: five, b: run(t, leads+sets("a")+"delay append n2 by=50ms\n"+sets("bcde"))},
		{name: "busy", a: run(t, busy+"advance 4s"), b: run(t, busy+"crash n2\nadvance 4s")},
		{name: "unrelated", a: a, b: run(t, "cluster nodes=3 seed=7\nrun until leader\n"+sets("abcdefg"))},
		{name: "prefix", a: a.Timeline().AtTime(a.Exec(2).Born() + 1e6), b: a},
		{name: "no-effect", a: five, b: run(t, leads+"heal\n"+sets("abcde"))},
		{name: "no-payload", a: withPayload(t, a, recorder.PayloadPrefix(0)), b: b},
		{name: "damaged", a: five, b: edited(t, five, func(e []sm.Event) []sm.Event { return slices.Delete(e, len(e)-90, len(e)-80) })},
		{name: "no-command", a: five, b: edited(t, five, func(e []sm.Event) []sm.Event { e[len(e)-1].At++; return e })},
		{name: "traces", a: trace.View(), b: trace.At(30)},
		{name: "trace-and-run", a: trace.View(), b: five},
		{name: "one-empty", a: five},
		{name: "both-empty", same: true},
		{name: "same", a: five, b: run(t, leads+sets("abcde")), same: true},
		{name: "steps", a: run(t, leads+"write leader set a 1\nstep\nstep\nstep\nnote look\nrun until answered\n"+sets("bcde")), b: five, same: true},
		{name: "same-without-payload", a: a, b: withPayload(t, a, recorder.PayloadPrefix(0)), same: true},
		{name: "same-with-prefixes", a: withPayload(t, a, recorder.PayloadPrefix(5)), b: a, same: true},
	}
	var all strings.Builder
	for _, tt := range tests {
		d := of(tt.a, tt.b)
		if d.Same() != tt.same || of(tt.b, tt.a).Same() != tt.same {
			t.Errorf("%s: Same is not %v", tt.name, tt.same)
		}
		if j := d.JSON(); tt.same && (j.Calls.Alike > 0 || len(j.Calls.Differences)+len(j.Entries.Differences) > 0) {
			t.Errorf("%s: the same runs have differences: %+v", tt.name, j)
		}
		fits(t, d)
		all.WriteString("== " + tt.name + "\n" + d.Text(80, seeAll) + "\n")
	}
	golden.Same(t, "testdata/all.golden", all.String())
	golden.Same(t, "testdata/wide.golden", of(a, b).Text(120, seeAll))
	text, err := json.MarshalIndent(of(a, b).JSON(), "", "  ")
	if err != nil {
		t.Fatal(err)
	}
	golden.Same(t, "testdata/json.golden", string(text)+"\n")
}

const seeAll = "To list all differences, add --json."

// fits checks that the text is short, no wider than asked, and safe to print.
func fits(t *testing.T, d *Diff) {
	t.Helper()
	text := d.Text(80, seeAll)
	hidesCalls := d.isAboutLoad() && len(d.JSON().Calls.Differences) > 0
	if shortened := hidesCalls || strings.Contains(text, "… and "); shortened != strings.HasSuffix(text, seeAll+"\n") {
		t.Errorf("only a shortened diff must say how to see all of it:\n%s", text)
	}
	for _, width := range []int{0, 41, 80, 120} {
		lines := strings.Split(d.Text(width, seeAll), "\n")
		if width >= 80 && len(lines) > 200 {
			t.Errorf("%d lines at width %d", len(lines), width)
		}
		for _, line := range lines {
			if utf8.RuneCountInString(line) > max(width, widthMin) || strings.ContainsFunc(line, unicode.IsControl) {
				t.Errorf("at width %d: %q", width, line)
			}
		}
	}
}

func TestParting(t *testing.T) {
	past := run(t, leads).Events()
	a := NamedRun{Name: "branch 1", View: run(t, leads+"step\nnote now\ncut n3 | n1 n2\nstep")}
	b := NamedRun{Name: "branch 2", View: run(t, leads+"step 1\nwrite n3 set a 1\nstep")}
	want := "Up to " + seconds(b.View.Exec(1).Born()) + " both are the same. Then branch 1 runs cut n3 | n1 n2, and branch 2 runs write n3 set a 1."
	for _, from := range []int{-1, 0, past} {
		if got := Parting(a, b, from); got != want {
			t.Errorf("from %d:\n got %s\nwant %s", from, got, want)
		}
	}
	if got := Parting(a, a, 1<<30); got != "Both runs are the same." {
		t.Errorf("from beyond the end: %s", got)
	}
}

func TestWrites(t *testing.T) {
	tier.Slow(t)
	b := run(t, truncates+"write n1 set a 1\nstep")
	failed := b.Exec(2).Since()
	for want, v := range map[string]replay.View{
		"none":                              {},
		"1 ok, 1 pending":                   b.Timeline().AtTime(failed - 1),
		"1 ok, 1 failed (1 undecided)":      b.Timeline().AtTime(failed),
		"2 ok, 2 failed (1 lost)":           b,
		"1 ok, 1 failed (1 applied anyway)": run(t, oneFollower+"crash n2\nheal\nelect n1\nrun until fate exec@2 applied"),
	} {
		if got := Writes(v, 0); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestHostile(t *testing.T) {
	tier.Slow(t)
	r := rand.New(rand.NewPCG(1, 2))
	for range 10 {
		a, b := timelinetest.Hostile(t, r, 3), timelinetest.Hostile(t, r, 5)
		fits(t, mustOf(NamedRun{Name: "\x1b[2J\n", View: a.View()}, NamedRun{Name: strings.Repeat("b", 500), View: b.View()}))
		fits(t, of(a.View(), a.At(r.IntN(a.Events()))))
	}
}

func TestRetriedReadCountsOnce(t *testing.T) {
	const reads = leads + "client rate=20 get=1 calls=10 retry=on\n"
	d := of(run(t, reads+"advance 6s"), run(t, reads+"crash leader\nadvance 6s"))
	if attempts := len(d.runs[1].View.ByKind(catalog.Read)); attempts <= 10 {
		t.Fatalf("no read was retried: %d attempts", attempts)
	}
	if a, b := d.items[0].reads, d.items[1].reads; a != 10 || b != 10 {
		t.Errorf("got %d and %d reads, want 10 in each run", a, b)
	}
}
