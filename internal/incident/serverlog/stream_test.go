package serverlog

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
)

// Lines with only a time of day keep their intervals, also across midnight and between files, and get no date.
func TestTimesOfDay(t *testing.T) {
	tier.Slow(t)
	const dated = "2006-01-02T15:04:05.000Z07:00"
	for seed := range 60 {
		random := rand.New(rand.NewPCG(0, uint64(seed)))
		layout := []string{"15:04:05.000000", "[15:04:05]", "3:04:05 PM", "15:04:05,000", "7:15:04:05.000"}[seed%5]
		newestFirst, laterDates := seed%3 == 1, seed%3 == 2
		at := time.Date(2025, 3, 9, 23, 59-random.IntN(1<<random.IntN(9)), 0, 0, time.FixedZone("", 8*60*60))
		var times []time.Time
		var logs [2][]string
		for i := range 12 {
			at = at.Add(time.Duration(1+random.IntN(1<<random.IntN(14))) * time.Second)
			stamp := at.Format(layout)
			if laterDates && i/2%3 == 2 {
				stamp = at.Format(dated)
			}
			line := fmt.Sprintf("%s [INFO] raft: entering candidate state: node=\"Node at h%d:1 [Candidate]\" term=%d\n", stamp, i%2, 2+i/2)
			times, logs[i%2] = append(times, at), append(logs[i%2], line)
		}
		if newestFirst {
			slices.Reverse(logs[1])
		}
		s, err := readFiles(t, Options{}, "a.log", strings.Join(logs[0], ""), "b.log", strings.Join(logs[1], ""))
		if err != nil || len(s.Events) != len(times) {
			t.Fatalf("seed %d: got %+v and %v", seed, s, err)
		}
		for i, e := range s.Events {
			if got, want := e.At.Sub(s.Events[0].At), times[i].Sub(times[0]); got != want {
				t.Fatalf("seed %d: line %d comes after %v, expected %v: %q", seed, i, got, want, logs)
			}
		}
		text := textOf(t, s)
		if !strings.Contains(text, at.Format(time.TimeOnly)) || hasAny(text, []string{"Jan ", "Dec ", "2000"}) || s.NoDate == laterDates {
			t.Errorf("seed %d: got\n%s", seed, text)
		}
	}
}
