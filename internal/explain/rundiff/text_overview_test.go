package rundiff

import (
	"reflect"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/sm"
)

func TestOverviewNamesTheOptionAndThePart(t *testing.T) {
	tier.Slow(t)
	const load = "\nrun until leader\nclient rate=100 set=1\nadvance 1s"
	fast, slow := scenariotest.Lines(t, "cluster"+load), scenariotest.Lines(t, "cluster exec=8ms"+load)
	d := of(slow.View(), fast.View())
	text := strings.Join(strings.Fields(d.Text(80, seeAll)), " ")
	for _, want := range []string{"In a.rsc, a successful write takes", "'s application, by", "a.rsc has exec=8ms, and b.rsc has exec="} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q:\n%s", want, d.Text(80, seeAll))
		}
	}
	j := d.JSON()
	if g := j.Grew; g == nil || g.Slower != "a" || g.Part != "executing" || g.To-g.From < 7e6 || j.A.Options[0] != "exec=8ms" {
		t.Errorf("got %+v and %v", g, j.A.Options)
	}
	long := of(windowtest.Roll(t, slow, 1000, nil).Newest().View(), fast.View())
	if got, want := long.figures[0], d.figures[0]; got.OK != want.OK || !reflect.DeepEqual(long.growth(), j.Grew) {
		t.Errorf("part by part: got %+v, want %+v", got, want)
	}
}

func TestOverviewNeedsWrites(t *testing.T) {
	d := of(run(t, leads), run(t, leads+"crash n1"))
	if text := d.Text(80, seeAll); !strings.Contains(text, "There were no writes.\n\nUp to ") || d.JSON().Table != nil {
		t.Errorf("got a table:\n%s", text)
	}
}

func TestChanceIsNoGrowth(t *testing.T) {
	for _, tt := range []struct {
		writes  int
		average sm.Time // against 100
		want    bool
	}{{1000, 120, false}, {1000, 130, true}, {1000, 70, true}, {5, 190, false}, {5, 210, true}, {0, 0, false}} {
		if _, got := slower([2]health.RunFigures{{OK: 1000, Average: 100}, {OK: tt.writes, Average: tt.average}}); got != tt.want {
			t.Errorf("%+v: got %v", tt, got)
		}
	}
}

// lengths matches the only sentences that come before the answer.
var lengths = regexp.MustCompile(`^The runs differ in length: .*? its own end\. `)

func TestAnswerComesFirstAndOnce(t *testing.T) {
	tier.Slow(t)
	const (
		start = "cluster leader=n1 rpc-timeout=10s\nrun until leader\n"
		load  = start + "client rate=60 set=1\nadvance 300ms\n"
		write = "write n1 set x 1 wait\nadvance 200ms\n"
		crash = load + "crash n1\nadvance 3s\n"
	)
	healthy, tornVote := run(t, load+"advance 1s"), scenariotest.Run(t, "findings/torn-vote").View()
	for name, tt := range map[string]struct {
		a, b         replay.View
		begins, once string
	}{
		"healthy":      {healthy, run(t, load+"advance 700ms"), "In a.rsc: 86 writes: all ok.", "write takes"},
		"pause":        {healthy, run(t, load+"freeze n1 fully for=300ms\nadvance 1s"), "In b.rsc", "most is the frozen node n1"},
		"all disks":    {healthy, run(t, load+"delay append all by=8ms\nadvance 1s"), "In b.rsc", "most is a node's disk"},
		"wrong data":   {run(t, start+write), run(t, start+"corrupt apply n2\n"+write), "In b.rsc: n2's data", "diverged"},
		"lost write":   {run(t, commits), run(t, truncates), `In b.rsc: set y 2 failed with "leadership lost" and was lost`, "1 lost"},
		"panic":        {run(t, start), run(t, start+"disk n2 full\nrestart n2\nadvance 1s"), "In b.rsc: At 1.419 s, n2 crashed: raft would panic", "In b.rsc:"},
		"known bug":    {tornVote, healthy, "In a.rsc: set y 1 was acknowledged and then lost", "bug torn-vote"},
		"same bug":     {tornVote, tornVote, "Both runs are the same. In both runs:", "bug torn-vote"},
		"same outage":  {run(t, crash), run(t, crash+"advance 100ms"), "In both runs: No write succeeded", "the crash of the leader n1"},
		"unset option": {run(t, start), run(t, leads), "The runs differ", "and no option leader"},
	} {
		full := of(tt.a, tt.b).Text(80, seeAll)
		text := lengths.ReplaceAllString(strings.Join(strings.Fields(full), " "), "")
		if !strings.HasPrefix(text, tt.begins) || strings.Count(text, tt.once) != 1 {
			t.Errorf("%s: want %q first, and %q once:\n%s", name, tt.begins, tt.once, full)
		}
	}
}

func TestTableOfPeriodsOnlyIfItFits(t *testing.T) {
	tier.Slow(t)
	const load = "cluster leader=n1\nrun until leader; client rate=20 set=1; advance 1s; "
	d := of(run(t, load+"advance 1s"), run(t, load+"hold append n1; advance 800ms; clear all; advance 200ms"))
	for width, tables := range map[int]int{120: 1, 50: 0} {
		text := d.Text(width, seeAll)
		if strings.Count(text, "when (s)") != tables || strings.Count(text, "b.rsc:\n   when (s)") != tables {
			t.Errorf("at width %d, want %d tables for b.rsc:\n%s", width, tables, text)
		}
		if !strings.HasPrefix(text, "In b.rsc: No write succeeded") || !strings.Contains(strings.Join(strings.Fields(text), " "), "Writes mostly waited for n1's disk") {
			t.Errorf("at width %d, the worst row is not first:\n%s", width, text)
		}
	}
}

func TestGrowthIgnoresWhoLeads(t *testing.T) {
	wait := func(r latency.Resource, node string, took sm.Time) latency.CauseWait {
		return latency.CauseWait{Resource: r, Node: node, Took: took}
	}
	want := wait(latency.OnNetwork, "n3", 40)
	got := grownWait([]latency.CauseWait{wait(latency.OnDisk, "n1", 100)}, []latency.CauseWait{wait(latency.OnDisk, "n2", 100), want})
	if got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestUnknownFateIsNotCommitted(t *testing.T) {
	var writes WriteTally
	writes.add(attemptResult{isWrite: true, status: replay.CallFailed, fate: facts.NotRecorded, showsFate: true})
	if got := writes.String(); got != "1 failed (1 not recorded)" {
		t.Errorf("got %q", got)
	}
}
