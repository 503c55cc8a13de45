//go:build slow

package scenario

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// comingTold are the scenarios with a golden file of what comes next.
var comingTold = []string{"truncation", "freeze", "backoff", "restoring"}

// surprising has the one forecast of a scenario that comes late.
var surprising = map[string]string{
	// Raft is in a deadlock, and nobody reads the response.
	"borrowed-term":     "n3 learns that n1 rejected entry 4.",
	"stuck-replication": "n1 learns that n3 rejected entry 29.",
	// A pipeline has ended, and the probe cannot see whether it took raft's signal for new entries. So the recorded due time is too early.
	"stress": "n3 tries to reach n2 again by then.",
}

// sendTime is the longest time between the end of a timer and the message that it sends.
const sendTime = 20_000 // ns

// TestComing checks at each visible instant of every scenario that the next one comes no later than
// foretold, and compares the golden files.
func TestComing(t *testing.T) {
	tier.SlowSweep(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	for i, path := range golden.Scenarios(t) {
		name := strings.TrimSuffix(filepath.Base(path), ".txt")
		t.Run(name, func(t *testing.T) {
			tier.SampleFew(t, i-2) // the first scenarios are long
			t.Parallel()
			r := runOnce(t, path)
			if r.err != nil {
				t.Fatal(r.err)
			}
			story := comingStory(t, r.verdict.Kept, surprising[name])
			if slices.Contains(comingTold, name) {
				golden.Same(t, strings.TrimSuffix(path, ".txt")+".coming", story)
			}
		})
	}
}

// queueTime returns how long an AppendEntries can wait for others, which its due time does not include: for the one before it
// on a deep pipeline, or for those that share a link with a rate.
func queueTime(v replay.View, m *replay.Machine) sm.Time {
	options, _ := v.Timeline().Options()
	isCrowded := options.Inflight > grammar.DefaultCluster().Inflight || options.Bandwidth > 0
	if m == nil || m.Kind().Model() != catalog.AppendRPC || !isCrowded {
		return 0
	}
	return sm.Time(options.Net.Hi - options.Net.Lo + options.Disk.Hi)
}

// comingStory lists what comes next at each visible instant. It leaves out the times, and lines
// that were there before. The line surprise may come late once.
func comingStory(t *testing.T, tl *replay.Timeline, surprise string) string {
	var b strings.Builder
	var next, before []narrate.ForecastItem
	for at, ok := tl.NextVisible(0, 1); ok; {
		v := tl.At(at)
		next, before = narrate.Forecast(v, 4), next
		fmt.Fprintln(&b, human.Seconds(v.Now()))
		for _, n := range next {
			if slices.Contains(before, n) {
				continue
			}
			when := ""
			if n.At != 0 {
				when = human.Plus(n.At - v.Now())
			}
			fmt.Fprintf(&b, "%12s  %s\n", when, n.Text)
		}
		if at, ok = tl.NextVisible(at, 1); !ok || len(next) == 0 || next[0].At == 0 {
			continue
		}
		if late := tl.At(at).Now() - next[0].At; late > sendTime+queueTime(v, next[0].Machine) {
			if next[0].Text == surprise {
				surprise = ""
				continue
			}
			t.Errorf("%s: %q comes %s late", human.Seconds(v.Now()), next[0].Text, human.Exact(late))
		}
	}
	if surprise != "" {
		t.Errorf("%q is not late, so it needs no excuse", surprise)
	}
	return b.String()
}
