package health_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

// Each run acknowledges set x 1 as entry 3, and meets a fault. Then it compacts that index and restarts all nodes.
func TestLostWriteStaysLost(t *testing.T) {
	const (
		before  = "run until leader ; advance 200ms ; write n1 set x 1 wait ; advance 200ms"
		compact = "snapshot all wait ; advance 200ms"
		settle  = " ; advance 12s ; "
		after   = "write leader set y 1 wait ; write leader set y 2 wait ; advance 1s ; " + compact + " ; crash all ; start all ; advance 5s"
	)
	eachNode := func(commands string) (all string) {
		for _, node := range []string{"n1", "n2", "n3"} {
			all += strings.ReplaceAll(commands, "NODE", node) + " ; "
		}
		return all
	}
	rolling := eachNode("wipe NODE ; advance 5s ; crash leader for=100ms ; advance 8s") + "advance 1s"

	for name, c := range map[string]struct {
		fault  string
		isLost bool
		onN1   replay.DepartureWay
	}{
		"forge":            {"crash all ; forge n1 n2 n3 terms=1,2 ; start all", true, replay.LeftByForge},
		"forge same term":  {"crash all ; forge n1 n2 n3 terms=1 ; start all", true, replay.LeftByForge},
		"forged snapshot":  {compact + " ; crash all ; forge n1 n2 n3 terms=1,2,2,2 snapshot=3 from-index=4 ; start all", true, replay.LeftByForge},
		"wipe":             {"crash all ; wipe n1 ; forge n2 n3 terms=1,2 ; start all", true, replay.LeftByForge},
		"wiped install":    {compact + " ; " + rolling + " ; crash all ; forge n1 n2 n3 terms=1,2 ; start all", true, replay.LeftByForge},
		"recover":          {"crash all ; forge n1 terms=1,2,3 ; recover n1 ; wipe n2 ; wipe n3 ; start n1", true, replay.LeftByForge},
		"restore":          {"restore from=n1 wait", true, replay.LeftByBackup},
		"disk-queue":       {"crash all ; " + eachNode("disk-queue NODE truncate from=3 ; advance 50ms ; disk-queue NODE close") + "start all", true, replay.LeftByTruncation},
		"another snapshot": {"crash all ; forge n2 n3 terms=1,3,3,3,3 snapshot=5 from-index=5 ; start all", true, replay.LeftBySnapshot},

		"only the term":      {"crash all ; forge n1 n2 n3 term=7 ; start all", false, replay.NotLeft},
		"only the log":       {compact + " ; crash all ; forge n1 n2 n3 log=none term=2 ; start all", false, replay.NotLeft},
		"only the snapshots": {"crash all ; forge n1 n2 n3 snapshots=none ; start all", false, replay.NotLeft},
		"recover all":        {"crash all ; recover n1 n2 n3 ; start all", false, replay.NotLeft},
		"rolling wipe":       {rolling, false, replay.LeftByForge},
		"rolling install":    {compact + " ; " + rolling, false, replay.LeftByForge},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			cluster, write := "cluster leader=n1 TrailingLogs=0", 1
			switch name {
			case "disk-queue":
				cluster += " disk-mode=pipelined"
			case "restore":
				cluster += "\nrun until leader ; write n1 set a 1 wait ; snapshot n1 wait"
				write++
			}
			last := after
			if name == "recover" {
				last = strings.ReplaceAll(after, " all", " n1") + " ; expect violation"
			}
			run := scenariotest.Lines(t, cluster+"\n"+before+" ; "+c.fault+settle+last)
			exec := run.View().Exec(write).Machine

			wasGone := false
			for events := range run.Events() + 1 {
				if o := run.At(events).Outcome(exec); run.IsSettled(events) {
					if wasGone && !o.IsGone() {
						t.Fatalf("it is %s again after %s", o.Fate, run.Describe(events-1, false))
					}
					wasGone = o.IsGone()
				}
			}

			check := func(v replay.View, exec *replay.Machine) {
				o := v.Outcome(exec)
				left := v.Departure(o.Entry)
				if o.IsGone() != c.isLost || !c.isLost && o.Fate != replay.FateApplied || left.Way != c.onN1 {
					t.Errorf("from event %d on: it is %s, and has left n1 like %+v", v.Timeline().FirstEvent(), o.Fate, left)
				}
			}
			check(run.View(), exec)

			long := windowtest.Roll(t, run, 200, nil).Newest().View()
			if err := window.VisitMachines(t.Context(), long, []cond.Ref{exec.Ref()}, check); err != nil {
				t.Fatal(err)
			}
		})
	}
}

