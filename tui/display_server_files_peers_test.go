package tui

import (
	"strings"
	"testing"
)

func TestUnsafePeersAreOnlyCopiedIfNamed(t *testing.T) {
	all := []string{"consul-1", "consul-2", "consul-3"}
	for name, c := range map[string]struct {
		plan    *RecoveryPlan
		keys    []string
		servers int // in the clipboard
	}{
		"R":           {nil, []string{"R"}, 0},
		"the verb":    {nil, []string{":", "recover", "enter"}, 0},
		"the command": {&RecoveryPlan{}, nil, 0},
		"with --keep": {&RecoveryPlan{Keep: all}, nil, 3},
		"by hand":     {&RecoveryPlan{}, []string{"enter", "enter"}, 3},
	} {
		t.Run(name, func(t *testing.T) {
			src := filesSource(incidentFiles())
			src.Files.Plan = c.plan
			cockpit := newCockpit(t, src, 80, 24).seeing(c.keys...)
			if isOffered := strings.Contains(cockpit.screen(), "y copy peers.json"); isOffered != (c.servers > 0) {
				t.Errorf("y is offered: %t", isOffered)
			}
			if got := strings.Count(cockpit.keys("y").clip, `"id"`); got != c.servers {
				t.Errorf("y has copied %d servers, expected %d", got, c.servers)
			}
			if c.servers == 0 {
				cockpit.shows("not copied. To recover anyway, type: :recover consul-3")
			}
		})
	}
}

func TestPeersOfOneSurvivorComeWithTheLoss(t *testing.T) {
	files := incidentFiles()
	files.Stores = files.Stores[2:]
	c := newCockpit(t, filesSource(files), 80, 24).seeing("R")
	c.shows("you can lose acknowledged writes")
	if c.keys("y").clip != "" {
		t.Error("y has copied the peers.json of servers that the user has not named")
	}
	c.shows("type: :recover consul-3")

	c.seeing(":", "recover consul-3", "enter").shows("you can lose acknowledged writes")
	if got := strings.Count(c.keys("y").clip, `"id"`); got != 1 {
		t.Errorf("y has copied %d servers, expected 1", got)
	}
}

// A rehearsal must not turn raftscope's own choice into the user's.
func TestRehearsalReturnsToTheSamePlan(t *testing.T) {
	for line, want := range map[string]string{"recover": "", "recover consul-3": "consul-3"} {
		var got *RecoveryPlan
		src := filesSource(incidentFiles())
		src.Files.Start = func(_ []string, shown *RecoveryPlan) error { got = shown; return nil }
		newCockpit(t, src, 120, 36).seeing(":", line, "enter").keys("space")
		if got == nil || strings.Join(got.Keep, " ") != want {
			t.Errorf("%s: returns to %+v, expected %q", line, got, want)
		}
	}
}
