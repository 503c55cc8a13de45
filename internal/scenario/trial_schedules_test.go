package scenario

import (
	"context"
	"errors"
	"fmt"
	"io"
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
	// Each schedule is a toss of a coin, so 20 hardly ever agree.
	var out strings.Builder
	always, err := Schedules(context.Background(), parseText(t, tied), 20, &out, Options{})
	if err != nil || always {
		t.Fatalf("always %v, %v", always, err)
	}

	var holds, fails []int
	for schedule := range 20 {
		untilLine12, _, _ := strings.Cut(tied, "expect commit")
		v, err := Run(t.Context(), parseText(t, strings.Replace(untilLine12, "seed=1", fmt.Sprint("seed=1 schedule=", schedule), 1)), io.Discard, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if v.OK() {
			holds = append(holds, schedule)
		} else {
			fails = append(fails, schedule)
		}
	}
	if len(holds) == 0 || len(fails) == 0 {
		t.Fatalf("the expectation holds with the schedules %v, and fails with %v, expected both", holds, fails)
	}

	share := fmt.Sprintf("%-12s", fmt.Sprint(len(holds), " of 20"))
	examples := fmt.Sprintf("holds with schedule=%d, fails with schedule=%d; ", holds[0], fails[0])
	lines := strings.Split(out.String(), "\n")
	for i, want := range []string{
		"20 schedules of seed 1", share + "line 12: expect config n1 = 5", examples,
		"always      line 13: expect commit n1 >= 5", share + "line 14: run until config n1 = 5 timeout=1s", "holds with", "never       line 15: expect commit n1 > 100",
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
