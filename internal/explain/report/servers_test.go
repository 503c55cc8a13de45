package report_test

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/report"
	"raftscope/internal/explain/sequence"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// keptServers joins some of the recordings that package servertest keeps.
func keptServers(t *testing.T, numbers string) *replay.Timeline {
	paths, err := filepath.Glob(repo.Root + "/testdata/recordings/servers/consul-server-[" + numbers + "].rsc")
	if err != nil {
		t.Fatal(err)
	}
	return servertest.Join(t, paths...)
}

// TestServers has all texts about real servers: with all files, with the leader's, and with those of the followers.
func TestServers(t *testing.T) {
	tier.Slow(t)
	for _, numbers := range []string{"123", "1", "23"} {
		run := keptServers(t, numbers)
		v := run.View()
		var b strings.Builder
		part := func(name string, err error) {
			if err != nil {
				t.Fatal(err)
			}
			fmt.Fprintf(&b, "---- end of %s\n", name)
		}
		for i := run.NextNotable(-1, 1); i >= 0; i = run.NextNotable(i, 1) {
			fmt.Fprintln(&b, human.Seconds(run.Event(i).At), narrate.Notable(run, i))
		}
		part("notable events", nil)
		part("nodes", v.NodesText(&b))
		part("logs", v.LogsText(&b, 120))
		s := health.Survey{Calls: true, Top: 3}
		err := s.Add(t.Context(), window.OnlyPart(v))
		b.WriteString(s.FullText())
		part("slow", err)
		part("history", history.CheckRun(context.Background(), v).WriteLines(&b))
		if w := v.SlowestWrite(); w.Known() {
			part("tree", v.Tree(w.Machine, replay.Options{}).Text(&b, replay.TreeStyle{}))
			b.WriteString(report.Page(v, w.Machine, report.RunSource{File: "servers", Picture: report.Picture{Path: "write.png", Shows: "The write"}}))
			b.WriteString(report.Page(v, v.LastExec().Machine, report.RunSource{File: "servers", Picture: report.Picture{Path: "write.png", Shows: "The write"}}))
		}
		golden.Same(t, "testdata/servers-"+numbers+".txt", b.String())
	}
}

// TestNothingUntrueAboutServers reads all that is said at each instant. There is always a majority, and only consul-server-2 is
// ever down. Without its file, nobody knows that.
func TestNothingUntrueAboutServers(t *testing.T) {
	tier.Slow(t)
	const always = `simulat|virtual|went down|entry 0 |no voter is running|can be elected|NoSnapshotRestore|wrong address|is lost|has executed|finishes executing|` +
		`(server-[13]|server-2 and \S+) (is|are) down|has not started|shut down|steps down`
	for numbers, more := range map[string]string{"123": "", "13": "|is down|crashed", "3": "|is down|crashed|took"} {
		run, untrue := keptServers(t, numbers), regexp.MustCompile(always+more)
		var logs logdiff.Logs
		for from, to := 0, 0; from < run.Events(); from = to {
			to = run.EndOfInstant(from)
			if !tier.Has(from) {
				continue
			}
			v := run.At(to)
			logs.Read(v, func(name string) string { return name })
			m := run.Machine(run.Event(to - 1).Machine)
			said := fmt.Sprintln(narrate.TellInstant(run, from, to), narrate.HeadlineOf(v, nil), narrate.HeadlineOf(v, m), narrate.Explain(v, m),
				narrate.HeadlineOf(v, v.LastExec().Machine), sequence.Headline(v), logs.Headline())
			if untrue.MatchString(said) {
				t.Fatalf("files %s, event %d: %s", numbers, to, said)
			}
			for _, l := range v.LogViews() {
				if len(l.Differences) > 0 {
					t.Fatalf("files %s, event %d: %v", numbers, to, l.Differences)
				}
			}
		}
		for _, m := range sequence.Of(run.View(), 0, run.Events()).Messages {
			if m.Fate == sequence.Lost && run.View().Of(m.Machine).StateName() != catalog.Failed {
				t.Fatalf("files %s: %s is shown as lost", numbers, m.Machine.Name())
			}
		}
	}
}