// Every count of failed writes must equal the rows of print outcomes.
func TestCountsAreThoseOfTheFates(t *testing.T) {
	const fsmFails = "fail fsm n1 count=2 ; advance 200ms ; "
	faults := []string{
		"fail append n1 count=1", "fail append n1 after count=1 ; write n1 set b 1 ; advance 1s ; expect violation", "crash append n1 after", "crash n1 for=1s", "stop n1 for=1s",
		"freeze n1 for=3s", "cut n1 for=3s", "cut n2 n3 > n1 for=3s", "disk n1 full for=1s", "transfer n2",
		"snapshot n1 wait ; " + fsmFails + "restore from=n1",
		fsmFails + "crash all ; advance 300ms ; forge n1 n2 n3 terms=1,2",
	}
	for _, v := range grammar.Verbs() {
		if v.Class == grammar.FaultClass || v.Class == grammar.EditClass {
			faults = append(faults, v.Example)
		}
	}

	for i, fault := range faults {
		t.Run(fault, func(t *testing.T) {
			tier.SlowIf(t, i%4 != 3)
			tier.SlowAfterFirst(t)
			random := rand.New(rand.NewPCG(uint64(i), 0))
			writes := func() (lines string) {
				for range 6 {
					lines += fmt.Sprintf("write n%d set x 1 ; advance %dus\n", max(1, random.IntN(3)), 100+random.IntN(4000))
				}
				return lines
			}

			cluster := fmt.Sprintf("cluster leader=n1 seed=%d", i+1)
			if strings.Contains(fault, "disk-queue") {
				cluster += " disk-mode=pipelined"
			}
			start := "\nrun until leader ; write n1 set a 1 wait ; fail fsm n1 count=1\n"
			run := scenariotest.Lines(t, cluster+start+writes()+fault+"\n"+writes()+"advance 6s")

			var tracker facts.FailureTracker
			for _, command := range run.View().Commands() {
				v := run.At(int(command))
				var live latency.FateCounts
				for fate, writes := range tracker.Since(v, 0) {
					live[fate] = len(writes)
				}
				if want := printedFates(v, true); live != want {
					t.Fatalf("at event %d, the live view has %q, want %q", command, live, want)
				}
			}

			want := printedFates(run.View(), false)
			for _, end := range []replay.View{run.View(), windowtest.Roll(t, run, 200, nil).Newest().View()} {
				var s health.Survey
				if err := window.Scan(t.Context(), end, func(p window.Part) error { return s.Add(t.Context(), p) }); err != nil {
					t.Fatal(err)
				}
				if got := s.Outcome.Counts.Fates; got != want {
					t.Errorf("from event %d on: got %q, want %q", end.Timeline().FirstEvent(), got, want)
				}
			}
		})
	}
}

var columnGap = regexp.MustCompile(`  +`)

// printedFates counts the writes with an error in the table of outcomes, and optionally those that never get an answer.
func printedFates(v replay.View, withUnanswered bool) (counts latency.FateCounts) {
	byFirstWord := map[string]facts.WriteFate{
		"applied": facts.AppliedAnyway, "committed": facts.CommittedAnyway, "undecided": facts.Undecided, "never": facts.NeverStored,
		"lost": facts.Lost, "truncated": facts.Lost, "replaced": facts.Lost, "overwritten": facts.Lost, "not": facts.NotRecorded,
	}

	var table strings.Builder
	_ = v.OutcomesText(&table) // a Builder never fails
	for line := range strings.Lines(table.String()) {
		cells := columnGap.Split(strings.TrimSpace(line), -1)
		if !strings.HasPrefix(cells[0], "exec#") {
			continue
		}

		told := cells[3]
		if told != "ok" && told != "nothing yet" && (withUnanswered || !strings.HasPrefix(told, "nothing, ever")) {
			counts[byFirstWord[strings.Fields(cells[len(cells)-1])[0]]]++
		}
	}
	return counts
}
