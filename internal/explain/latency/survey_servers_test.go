package latency_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func summaryOf(v replay.View) latency.Summary { return surveyOf(v, 0).Writes }

func surveyOf(v replay.View, top int) *health.Survey {
	s := &health.Survey{Calls: true, Top: top}
	s.Add(context.Background(), window.OnlyPart(v)) // one part needs no loading
	return s
}

// TestNamesTheCause: something is slow for a short part of a run, while 16 clients write.
func TestNamesTheCause(t *testing.T) {
	const slow = 40 * time.Millisecond
	followers := func(c *servertest.Cluster) { c.Servers[1].SlowDisk(slow); c.Servers[2].SlowDisk(3 * slow) }
	for _, test := range []struct {
		name  string
		tell  bool
		files int
		fault func(*servertest.Cluster)
		want  string
	}{
		{"the leader's disk", false, 3, func(c *servertest.Cluster) { c.Servers[0].SlowDisk(slow) }, "n1's disk"},
		{"the queue before it", true, 3, func(c *servertest.Cluster) { c.Servers[0].SlowDisk(slow) }, "n1's disk"},
		{"the faster of two slow followers", true, 3, followers, "n2's disk"},
		{"a follower without a file", true, 1, followers, "n2 or its network"},
		{"the only follower left", false, 3, func(c *servertest.Cluster) { c.Servers[1].Kill(); c.Servers[2].SlowDisk(slow) }, "n3's disk"},
		{"the FSM", true, 3, func(c *servertest.Cluster) { c.Servers[0].SlowApply(slow / 10) }, "n1's FSM queue"},
		{"a follower that is not needed", true, 3, func(c *servertest.Cluster) { c.Servers[2].SlowDisk(slow) }, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			paths := servertest.Record(t, servertest.Options{Tell: test.tell}, func(c *servertest.Cluster) {
				c.Write(16, 20)
				c.Sleep(time.Second)
				test.fault(c)
				c.Write(16, 3)
				c.Sleep(time.Second)
			})
			run := servertest.Join(t, paths[:test.files]...)
			s := summaryOf(run.View())
			if test.want == "" {
				if len(s.Slow) > 0 {
					t.Errorf("nothing is slow, but: %+v", s.Slow)
				}
				return
			}
			// The first write of a queue only waits for its own call.
			s.Slow = slices.DeleteFunc(s.Slow, func(x latency.SlowGroup) bool { return x.Resource == latency.OnApply && x.Writes < 4 })
			if len(s.Slow) != 1 || s.Slow[0].Name() != test.want || s.Slow[0].Writes < 40 || s.Slow[0].From < 1e9 {
				t.Fatalf("got %+v, expected about 48 writes because of %s", s.Slow, test.want)
			}
			o := surveyOf(run.View(), 0).Outcome
			items := 1
			if test.name == "the only follower left" { // the crash has its own, because no event links it to the disk
				items = 2
			}
			if all := o.Items; len(all) != items || all[0].Period.Waits[0].Name() != test.want || all[0].From < 0.9e9 {
				t.Errorf("expected one slow time, which waits for %s: %q", test.want, o.Texts())
			}
			if before := summaryOf(run.AtTime(s.Slow[0].From)); len(before.Slow) > 0 {
				t.Errorf("before the fault: %+v", before.Slow)
			}
			limits := strings.Join(s.Limits(), " ")
			if strings.Contains(limits, "Recorder.Apply") == test.tell || strings.Contains(limits, "n2 did not record") != (test.files == 1) {
				t.Errorf("the limits are %q", limits)
			}
			waitsAddUp(t, run.View(), s)
		})
	}
}

func waitsAddUp(t *testing.T, v replay.View, s latency.Summary) {
	t.Helper()
	total := func(waits []latency.CauseWait) (sum sm.Time) {
		for _, w := range waits {
			sum += w.Took
		}
		return sum
	}
	if got := total(s.Waits); got != s.Took {
		t.Errorf("the average waits add up to %d, expected %d", got, s.Took)
	}
	for _, exec := range v.ByKind(catalog.Exec) {
		if _, took := v.Of(exec).Motion(); total(latency.Waits(v, exec)) != took {
			t.Fatalf("%s took %d, but waited for %v", exec.Name(), took, latency.Waits(v, exec))
		}
	}
}
