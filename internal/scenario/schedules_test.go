package scenario

import (
	"context"
	"errors"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

// tied makes a client's write and a configuration change wait for a leader whose disk is busy.
// Raft's select decides which comes first, so the configuration is entry 5 or 6.
const tied = `cluster nodes=2 voters=1 seed=1
run until leader
run until idle
hold append n1 count=1
write n1 set a 1
advance 1ms
write n1 set b 1
add nonvoter n2
advance 1ms
release all
run until answered
expect config n1 = 5
expect commit n1 >= 5
run until config n1 = 5 timeout=1s
expect commit n1 > 100`

func TestSchedules(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("runs are not equal under the race detector")
	}
	var out strings.Builder
	always, err := Schedules(context.Background(), parseText(t, tied), 10, &out, Options{})
	if err != nil || always {
		t.Fatalf("always %v, %v", always, err)
	}
	lines := strings.Split(out.String(), "\n")
	for i, want := range []string{
		"10 schedules of seed 1", "3 of 10     line 12: expect config n1 = 5", "holds with schedule=0, fails with schedule=1; ",
		"always      line 13: expect commit n1 >= 5", "3 of 10     line 14: run until config n1 = 5 timeout=1s", "holds with", "never       line 15: expect commit n1 > 100",
	} {
		if i >= len(lines) || !strings.HasPrefix(strings.TrimSpace(lines[i]), want) {
			t.Fatalf("line %d is not %q:\n%s", i+1, want, out.String())
		}
	}
}

// A command that always fails is printed with its reason.
func TestSchedulesSayWhy(t *testing.T) {
	var out strings.Builder
	always, err := Schedules(context.Background(), parseText(t, "run until leader\nstart n1"), 2, &out, Options{})
	if err != nil || always || !strings.Contains(out.String(), "never       line 2: start n1 (n1 is already running)\n") {
		t.Errorf("always %v, %v:\n%s", always, err, out.String())
	}
}

// An interrupt ends the search and is not a failed check.
func TestSchedulesInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	var out strings.Builder
	if _, err := Schedules(ctx, parseText(t, tied), 3, &out, Options{}); !errors.Is(err, context.Canceled) || out.Len() > 0 {
		t.Errorf("%v, and it says %q", err, out.String())
	}
}
