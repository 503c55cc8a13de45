package health_test

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

const (
	smallBatches = "cluster MaxAppendEntries=2 rpc-timeout=10s" + leads + "client rate=30 set=1; "
	slowDisk     = smallBatches + "delay append n3 by=200ms; advance 4s; "
)

func lagsAt(v replay.View) (text string) {
	all := health.StateAt(v).Stuck
	stuck.DateLags(context.Background(), v, all)
	for _, x := range all {
		if x.Kind == stuck.Lag {
			text += fmt.Sprintln(x.Node, x.Count, x.Since, x.Line)
		}
	}
	return text
}

func TestLagIsStuck(t *testing.T) {
	for i, c := range []struct{ name, scenario, why string }{
		{"slow disk", slowDisk + "advance 1s", `its disk takes 20\d ms for 2 entries \(delayed by rule 1\), and MaxAppendEntries=2 allows no more`},
		{"backlog older than a window", "cluster MaxAppendEntries=4" + leads + "delay append n3 by=120ms; client rate=100 set=1; advance 12s", `its disk .*`},
		{"very slow disk", smallBatches + "delay append n3 by=2500ms; advance 10500ms", `its disk takes 2.5 s .* MaxAppendEntries=2 .*`},
		{"writes that outlast their requests", "cluster leader=n1\nrun until leader; delay append n3 by=2s; client rate=50 set=1; advance 8500ms", `its disk takes 2 s for \d entries \(delayed by rule 1\)`},
		{"slow link", smallBatches + "delay append-rpc n1>n3 by=400ms; advance 7s", `a request with 2 entries takes .*rule 1.* MaxAppendEntries=2 .*`},
		{"lossy link", "cluster MaxAppendEntries=1" + leads + "client rate=40 set=1; drop append-rpc n1>n3 p=0.2; advance 5s", `a recent request .*rule 1\)`},
		{"new leader", slowDisk + "transfer n2 wait; advance 4s", `its disk .*`},
		{"restart", slowDisk + "crash n3 for=300ms; advance 5s", `its disk .*`},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowIf(t, i > 0)
			tier.SlowAfterFirst(t)
			whole := scenariotest.Lines(t, c.scenario)
			want := regexp.MustCompile(`^n3 .* behind, and falls further behind: ` + c.why + `\n$`)
			if got := lagsAt(whole.View()); !want.MatchString(got) {
				t.Errorf("got %q, want %s", got, want)
			}

			long := windowtest.Roll(t, whole, 500, nil)
			for i := range tier.Size(12) {
				events := whole.EndOfInstant(whole.Events() - 1 - 400*i)
				part, err := long.At(t.Context(), events)
				if err != nil {
					t.Fatal(err)
				}
				if got, want := lagsAt(part), lagsAt(whole.At(events)); got != want {
					t.Errorf("after %d events:\nwindow %q\nwhole  %q", events, got, want)
				}
			}
		})
	}
}

func TestFollowerThatKeepsUpNeverLags(t *testing.T) {
	for i, c := range []struct{ name, scenario string }{
		{"restart", smallBatches + "advance 500ms; crash n3 for=1500ms; advance 3500ms"},
		{"healed cut", smallBatches + "advance 1s; cut n1 > n3 for=1200ms; advance 4s"},
		{"one slow write", smallBatches + "advance 1s; delay append n3 by=1500ms count=1; advance 3s"},
		{"backlog without load", "cluster" + leads + "delay append n3 by=700ms; write n1 set a 1 x300; advance 4s"},
		{"slow disk with room in its batches", "cluster rpc-timeout=10s" + loaded + "delay append n3 by=600ms; advance 12s"},
		{"long link", "cluster rpc-timeout=10s inflight=128" + loaded + "delay append-rpc n1>n3 by=1300ms; advance 12s"},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowIf(t, i > 0)
			tier.SlowAfterFirst(t)
			run := scenariotest.Lines(t, c.scenario)
			for events := 0; events < run.Events(); events += 10 {
				if v := run.At(run.EndOfInstant(events)); lagsAt(v) != "" {
					t.Fatalf("at %d ns: %s", v.Now(), lagsAt(v))
				}
			}
		})
	}
}

func TestLagThatIsOverIsOnlyAnIncident(t *testing.T) {
	tier.Slow(t)
	v := scenariotest.Lines(t, slowDisk+"clear 1; advance 1s").View()
	s := surveyOfView(t, v)
	if s.IsWrong() || s.Undecided {
		t.Errorf("got %q after n3 has caught up", s.Findings.Texts())
	}

	table := s.Table(health.PeriodsMax)
	lag := s.AllIncidents(&table).Last(health.Lag)
	if got := health.TextOf(v, lag); !strings.HasSuffix(got, fmt.Sprintf(" s, n3 was up to %d entries behind", lag.Count)) {
		t.Errorf("got %q for %+v", got, lag)
	}
}

func TestLagBeginsWithTheOldestMissingEntry(t *testing.T) {
	tier.Slow(t)
	v := scenariotest.Lines(t, slowDisk+"advance 1s").View()
	missing := facts.LastStored(v, "n3") + 1
	want := facts.FirstEntered(v, v.LogBetween("n1", missing, missing)[0], catalog.Stored)
	if got := surveyOfView(t, v).Stuck[0].Since; got != want || v.Now()-got < 3e9 {
		t.Errorf("since is %d at %d, want %d", got, v.Now(), want)
	}
}
