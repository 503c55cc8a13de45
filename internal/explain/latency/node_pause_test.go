package latency_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/skewtest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const pauseLength = 300 * time.Millisecond

// steady is the recordings of a leader n1 that needs its follower n2 for each write.
type steady struct {
	paths []string
	run   *replay.Timeline
}

// stalledWrite is the ordinal of the write during which the tests insert a stall.
const stalledWrite = 200

func recordSteady(t *testing.T, clients int) steady {
	paths := servertest.Record(t, servertest.Options{Tell: true, IDs: []string{"n1", "n2"}}, func(c *servertest.Cluster) {
		c.Servers[0].SlowApply(300 * time.Microsecond)
		c.Write(clients, 2*stalledWrite/clients)
		c.Sleep(time.Second)
	})
	return steady{paths, servertest.Join(t, paths...)}
}

// stallIn returns the run with a stall in the middle of a stage of one write.
func (s steady) stallIn(t *testing.T, stage latency.WriteStage, stall skewtest.Stall) *replay.Timeline {
	t.Helper()
	v := s.run.View()
	path := latency.Path(v, v.Nth(catalog.Exec, stalledWrite).Machine)
	i := slices.IndexFunc(path, func(x latency.PathStretch) bool { return x.Stage == stage })
	if i < 0 {
		t.Fatalf("the write is never in the stage %q", stage)
	}
	stall.At = s.run.Join().Start.Add(time.Duration(path[i].From + path[i].Took/2))
	stall.Length = pauseLength
	return servertest.Join(t, stall.Insert(t, s.paths...)...)
}

func TestPauseIsACauseOfItsOwn(t *testing.T) {
	s := recordSteady(t, 1)
	for _, c := range []struct {
		stage  latency.WriteStage
		paused calls.ServerID
		want   string
	}{
		{latency.LeaderDisk, "n1", "n1's paused process"},
		{latency.ToFollower, "n1", "n1's paused process"},
		{latency.ToFollower, "n2", "n2's paused process"},
		{latency.FollowerDisk, "n2", "n2's paused process"},
		{latency.Reply, "n1", "n1's paused process"},
		{latency.Reply, "n2", "n2's paused process"},
		{latency.Applying, "n1", "n1's paused process"},

		{latency.LeaderDisk, "", "n1's disk"},
		{latency.ToFollower, "", "the network to n2"},
		{latency.LeaderDisk, "n2", "n1's disk"}, // the write would have waited anyway
		{latency.FollowerDisk, "n1", "n2's disk"},
	} {
		t.Run(c.stage.String()+" "+string(c.paused), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			v := s.stallIn(t, c.stage, skewtest.Stall{Paused: []calls.ServerID{c.paused}}).View()
			write := v.Nth(catalog.Exec, stalledWrite).Machine
			if most := latency.MainCause(latency.Path(v, write)); most.Cause.Name() != c.want || most.Took < 290e6 {
				t.Errorf("the write %s, want 300 ms for %s", most.Sentence(), c.want)
			}

			run := surveyOf(v, 3)
			waitsAddUp(t, v, run.Writes)
			if slow := run.Writes.Slow; len(slow) == 0 || slow[0].Name() != c.want {
				t.Errorf("the slow writes are %+v", slow)
			}
			slowSays(t, v, `\A.*`+c.want, "!like a slow")
			isStalled := func(p periods.Period) bool { return p.From <= write.Born()+150e6 && write.Born()+150e6 < p.To }
			rows := run.Table(health.PeriodsMax).Periods
			if row := rows[slices.IndexFunc(rows, isStalled)]; row.Waits[0].Name() != c.want {
				t.Errorf("its period waits for %s", row.Waits[0].Name())
			}
			if !strings.Contains(c.want, "paused") {
				slowSays(t, v, "!paused")
				return
			}

			if waits := latency.TreeWaits(v, write); len(waits) != 1 || !strings.HasSuffix(waits[0].Text, " ms for "+c.want) {
				t.Errorf("the waits in its tree are %+v", waits)
			}
			for _, fsm := range run.Writes.StateMachines {
				if fsm.Node == string(c.paused) && fsm.Longest > 5e6 {
					t.Errorf("the pause counts for the FSM: %+v", fsm)
				}
			}
			for _, disk := range run.Writes.Disks {
				if disk.Node == string(c.paused) && disk.Longest > 5e6 {
					t.Errorf("the pause counts for the disk: %+v", disk)
				}
			}
		})
	}
}

// A survey adds up queues from a ledger, and a window of a long run may begin after the pause.
func TestPauseCountsOnceForEachWriteInAQueue(t *testing.T) {
	tier.Slow(t)
	const clients = 20
	whole := recordSteady(t, clients).stallIn(t, latency.LeaderDisk, skewtest.Stall{Paused: []calls.ServerID{"n1", "n2"}})
	v := whole.View()

	var want sm.Time
	pause := v.Pauses("n1", 0, v.Now())[0]
	for _, write := range v.ByKind(catalog.Exec) {
		_, took := v.Of(write).Motion()
		want += max(0, min(pause.To, write.Born()+took)-max(pause.From, write.Born()))
	}
	want /= 2 * stalledWrite

	var long health.Survey
	err := windowtest.Roll(t, whole, 500, nil).Scan(t.Context(), 0, whole.Events(), func(p window.Part) error { return long.Add(t.Context(), p) })
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range []latency.Summary{summaryOf(v), long.Writes} {
		var got sm.Time
		for _, w := range s.Waits {
			if w.Resource == latency.OnPause {
				got += w.Took
			}
		}
		const clockError = 50e3
		if got < want-clockError || got > want+clockError {
			t.Errorf("an average write waited %d ns for pauses, want %d ns: %v", got, want, s.Waits)
		}
	}
}

func TestWriteInFlightWaitsForThePause(t *testing.T) {
	tier.Slow(t)
	run := recordSteady(t, 1).stallIn(t, latency.LeaderDisk, skewtest.Stall{Paused: []calls.ServerID{"n1"}})
	middle := run.View().Pauses("n1", 0, run.Now())[0].From + 100e6
	v := run.AtTime(middle).Later(middle)
	if got := latency.Pending(v, v.Nth(catalog.Exec, stalledWrite).Machine).Awaited(); got != "n1's paused process" {
		t.Errorf("it waits for %s", got)
	}
	from, to := narrate.StepBounds(run, v.Events()-1)
	for from > 0 && run.Event(from).Node != "n1" {
		from, to = narrate.StepBounds(run, from-1)
	}
	if got := narrate.TellInstant(run, from, to); !strings.Contains(got, "n1's process is paused") {
		t.Errorf("n1's last step is %q", got)
	}
}

func TestRecordingsWithoutPausesSaySo(t *testing.T) {
	tier.Slow(t)
	s := recordSteady(t, 1)
	for _, stage := range []latency.WriteStage{latency.LeaderDisk, latency.ToFollower, latency.Applying} {
		for _, misses := range []bool{true, false} {
			v := s.stallIn(t, stage, skewtest.Stall{MissesPauses: misses}).View()
			run := surveyOf(v, 3)
			headline, _ := narrate.Describe(v, v.Nth(catalog.Exec, stalledWrite).Machine, nil)

			const limit = "A paused process is not recorded here"
			inText, inTree := strings.Contains(run.FullText(), limit), strings.Contains(headline.More, limit)
			if inJSON := latency.ToJSON(run.Writes, nil).MayBePauses; inText != misses || inTree != misses || inJSON != misses {
				t.Errorf("%s, want %t: the text says so: %t, the tree: %t, JSON: %t", stage, misses, inText, inTree, inJSON)
			}
		}
	}
}
