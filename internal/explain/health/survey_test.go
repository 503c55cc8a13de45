package health_test

import (
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
	"unsafe"
	"weak"

	"raftscope/engine"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/window"
)

const load = "client rate=40 set=1; advance 1s; "

func surveyOf(t *testing.T, commands string) *health.Survey {
	t.Helper()
	return surveyOfView(t, runOf(t, commands))
}

func runOf(t *testing.T, commands string) replay.View {
	t.Helper()
	return scenariotest.Lines(t, "cluster leader=n1\nrun until leader; advance 200ms; "+commands).View()
}

func surveyOfView(t *testing.T, v replay.View) *health.Survey {
	t.Helper()
	s := new(health.Survey)
	if err := s.Add(t.Context(), window.OnlyPart(v)); err != nil {
		t.Fatal(err)
	}
	return s
}

func TestCauseIsWhatWritesMet(t *testing.T) {
	tier.Slow(t)
	const outage = "crash n1; advance 5s; start n1; advance 6s; "
	for commands, want := range map[string]string{
		load:                               "usual",
		outage + load:                      "usual",
		"write n1 set a 1 wait; " + outage: "usual",
		load + "crash n1; advance 5s":      "leader-change",
		outage + load + "delay disk leader by=30ms; advance 1s": "slow-writes",
		load + "delay append n1 by=1500ms count=1; advance 3s":  "stall",
		load + "hold append n1; advance 2s":                     "writes",
		outage + "write follower set a 1 wait":                  "failed-writes",
	} {
		v := runOf(t, commands)
		if got := health.FiguresOf(v, surveyOfView(t, v)).Cause; got.Kind != want {
			t.Errorf("%s: got %+v, want %q", commands, got, want)
		}
	}
}

// Each line of a case is a pattern that the text must match.
func TestTable(t *testing.T) {
	tier.Slow(t)
	const anyTime = `[\d.]+`
	for commands, lines := range map[string][]string{
		// The stall has begun before the leader steps down. One write was past the disk by then.
		load + "hold append n1 count=1; advance 1s; fail append@n1; advance 3s": {
			`No write succeeded for .* from 2\.6\d+ to .*, after "hold append n1 count=1"\. .* n1 stepped down: .*`,
			` *3\.615  ◆ fail append@n1 with=EIO; n1 steps down: .*`,
		},
		// Writes only wait for the follower that lags while the other one is frozen.
		load + "delay append n3 by=2s; advance 3s; freeze n2 for=700ms; advance 2s": {
			` *2\.615–5\.615 +\d+ +0 +` + anyTime + ` ms +0\.\d +n3 \d+`,
			`No write succeeded for .* from 5\.615 to 6\.3\d+ s, after .*"freeze n2 for=700ms"\. Writes mostly waited for the frozen node n2 or n3's disk\.`,
		},
		// Raft answers ok because the leader shuts down, but the target never leads.
		"crash n3; write n1 set x 1 wait; transfer n3; advance 200ms; stop n1; advance 1s; restart n1; run until leader": {
			` *` + anyTime + `  ◆ transfer n3`, ` *` + anyTime + `  n[12] wins term \d`,
		},
		"write n1 set a 1 wait; snapshot n1 wait; write n1 set b 1 x3 wait; restore from=n1 wait": {
			`3 calls of set b 1 were acknowledged and then lost, after .*"restore .*`,
		},
		load + "remove n3 wait; advance 100ms":    {` *` + anyTime + `  .*the members are now n1 n2`},
		load + "client rate=50 get=1; advance 1s": {` *when \(s\) +ok +failed +reads +median +in flight`},
	} {
		text := surveyOf(t, commands).FullText()
		for _, line := range lines {
			if !regexp.MustCompile(`(?m)^` + line + `$`).MatchString(text) {
				t.Errorf("%s: no line matches %s in\n%s", commands, line, text)
			}
		}
	}
}

