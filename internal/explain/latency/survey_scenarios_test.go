package latency_test

import (
	"cmp"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

// TestScenarios compares the text for whole runs with golden files, and the figures for many
// moments with the writes themselves.
func TestScenarios(t *testing.T) {
	tier.Slow(t)
	for _, name := range []string{"background", "clients", "lost-write"} {
		t.Run(name, func(t *testing.T) {
			tl := scenariotest.Run(t, name)
			r := rand.New(rand.NewPCG(1, 2))
			for range 50 {
				sameFigures(t, tl.At(r.IntN(tl.Events()+1)))
			}
			golden.Same(t, "testdata/"+name+".txt", surveyOf(tl.View(), 8).FullText())
		})
	}
}

// sameFigures compares the figures for a view with those of the writes that had finished.
func sameFigures(t *testing.T, v replay.View) {
	t.Helper()
	var ok, all []sm.Time
	stages := map[latency.WriteStage]sm.Time{}
	total := sm.Time(0)
	for _, exec := range v.ByKind(catalog.Exec) {
		m := v.Of(exec)
		if m.Open() || facts.IsRetried(m) {
			continue
		}
		attempts := facts.CallOf(v, exec).Attempts
		phases := exec.Born() - attempts[0].Born()
		for _, p := range v.Phases(exec) {
			phases += p.To - p.From
		}
		all = append(all, phases)
		if m.Text(catalog.AttrTold) != "ok" {
			continue
		}
		ok, total = append(ok, phases), total+phases
		for i, attempt := range attempts {
			for _, p := range stagesOf(v, attempt.Machine) {
				stages[p.Stage] += p.Took
			}
			if i > 0 {
				stages[latency.Retrying] += attempt.Born() - attempts[i-1].Since()
			}
		}
	}
	slices.Sort(ok)
	slices.SortFunc(all, func(a, b sm.Time) int { return int(b - a) })
	run := surveyOf(v, 10)
	s := run.Writes
	if s.OK != len(ok) || s.Finished() != len(all) {
		t.Fatalf("after %d events: %d finished, %d ok, expected %d, %d of them ok", v.Events(), s.Finished(), s.OK, len(all), len(ok))
	}
	for i, w := range run.Slowest {
		if w.Took != all[i] {
			t.Errorf("after %d events: write %d took %d, expected %d", v.Events(), i, w.Took, all[i])
		}
	}
	if len(ok) == 0 {
		return
	}
	n, sum, writes := sm.Time(len(ok)), sm.Time(0), 0
	for _, p := range s.Parts {
		if off := p.Took - stages[p.Stage]/n; off < 0 || off > 1 {
			t.Errorf("after %d events: %s is %d, expected %d", v.Events(), p.Name(), p.Took, stages[p.Stage]/n)
		}
		sum += p.Took
	}
	if s.Took != total/n || sum != s.Took {
		t.Errorf("after %d events: the average is %d, its parts %d, expected %d", v.Events(), s.Took, sum, total/n)
	}
	if s.Median != ok[len(ok)/2] || s.P99 != ok[len(ok)*99/100] {
		t.Errorf("after %d events: median %d, p99 %d, expected %d and %d", v.Events(), s.Median, s.P99, ok[len(ok)/2], ok[len(ok)*99/100])
	}
	for _, b := range s.Histogram {
		in := 0
		for _, d := range ok {
			if d >= b.From && (d < b.To || b.To == 0) {
				in++
			}
		}
		if in != b.Writes {
			t.Errorf("after %d events: %d writes took %d to %d, expected %d", v.Events(), b.Writes, b.From, b.To, in)
		}
		if b.To == 0 && b.From <= s.P99 {
			t.Errorf("after %d events: the bars end at %d, before the p99 of %d", v.Events(), b.From, s.P99)
		}
		writes += b.Writes
	}
	if len(ok) >= 10 && writes != len(ok) || len(s.Histogram) > 8 {
		t.Errorf("after %d events: %d bars for %d writes, expected %d", v.Events(), len(s.Histogram), writes, len(ok))
	}
}

// A disk that hangs for longer than the rpc timeout makes the leader send the entry again. The write
// still waits for that disk, not for the leader.
func TestHungFollowerDisk(t *testing.T) {
	v := scenariotest.Lines(t, `
cluster nodes=3 seed=11
run until leader n3
run until logs equal
stop n1
hold append n2 count=1
write n3 set x 1
run until append@n2 pending
advance 2s
release all
run until answered
`).View()
	if most := latency.MainCause(latency.Path(v, v.LastExec().Machine)); most.Cause.Name() != "the offline node n1 or n2's disk" || most.Took < 2e9 {
		t.Errorf("most of the time went to %s, %s", most.Name, human.Duration(most.Took))
	}
}

// TestLostAnswer: n1 stores the entry at once, but its answer does not reach the leader.
func TestLostAnswer(t *testing.T) {
	v := scenariotest.Run(t, "told-error-applied").View()
	var parts []string
	for _, p := range stagesOf(v, v.Exec(1).Machine) {
		parts = append(parts, p.Name()+" "+human.Duration(p.Took))
	}
	want := []string{"executing 174 µs", "n3's disk 2.26 ms", "waiting to send 7.56 µs", "to n1 1.31 ms", "n1's disk 1.35 ms", "waiting for an answer from n1 495 ms"}
	if !slices.Equal(parts, want) {
		t.Errorf("got %q, want %q", parts, want)
	}
}

// TestHeld: while a user holds a disk, it is not at work. That stays so after the release.
func TestHeld(t *testing.T) {
	tl := scenariotest.Run(t, "hold-quorum")
	for _, v := range []replay.View{tl.AtTime(1.4e9), tl.View()} {
		var parts []string
		for _, s := range latency.Path(v, v.Exec(2).Machine) {
			if p := s.WritePart; strings.HasPrefix(p.Name(), "n2's disk") {
				parts = append(parts, p.Name()+" "+human.Duration(p.Took)+" "+latency.PathStretch{WritePart: p, Own: true}.Class().Bar(1))
			}
		}
		want := []string{"n2's disk, held 303 ms ·", "n2's disk 2.78 ms ▆"}
		if v.Now() < 1.4e9 {
			want = []string{"n2's disk, held 186 ms ·"}
		}
		if !slices.Equal(parts, want) {
			t.Errorf("got %q, want %q", parts, want)
		}
	}
}

// TestSentAgain: a write whose first message is lost does not wait to send.
func TestSentAgain(t *testing.T) {
	v := scenariotest.Lines(t, `cluster nodes=3 seed=4
run until leader
write leader set x 0 wait
stop n1
drop append-rpc n3>n2 count=1
write leader set x 1 wait`).View()
	for i, p := range stagesOf(v, v.Exec(2).Machine) {
		if p.Took > 500e6 && p.Stage != latency.Majority || p.Stage == latency.ToSend {
			t.Errorf("part %d is %s for %s", i, p.Name(), human.Duration(p.Took))
		}
	}
}

// TestSpent: the condition "spent" says the same as the screen, at any moment of a run.
func TestSpent(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	parts := map[latency.WriteStage]string{
		latency.Executing: cond.Execute, latency.KeyQueue: cond.Queue, latency.FSMQueue: cond.FSM, latency.Queue: cond.Queue, latency.FollowerQueue: cond.Queue, latency.LeaderDisk: cond.LeaderDisk,
		latency.FollowerDisk: cond.FollowerDisk, latency.Applying: cond.FSM, latency.Answering: cond.FSM,
	}
	for _, name := range []string{"clients", "hold-quorum"} {
		tl := scenariotest.Run(t, name)
		for range 20 {
			v := tl.At(r.IntN(tl.Events() + 1))
			for _, exec := range v.ByKind(catalog.Exec) {
				took := map[string]sm.Time{}
				for _, p := range stagesOf(v, exec) {
					part := cmp.Or(parts[p.Stage], cond.Quorum)
					if p.Stage.Class() == latency.Network {
						part = cond.Network
					}
					took[part] += p.Took
				}
				for _, part := range cond.SpentParts() {
					is := cond.Spent{Machine: exec.Ref(), Part: part.Text, Op: cond.Equal, Time: time.Duration(took[part.Text])}
					if !v.Holds(is) {
						t.Errorf("%s after %d events: %s does not hold: %s", name, v.Events(), is, v.DescribeActual(is))
					}
				}
			}
		}
	}
}

// TestSlowLeaderDisk: an acknowledged write can be slow because of one disk alone.
func TestSlowLeaderDisk(t *testing.T) {
	v := scenariotest.Lines(t, `
cluster nodes=3 seed=2
run until leader n3
run until idle
delay append n3 by=1s
write n3 set x 1 wait
read n3 get x
expect told exec@last ok and spent exec@last leader-disk >= 1s and spent exec@last network < 10ms
run until answered
expect not spent read@last queue >= 0s
`).View()
	for _, test := range [][2]string{
		{"spent exec@last leader-disk >= 1s", "exec#32 has spent 1.002265s on n3's disk"},
		{"spent exec@last follower-disk >= 1s", "exec#32 has spent 1.355ms on n1's disk. It did not wait for a slower follower, because n1's response completed the majority"},
		{"spent read@last queue >= 0s", "read#52 is not a write"},
	} {
		c, err := cond.Parse(1, test[0], cond.Scope{})
		if err != nil {
			t.Fatal(err)
		}
		if saw := v.DescribeActual(c); saw != test[1] {
			t.Errorf("%s: saw %q, expected %q", test[0], saw, test[1])
		}
	}
}
