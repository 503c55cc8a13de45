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

// A banner only has its collector's time, which can be in any zone.
func TestZonesOfCollectors(t *testing.T) {
	start := time.Date(2025, 3, 9, 9, 59, 58, 0, time.UTC)
	for name, minutes := range map[string]int{"CET": 60, "MSK": 180, "CST": -360, "IST": 330, "PST": 480, "GMT-3": -180, "Asia/Tokyo": 540} {
		for _, form := range []struct{ header, layout, line string }{
			{"", "Mon 2006-01-02 15:04:05 MST", "%s h1 consul[7]: %s\n"},
			{"", "Mon 2006-01-02 15:04:05.000000 MST", "%s [s=1;i=2]\n    _HOSTNAME=h1\n    MESSAGE=%s\n"},
			{"", time.UnixDate, "%s h1 | %s\n"},
			{"", "2006-01-02 15:04:05 MST", `{"time":%q,"host":"h1","log":%q}` + "\n"},
			{"Time\tpod\tLine\n", time.DateTime, "%s\th1\t%s\n"},
		} {
			local := start.In(time.FixedZone(name, 60*minutes))
			log := form.header + fmt.Sprintf(form.line, local.Format(form.layout), "==> Starting Consul agent...") +
				fmt.Sprintf(form.line, local.Add(2*time.Second).Format(form.layout), strings.TrimSpace(follows))

			s := readWithin(t, 1<<20, strings.NewReader(log))
			if e := s.Events[0]; e.Kind != Launched || !e.At.Equal(start) || e.Server != "h1" {
				t.Errorf("got %s of %s at %v from\n%s", e.Kind, e.Server, e.At, log)
			}
		}
	}
}

func TestABannerThatIsCollectedLateComesFirst(t *testing.T) {
	lines := []string{
		"2025-03-09T10:00:00.020Z ==> Starting Consul agent...\n", "2025-03-09T10:00:00.021Z " + follows, "2025-03-09T10:00:01.020Z " + campaigns,
	}
	for range 2 {
		if s := readWithin(t, 1<<20, strings.NewReader(strings.Join(lines, ""))); s.Events[0].Kind != Launched {
			t.Errorf("the first event is %s in %q", s.Events[0].Kind, lines)
		}
		slices.Reverse(lines)
	}
}
