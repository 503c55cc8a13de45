package serverlog

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

// storyOf writes the logs of a run and reads them.
func storyOf(t *testing.T, run *replay.Timeline, opt scenario.LogOptions) *Story {
	t.Helper()
	paths, err := scenario.SaveLogs(t.Context(), t.TempDir(), run.View(), opt)
	if err != nil {
		t.Fatal(err)
	}
	var inputs []Input
	for _, path := range paths {
		inputs = append(inputs, Input{Path: path})
	}
	s, err := Read(t.Context(), inputs, Options{})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func textOf(t testing.TB, s *Story) string {
	t.Helper()
	var b strings.Builder
	if err := s.WriteText(&b, TextOptions{Width: 120, All: true}); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// TestScenarios reads the logs of runs whose cause is known. JSON lines must give the same findings as text.
func TestScenarios(t *testing.T) {
	for name, first := range map[string]Topic{
		"election":        TopicHealthy,
		"lost-write":      TopicPartition,
		"truncations":     TopicFlapping,
		"disruptive":      TopicPartition,
		"two-nodes":       TopicLostLeader,
		"one-way":         TopicUnreachable,
		"disk-full":       TopicDisk,
		"trailing-logs":   TopicSnapshotLoop,
		"config-rollback": TopicNotMember,
		"restart-replay":  TopicRestart,
		"recover-split":   TopicSameTerm,
		"transfer":        TopicHealthy,
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowIf(t, name != "lost-write")
			run := scenariotest.Run(t, name)
			s := storyOf(t, run, scenario.LogOptions{Level: "INFO"})
			if got := s.Findings[0].Topic; got != first {
				t.Errorf("the first finding is %s, expected %s", got, first)
			}
			checkStory(t, s)
			covered(t, s)
			checkStory(t, storyOf(t, run, scenario.LogOptions{Level: "WARN"}))
			golden.Same(t, "testdata/runs/"+name+".golden", textOf(t, s))
			if got, want := topics(storyOf(t, run, scenario.LogOptions{Level: "INFO", JSON: true})), topics(s); !reflect.DeepEqual(got, want) {
				t.Errorf("JSON gives %q, text gives %q", got, want)
			}
		})
	}
}

func topics(s *Story) (all []string) {
	for _, f := range s.Findings {
		all = append(all, string(f.Topic)+" "+strings.Fields(f.Headline)[0])
	}
	slices.Sort(all)
	return all
}

func TestClocks(t *testing.T) {
	run := scenariotest.Run(t, "truncations")
	for name, ahead := range map[string]map[string]time.Duration{
		"the same":   {},
		"skewed":     {"n2": 41300 * time.Millisecond, "n3": -7 * time.Second},
		"time zones": {"n3": -8 * time.Hour},
	} {
		s := storyOf(t, run, scenario.LogOptions{Ahead: ahead})
		for _, v := range s.Servers {
			c := v.Clock
			if want := ahead[v.Name] - ahead[c.Reference]; !c.Decided() || (c.Offset-want).Abs() > c.Error {
				t.Errorf("%s: %s has %+v, expected the offset %v", name, v.Name, c, want)
			}
			want := fmt.Sprintf(`"clock":{"reference":%q,"offset_ns":%d,"error_ns":%d}`, c.Reference, c.Offset, c.Error)
			if got, err := json.Marshal(v); err != nil || !strings.Contains(string(got), want) {
				t.Errorf("%s: the JSON lacks %s: %s, %v", name, want, got, err)
			}
		}
	}
}

// TestQuietClocks: a healthy cluster logs nothing that ties its clocks together.
func TestQuietClocks(t *testing.T) {
	s := storyOf(t, scenariotest.Run(t, "replicated-write"), scenario.LogOptions{Level: "INFO", Ahead: map[string]time.Duration{"n1": 3 * time.Hour}})
	for _, v := range s.Servers {
		if v.Clock != (Clock{}) {
			t.Errorf("%s has %+v, expected an undecided clock", v.Name, v.Clock)
		}
	}
	if !slices.ContainsFunc(s.Notes, func(note string) bool { return strings.Contains(note, "do not overlap") }) {
		t.Errorf("no note says that the logs are apart: %q", s.Notes)
	}
}
