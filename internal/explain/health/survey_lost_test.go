//go:build slow

package health_test

import (
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/health"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// without returns a run that has lost some events in a row.
func without(t *testing.T, run *replay.Timeline, first, count int) replay.View {
	t.Helper()
	var kept []sm.Event
	for i := range run.Events() {
		if i < first || i >= first+count {
			kept = append(kept, run.Event(i))
		}
	}

	damaged := replay.NewTimeline()
	if err := damaged.AddKinds(engine.KindSpecs()); err != nil {
		t.Fatal(err)
	}
	if err := damaged.Append(kept); err != nil {
		t.Fatal(err)
	}
	return damaged.View()
}

func TestLostEventsLeaveStuckUndecided(t *testing.T) {
	tier.Slow(t)
	const lostEvents = 150
	run := scenariotest.Lines(t, "cluster leader=n1\nrun until leader; client rate=40 set=1 calls=20; advance 5s; read n1 get a wait")
	if intact := health.StateAt(run.View()); intact.IsWrong() || intact.Undecided {
		t.Fatalf("the intact run has %+v", intact)
	}

	lostAnswers := 0
	for first := lostEvents; first+lostEvents < run.Events(); first += lostEvents / 3 {
		s := &health.Survey{Calls: true}
		if err := s.Add(t.Context(), window.OnlyPart(without(t, run, first, lostEvents))); err != nil {
			t.Fatal(err)
		}
		lostAnswers += s.Writes.Pending

		if !s.Undecided || s.IsWrong() || len(s.Findings.Of(health.Undecided)) != 1 {
			t.Errorf("from event %d: the state is %+v", first, s.MomentState)
		}
		if claims := s.Findings.Of(health.Stuck, health.Overdue); len(claims) > 0 {
			t.Errorf("from event %d: %q", first, claims.Texts())
		}
		if table := s.Table(health.PeriodsMax); len(s.AllIncidents(&table)) > 0 || s.Outcome.HasHarm() {
			t.Errorf("from event %d, the table has trouble:\n%s", first, table.Text(9))
		}
		for _, disk := range s.Writes.Disks {
			if disk.Longest >= health.Noticeable {
				t.Errorf("from event %d: a write to %s's disk took %v", first, disk.Node, disk.Longest)
			}
		}
	}
	if lostAnswers == 0 {
		t.Error("no response was among the lost events")
	}
}