// However much happens, the table fits into its lines, and it accounts for all writes.
func TestFitted(t *testing.T) {
	tier.Slow(t)
	s := surveyOf(t, load+strings.Repeat("delay append n1 by=400ms count=1; advance 1s; cut n3 for=300ms; advance 500ms; ", 12))
	for _, lines := range []int{12, 45} {
		table, between := s.Fitted(lines)
		if got := len(table.Lines(between)); got > lines || len(table.Periods) < lines/4 {
			t.Errorf("%d lines and %d periods instead of %d lines:\n%s", got, len(table.Periods), lines, table.Text(between))
		}
		if shown := strings.Count(table.Text(between), "◆ cut") + strings.Count(table.Text(between), "◆ delay"); lines > 24 && shown != 24 {
			t.Errorf("%d lines have %d of 24 faults", lines, shown)
		}
		if all := periods.Join(slices.Concat(table.Periods, table.Omitted)...); all.OK != s.Writes.OK {
			t.Errorf("%d lines have %d of %d writes", lines, all.OK, s.Writes.OK)
		}
	}
}

func TestLoadLeavesOutIdleTimes(t *testing.T) {
	tier.Slow(t)
	const burst = "client rate=40 set=1 calls=40; advance 9s; "
	for commands, seconds := range map[string][2]float64{
		burst + burst: {1, 3},
		"write n1 set a 1 wait; advance 9s; " + burst:       {0.5, 2},
		strings.Repeat("write n1 set a 1; advance 2s; ", 5): {8, 8.1},
		"hold append n1; write n1 set a 1; advance 4s; ":    {4, 4.1},
	} {
		table := surveyOf(t, commands+"advance 1ms").Table(health.PeriodsMax)
		if got := time.Duration(table.TimeUnderLoad()).Seconds(); got < seconds[0] || got > seconds[1] {
			t.Errorf("%s: got %v s, want %v", commands, got, seconds)
		}
	}
}

func TestDetachKeepsTheTable(t *testing.T) {
	tier.Slow(t)
	s := surveyOf(t, load+"crash n1; advance 5s; start n1; advance 1s")
	before := s.Table(health.PeriodsMax)
	s.Detach()
	if after := s.Table(health.PeriodsMax); after.Text(9) != before.Text(9) || len(after.Periods) < 3 {
		t.Errorf("got\n%s\nafter Detach, want\n%s", after.Text(9), before.Text(9))
	}
}

// The texts of a recording's frame share one allocation. So a table that kept one name of each would grow with the run.
func TestATableLetsGoOfFrames(t *testing.T) {
	tier.Slow(t)
	v := runOf(t, load+"delay append n3 by=200ms; advance 2s; cut n1 for=3s; advance 4s; crash n2 for=1s; advance 4s")
	s, frames := surveyOfFrames(t, v)
	s.Detach()
	runtime.GC()

	kept := 0
	for _, frame := range frames {
		if frame.Value() != nil {
			kept++
		}
	}
	const keptMax = 1 // for the name of the newest leader
	if table := s.Table(health.PeriodsMax); kept > keptMax || len(table.Periods) < 4 {
		t.Errorf("%d of %d frames are still in memory after\n%s", kept, len(frames), table.Text(9))
	}
}

// surveyOfFrames surveys a copy of a run in which each event is a frame.
func surveyOfFrames(t *testing.T, v replay.View) (_ *health.Survey, frames []weak.Pointer[byte]) {
	t.Helper()
	const untiny = "                " // Go packs smaller objects together
	copied := replay.NewTimeline()
	if err := copied.AddKinds(engine.KindSpecs()); err != nil {
		t.Fatal(err)
	}

	for events := range v.BatchesFrom(0) {
		events = slices.Clone(events)
		for i := range events {
			e := &events[i]
			frame := e.Node + e.Key + e.Text + untiny + strconv.Itoa(i)
			frames = append(frames, weak.Make(unsafe.StringData(frame)))
			for _, text := range []*string{&e.Node, &e.Key, &e.Text} {
				*text, frame = frame[:len(*text)], frame[len(*text):]
			}
		}
		if err := copied.Append(events); err != nil {
			t.Fatal(err)
		}
	}
	return surveyOfView(t, copied.View()), frames
}
