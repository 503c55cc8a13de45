package health_test

import (
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// stranded is how many writes only the killed leader has. A keyframe keeps fewer entries around the end of a log.
const stranded = 150

// killLeader kills the leader with writes that nobody else has. Their clients still wait.
func killLeader(c *servertest.Cluster) *servertest.Server {
	c.Write(1, 3)
	c.Sleep(time.Second)
	old := c.Leader()
	old.Cut(true)
	old.SlowDisk(50 * time.Microsecond)
	for range stranded { // one by one, because a keyframe keeps the newest batches anyway
		old.Write(1, 1)
		c.Sleep(500 * time.Microsecond)
	}
	flushAndKill(c, old)
	return old
}

// rejoin lets a server start and find a new leader, with enough writes before and after that for many windows.
func rejoin(c *servertest.Cluster, s *servertest.Server) {
	writeForLong := func() {
		for range 10 {
			c.Write(2, 15)
			c.Sleep(3 * time.Second)
		}
	}

	writeForLong()
	s.Start()
	writeForLong()
	s.Cut(false)
	writeForLong()
	writeForLong()
}

func TestTruncationAfterARestart(t *testing.T) {
	for name, between := range map[string]func(*servertest.Cluster, *servertest.Server){
		"once":                 func(*servertest.Cluster, *servertest.Server) {},
		"after a failed start": func(_ *servertest.Cluster, s *servertest.Server) { s.FailToStart() },
		"twice": func(c *servertest.Cluster, s *servertest.Server) {
			s.Start()
			c.Write(2, 50)
			s.Stop()
			s.FailToStart()
		},
	} {
		t.Run(name, func(t *testing.T) {
			tier.Slow(t)
			run := servertest.Join(t, servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
				old := killLeader(c)
				between(c, old)
				rejoin(c, old)
			})...)

			whole := run.View()
			truncation := whole.Newest(catalog.Truncate, "n1")
			checkStranded(t, whole, truncation)
			checkInWindows(t, run, truncation)

			before := run.At(facts.LastMove(truncation))
			if fate := before.Fate(facts.FirstRemoved(whole, truncation).Machine); fate != replay.FateLost {
				t.Errorf("before the truncation is done, its first entry is %s", fate)
			}
		})
	}
}

func checkStranded(t *testing.T, v replay.View, truncation replay.MachineView) {
	t.Helper()
	first, _, _ := truncation.Range()
	writes := facts.RemovedWrites(v, truncation)
	if len(writes) != stranded {
		t.Fatalf("the truncation removes %d writes, want %d", len(writes), stranded)
	}

	for i, w := range writes {
		o := v.Outcome(w.Write.Machine)
		if facts.IndexOf(o.Entry) != first+uint64(i) || o.Fate != replay.FateTruncated || w.Entry.RemovedBy() != truncation {
			t.Fatalf("%s is %s, and %s is not removed by %s", w.Write.Name(), o.Fate, w.Entry.Name(), truncation.Name())
		}
		if got := narrate.HeadlineOf(v, w.Entry.Machine).Text; !strings.HasPrefix(got, "n1 removed its entry") {
			t.Fatalf("the headline of %s is %q", w.Entry.Name(), got)
		}
	}
}

func checkInWindows(t *testing.T, run *replay.Timeline, truncation replay.MachineView) {
	whole := run.View()
	const size = 2000
	windowtest.Tiny(t, size)
	long := windowtest.Roll(t, run, size, nil)
	end, err := long.End(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	if end.Timeline().FirstEvent() < facts.LastMove(truncation) {
		t.Fatal("the last window has the truncation, so it needs no pins")
	}

	oldest := facts.RemovedWrites(whole, truncation)[0]
	for _, root := range []replay.MachineView{truncation, oldest.Entry, oldest.Write} {
		v, _, err := window.With(t.Context(), end, root.Ref())
		if err != nil {
			t.Fatal(err)
		}
		if root == truncation {
			checkStranded(t, v, v.Machine(root.ID()))
		}
		got, want := storyOf(t, v, root), storyOf(t, whole, root)
		if got != want || !strings.Contains(want, truncation.Name()) || !strings.Contains(want, oldest.Entry.Name()) {
			t.Errorf("in windows:\n%s\nwhole:\n%s", got, want)
		}
	}

	// The step of the truncation pins nothing.
	then, err := long.At(t.Context(), run.EndOfInstant(facts.LastMove(truncation)))
	if err != nil {
		t.Fatal(err)
	}
	if restart := whole.Newest(catalog.Node, "n1"); then.Timeline().FirstEvent() < restart.BornEvent() {
		t.Fatal("the window has the restart, so it needs no keyframe")
	}
	checkStranded(t, then, then.Machine(truncation.ID()))

	for _, v := range []replay.View{whole, end} {
		var s health.Survey
		if err := window.Scan(t.Context(), v, func(p window.Part) error { return s.Add(t.Context(), p) }); err != nil {
			t.Fatal(err)
		}
		o := &s.Outcome
		keepsJSON := o.Counts.Unseen == stranded && o.Counts.Failed == 0 && !o.Has(outcome.Lost)
		if !keepsJSON || !strings.Contains(o.Totals(), " 150 lost without a recorded response.") {
			t.Errorf("got %+v, %q", o.Counts, o.Totals())
		}
	}
}

func storyOf(t *testing.T, v replay.View, root replay.MachineView) string {
	var text strings.Builder
	if err := v.Tree(v.Machine(root.ID()).Machine, replay.Options{Story: true}).Text(&text, replay.TreeStyle{}); err != nil {
		t.Fatal(err)
	}
	return text.String()
}

// In a life that is not recorded, n1 replaces the stranded entries, leads, and strands others at some of their indexes.
func TestTruncationAfterAGapNamesNoOldEntry(t *testing.T) {
	tier.Slow(t)
	run := servertest.Join(t, servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		old := killLeader(c)
		recorded, err := os.ReadFile(old.Path())
		if err != nil {
			t.Fatal(err)
		}

		c.Write(1, 1)
		old.Cut(false)
		old.Start()
		c.Sleep(30 * time.Second)
		if err := c.Leader().Raft().LeadershipTransferToServer(old.Member().ID, old.Member().Address).Error(); err != nil {
			t.Fatal(err)
		}
		c.Sleep(time.Second)
		old.Cut(true)
		old.Write(10, 1)()
		old.Stop()

		if err := os.WriteFile(old.Path(), recorded, 0o600); err != nil {
			t.Fatal(err)
		}
		rejoin(c, old)
	})...)

	v := run.View()
	truncation := v.Newest(catalog.Truncate, "n1")
	if first, last, _ := truncation.Range(); last-first+1 != 10 {
		t.Fatalf("n1 truncates %d to %d, want 10 entries", first, last)
	}
	if entries := v.RemovedEntries(truncation.Machine); len(entries) != 1 || entries[0].Life() != truncation.Life() {
		t.Errorf("the truncation removes %d entries, want only the one that n1 has found", len(entries))
	}
}

// flushAndKill kills a server whose file has all of its calls.
func flushAndKill(c *servertest.Cluster, s *servertest.Server) {
	_, _ = s.Recorder().WriteTo(io.Discard) // it also sends them to the file
	c.Sleep(time.Millisecond)
	s.Kill()
}