func TestNoKindOfServersIsSimulated(t *testing.T) {
	for _, kind := range catalog.JoinedSpecs() {
		for _, s := range kind.States {
			if doc := kind.Doc + " " + s.Doc; s.Doc == "" || strings.Contains(doc, "simulat") {
				t.Errorf("%s %s: %s", kind.Name, s.Name, doc)
			}
		}
	}
}

func TestGapsOfSamplingAreNotNotable(t *testing.T) {
	tier.Slow(t)
	var o servertest.Options
	o.Record.Sample = 4
	run := servertest.Join(t, servertest.Record(t, o, func(c *servertest.Cluster) {
		c.Sleep(time.Minute) // the time after an election is always recorded
		c.Write(64, 80)
	})...)
	v := run.View()
	if len(v.ByKind(catalog.Node)) <= 3 {
		t.Fatal("there is no gap")
	}
	for i := run.NextNotable(-1, 1); i >= 0; i = run.NextNotable(i, 1) {
		if line := narrate.Notable(run, i); strings.Contains(line, "sampling") || strings.Contains(line, "continues") || strings.Contains(line, "broken") {
			t.Error(line)
		}
	}
	for _, exec := range v.ByKind(catalog.Exec) {
		if o := v.Outcome(exec); o.IsGone() || o.Fate == replay.FateNeverStored {
			t.Fatalf("%s is %s", exec.Name(), o.Fate)
		}
	}
}

func TestMarkChangesNoServer(t *testing.T) {
	run := servertest.Join(t, servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		c.Leader().Recorder().Mark("deploy")
	})...)
	if term := run.View().Node("n1").Term; term < 2 {
		t.Errorf("after a mark, the leader is in term %d", term)
	}
}

// The shutdown at the end of a recording is not why an earlier write failed.
func TestLaterShutdownExplainsNothing(t *testing.T) {
	v := servertest.Join(t, servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		follower := c.Followers()[0]
		follower.Recorder().Apply(follower.Raft(), []byte("x"), time.Second).Error()
		c.Sleep(time.Second)
		for _, s := range c.Servers {
			s.Stop()
		}
	})...).View()
	for _, m := range []replay.MachineView{v.LastExec(), v.Newest(catalog.Election, "")} {
		if !m.Known() {
			t.Fatal("the write or the election is missing")
		}
		if page := report.Page(v, m.Machine, report.RunSource{}); strings.Contains(page, "can be elected") {
			t.Error(page)
		}
	}
}

// The old leader accepts its first entries long after its start, but it has not lacked any then.
func TestServerThatNeverRestartedHasNoStart(t *testing.T) {
	tier.Slow(t)
	var node string
	run := servertest.Join(t, servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		old := c.Leader()
		node = old.ID()
		c.Write(1, 2)
		old.Cut(true)
		c.Sleep(5 * time.Second)
		c.Write(1, 5)
		old.Cut(false)
		c.Sleep(15 * time.Second)
	})...)
	if c, ok := run.View().CatchUp(node); !ok || c.Start != nil {
		t.Errorf("want a catch-up without a start, got %+v", c)
	}
}

func TestRestartedServerWaitsForBackoff(t *testing.T) {
	tier.Slow(t)
	var node string
	run := servertest.Join(t, servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		follower := c.Followers()[0]
		node = follower.ID()
		c.Sleep(time.Second)
		follower.Stop()
		c.Write(1, 5)
		c.Sleep(30 * time.Second)
		follower.Start()
		c.Sleep(15 * time.Second)
	})...)
	c, ok := run.View().CatchUp(node)
	if !ok || c.Start == nil {
		t.Fatalf("no catch-up after a start: %+v", c)
	}
	waiting := run.AtTime((c.Start.Born() + c.First.Born()) / 2)
	if got, want := narrate.ActivityOf(waiting, node).Text, "5 behind, leader in backoff"; got != want {
		t.Errorf("got %q, expected %q", got, want)
	}
	if c.SinceStart() <= c.Took() {
		t.Errorf("%v since the start, and the entries took %v", c.SinceStart(), c.Took())
	}
}
