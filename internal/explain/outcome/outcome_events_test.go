package outcome_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// seededFaults each end by themselves. NODE is any of the first three nodes.
var seededFaults = []string{
	"cut leader for=2s", "crash all power for=500ms", "fail append leader count=1", "delay disk all by=60ms for=1500ms",
	"crash NODE for=1s", "freeze leader fully for=3s", "hold fsm leader for=400ms", "cut NODE for=3s", "remove leader",
	"delay message leader>all by=100ms for=2s", "snapshot leader wait ; advance 500ms ; restore from=leader ; advance 20ms ; cut leader for=2s",
	"hold append NODE for=3s", "add voter n9", "drop append-rpc leader>all for=1s", "write leader set big 1 size=100KB x20",
	"crash all ; recover n1 peers=n1 ; start n1", "delay fsm all by=90ms for=1s", "transfer", "disk NODE full for=2s", "remove follower",
}

// seededRun returns a run with load and two faults, like those of the cockpit's TestEveryWay.
func seededRun(seed int) string {
	r := rand.New(rand.NewPCG(uint64(seed), 133))
	oneOf := func(all ...string) string { return all[r.IntN(len(all))] }
	faults := []string{seededFaults[seed%len(seededFaults)], oneOf(seededFaults...)}

	snapshots := oneOf("", "SnapshotInterval=1s SnapshotThreshold=10 TrailingLogs=5")
	lines := []string{fmt.Sprintf("cluster seed=%d nodes=%s %s", seed+1, oneOf("3", "3", "5"), snapshots), "run until leader ; advance 200ms"}
	if strings.Contains(strings.Join(faults, " "), "power") {
		lines = append(lines, "disk all nosync flush=2s")
	}
	lines = append(lines, "client rate=15 set=4 get=1 "+oneOf("", "retry=on"), "advance 1s")
	for _, fault := range faults {
		fault = strings.ReplaceAll(fault, "NODE", oneOf("n1", "n2", "n3"))
		lines = append(lines, "run until leader ; write leader set x 1", fault, "advance 6s")
	}
	return strings.Join(lines, "\n")
}

func TestOutcomeHasItsEvents(t *testing.T) {
	for seed := range tier.Size(4 * len(seededFaults)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SlowIf(t, seed > 1)
			tier.SlowAfterFirst(t)
			text := seededRun(seed)
			t.Log(text)
			v := scenariotest.Breaking(t, text).View()

			times := observedTimes(v)
			for _, x := range outcomeOf(t, v).Items {
				t.Log(x.Text())
				for _, problem := range slices.Concat(timesWithoutEvent(times, x), wrongQuotes(v, x)) {
					t.Errorf("%s: %s", problem, x.Text())
				}
			}
		})
	}
}

// observedTimes returns the moments at which a harm can begin or end, as a sentence prints them.
func observedTimes(v replay.View) map[string]bool {
	all := map[string]bool{periods.Seconds(v.Now()): true}
	for i := range v.Events() {
		e := v.Timeline().Event(i)
		m := v.Machine(e.Machine)
		isRoutine := m.Known() && !catalog.IsCall(m.Kind().Model()) && m.Kind().Model() != catalog.Node
		if !isRoutine || v.Timeline().NextNotable(i-1, 1) == i {
			all[periods.Seconds(e.At)] = true
		}
	}
	return all
}

// printedTime matches "at 1.234 s", "from 1.234 s on" and "from 1.234 to 2.345 s".
var printedTime = regexp.MustCompile(`\b(?:[Aa]t|[Ff]rom|to) (\d+\.\d{3})\b`)

func timesWithoutEvent(observed map[string]bool, x outcome.Item) (problems []string) {
	for _, found := range printedTime.FindAllStringSubmatch(x.Text(), -1) {
		if !observed[found[1]] {
			problems = append(problems, "nothing happens at "+found[1])
		}
	}
	if x.From > x.To {
		problems = append(problems, "it ends before it begins")
	}
	return problems
}

func wrongQuotes(v replay.View, x outcome.Item) (problems []string) {
	for _, e := range slices.Concat(x.After, x.During) {
		raw := v.Timeline().Event(e.Position)
		isSameCommand := raw.Type == sm.Command && raw.Text == e.Text
		if raw.At != e.At || e.Kind == periods.Command && !isSameCommand {
			problems = append(problems, "the run lacks "+e.String())
		}
		if e.At > x.To {
			problems = append(problems, "the harm ends before "+e.String())
		}
	}

	isAboutItsStart := x.Kind != outcome.Stuck && x.Kind != outcome.Lag && len(x.Writes) == 0
	for _, e := range x.After {
		if isAboutItsStart && e.At > x.From {
			problems = append(problems, "the harm begins before "+e.String())
		}
	}
	return problems
}

func TestFaultBelongsToItsHarm(t *testing.T) {
	for _, c := range []struct {
		name, options, commands string
		want                    map[outcome.ItemKind]string // the faults of the worst item of each kind
	}{
		{
			"a cut after a restore", "", "advance 200ms; " + load + "snapshot n1 wait; advance 1s; restore from=n1; run until kind:install-rpc; advance 8ms; cut n1; advance 5s",
			map[outcome.ItemKind]string{outcome.Lost: "restore from=n1", outcome.Stall: "cut n1 | n2 n3"},
		},
		{
			"two incidents", "seed=112", "run until logs equal and idle; client rate=20 set=1; advance 1s; " +
				"fail append n1 after count=1; advance 4s; disk n1 nosync; cut n3; advance 4s; " +
				"crash n1 power; crash n2; heal; restart n1; advance 5s",
			map[outcome.ItemKind]string{outcome.Lost: "disk n1 nosync, cut n3 | n1 n2, crash n1, crash n2", outcome.Violation: "fail append n1 with=EIO after count=1"},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.Slow(t)
			o := outcomeOf(t, scenariotest.Breaking(t, "cluster leader=n1 "+c.options+"\nrun until leader; "+c.commands).View())
			for kind, want := range c.want {
				if x, _ := o.Worst(kind); strings.Join(faultsOf(x), ", ") != want {
					t.Errorf("%s: got %q, want %s in %q", kind, faultsOf(x), want, o.Texts())
				}
			}
		})
	}
}

func TestOutcomeLeavesOut(t *testing.T) {
	for _, c := range []struct{ name, options, commands, says, never string }{
		{"a step-down after the stall", "", load + "freeze n1 fully for=4s; advance 6s", "for=4s\". Writes mostly waited for the frozen node n1.\n", "n1. At "},
		{"a crash next to a harm", "nodes=5", load + "remove n5 wait; crash n5; remove n1; advance 5s", `after "remove n1"`, "n5"},
		{"no crash without a harm", "nodes=5", load + "remove n5 wait; crash n5; advance 1s", "n5 crashed", "No write"},
		{"the limits of a lag", "", load + "advance 2s; add nonvoter n4 wait; advance 2s", "n4 was up to", "From "},
		{
			"the responses to a stall", "nodes=1 apply=10ms..14ms",
			"client rate=50 set=1; advance 7s; client stop; run until idle; restart n1; run until state n1 follower; run until leader; " +
				"client rate=10 set=1 timeout=1s; advance 7s",
			"No write succeeded", "slow",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.Slow(t)
			got := strings.Join(outcomeOf(t, runOf(t, c.options, c.commands).View()).Texts(), "\n")
			if !strings.Contains(got, c.says) || strings.Contains(got, c.never) {
				t.Errorf("want %q and no %q in:\n%s", c.says, c.never, got)
			}
		})
	}
}
