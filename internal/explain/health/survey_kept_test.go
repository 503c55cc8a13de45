package health_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/window"
)

func TestTextKeepsItemsCrashesAndLosses(t *testing.T) {
	const load = "cluster leader=n1\nrun until leader; client rate=10 set=1; advance 1s; "
	for name, c := range map[string]struct {
		scenario string
		want     map[string]int
	}{
		"many incidents": {
			load + strings.Repeat("delay append n1 by=700ms count=1; advance 2s; cut n2 for=100ms; advance 200ms; crash n3 for=300ms; advance 1s; ", 8) +
				"disk n3 full; advance 3s",
			map[string]int{"n3 crashes": 8, "No write succeeded": 8},
		},
		"a power cut": {
			"cluster leader=n1\nrun until leader; disk all nosync; write n1 set a 1 wait; crash n3 power; restart n3; advance 31s; cut n1 | n3; " +
				"write n1 set x 3 wait; advance 200ms; cut n1 | n2; crash n2 power; restart n2; advance 5s; heal; advance 2s; expect violation",
			map[string]int{"loses power": 2, "wins term 3": 1, "n1 has removed entry": 1, "failed lost later": 1},
		},
	} {
		t.Run(name, func(t *testing.T) {
			tier.Slow(t)
			var s health.Survey
			if err := s.Add(t.Context(), window.OnlyPart(scenariotest.Lines(t, c.scenario).View())); err != nil {
				t.Fatal(err)
			}

			text := s.Text(health.ScreenOptions{Width: 80})
			flat := strings.Join(strings.Fields(text), " ")
			for _, item := range s.Outcome.Texts() {
				if !strings.Contains(flat, item) {
					t.Errorf("it lacks %q:\n%s", item, text)
				}
			}
			for words, want := range c.want {
				if got := strings.Count(flat, words); got != want {
					t.Errorf("got %q %d times, want %d:\n%s", words, got, want, text)
				}
			}
		})
	}
}
