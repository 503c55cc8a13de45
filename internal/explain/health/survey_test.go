package health_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/window"
)

const load = "client rate=40 set=1; advance 1s; "

func surveyOf(t *testing.T, commands string) *health.Survey {
	t.Helper()
	s := &health.Survey{Wants: latency.Wants{Figures: true}}
	err := s.Add(t.Context(), window.OnlyPart(scenariotest.Lines(t, "cluster leader=n1\nrun until leader; advance 200ms; "+commands).View()))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestCauseIsWhatWritesMet(t *testing.T) {
	const outage = "crash n1; advance 5s; start n1; advance 6s; "
	for commands, want := range map[string]health.Kind{
		load: "",
		"cut n1 for=1s; write n1 set a 1; advance 5s": health.Failover,
		outage + load:                                           "",
		"write n1 set a 1 wait; " + outage:                      "",
		"write n1 set a 1 wait; " + outage + load:               "",
		load + "crash n1; advance 5s":                           health.Failover,
		outage + load + "delay disk leader by=30ms; advance 1s": health.SlowWrites,
		load + "delay append n1 by=1500ms count=1; advance 3s":  health.Stall,
		load + "hold append n1; advance 2s":                     health.Stuck,
		outage + "write follower set a 1 wait":                  health.FailedWrites,
	} {
		if got := surveyOf(t, commands).Cause(); got.Kind != want {
			t.Errorf("%s: got %q (%s), want %q", commands, got.Kind, got.Text, want)
		}
	}
}

func TestEachDelayIsToldOnce(t *testing.T) {
	for _, fault := range []string{"delay append n1 by=1500ms count=1", "delay disk n1 by=40ms for=1s", "delay fsm n1 by=900ms count=1"} {
		s := surveyOf(t, load+fault+"; advance 3s")
		told := s.Findings.Told().Where(func(f health.Finding) bool { return f.Blame.Known() })
		if len(told) != 1 || !strings.HasPrefix(s.Text(), told[0].Text) {
			t.Errorf("%s:\n%s", fault, s.Text())
		}
	}
}

func TestLoadLeavesOutIdleTimes(t *testing.T) {
	const burst = "client rate=40 set=1 calls=40; advance 9s; "
	for commands, seconds := range map[string][2]float64{
		burst + burst: {1, 3},
		"write n1 set a 1 wait; advance 9s; " + burst:       {0.5, 2},
		strings.Repeat("write n1 set a 1; advance 2s; ", 5): {8, 8.1},
		"hold append n1; write n1 set a 1; advance 4s; ":    {4, 4.1},
	} {
		if got := time.Duration(surveyOf(t, commands+"advance 1ms").Writes.Load.Took).Seconds(); got < seconds[0] || got > seconds[1] {
			t.Errorf("%s: got %v s, want %v", commands, got, seconds)
		}
	}
}

func TestEndOfLeaderIsToldOnce(t *testing.T) {
	for commands, want := range map[string][]string{
		"crash n1; advance 5s":                       {"no leader for", "Writes stopped for"},
		"crash n1; advance 5s; start n1; advance 1s": {"no leader for", "Writes stopped for", "n1 restarted at"},
		"stop n1; advance 5s; start n1; advance 1s":  {"no leader for", "Writes stopped for", "n1 restarted at"},
		"crash n2; crash n1; advance 3s":             {"no leader since", "No write has succeeded"},
	} {
		s := surveyOf(t, load+commands)
		told := s.Findings.Told().Where(func(f health.Finding) bool {
			return strings.Contains(f.Text, "n1 crashed") || strings.Contains(f.Text, "n1 shut down")
		})
		for _, part := range want {
			if len(told) != 1 || !strings.Contains(told[0].Text, part) {
				t.Errorf("%s: want one finding, with %q:\n%s", commands, part, s.Text())
			}
		}
		if all := s.Incidents.Of(health.Stall, health.Failover, health.Down); len(all) < 3 {
			t.Errorf("%s: only %d incidents are left", commands, len(all))
		}
		before := s.Findings.Told().Texts()
		s.Detach()
		if after := s.Findings.Told().Texts(); !slices.Equal(before, after) {
			t.Errorf("%s: got %q after Detach, want %q", commands, after, before)
		}
	}
}

func TestSlowVoteWritesAreNamed(t *testing.T) {
	const words = "writes of the term or vote took up to 40"
	for commands, want := range map[string]int{
		"delay meta all by=400ms for=5s; crash n1 for=500ms":               1,
		"delay meta all by=400ms; stop n1":                                 1,
		"delay meta n1 by=400ms; crash n1 for=500ms":                       0,
		"drop vote-rpc n2>n3 for=5s; drop vote-rpc n3>n2 for=5s; crash n1": 0,
	} {
		s := surveyOf(t, load+commands+"; advance 8s")
		stall := s.Findings.Of(health.Stall)[0].Line // a transcript only has this
		if strings.Count(s.Text(), words) != want || strings.Count(stall, words) != want {
			t.Errorf("%s: want %q %d times in each of:\n%s\n%s", commands, words, want, stall, s.Text())
		}
	}
}
