package facts_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// after returns the end of a run in which n1 leads.
func after(t *testing.T, options, commands string) replay.View {
	t.Helper()
	return scenariotest.Lines(t, "cluster seed=3 leader=n1 "+options+"\nrun until leader; advance 300ms; "+commands).View()
}

// The leader needs n3. The forecast must say what raft then does.
func TestAbsenceForetellsStepDown(t *testing.T) {
	tier.Slow(t)
	for fault, want := range map[string]facts.PeerAbsence{
		"advance 1ms": facts.Present, "crash n3": facts.Down, "freeze n3": facts.Frozen,
		"cut n1 | n3": facts.CutOff, "cut n1 > n3": facts.Unreachable, "cut n3 > n1": facts.Unheard,
		"stop n3; address n3 10.0.0.7; restart n3": facts.Misplaced,
	} {
		commands := fault + "; advance 100ms; crash n2; advance 100ms"
		v := after(t, "", commands)
		if got := facts.AbsenceOf(v, "n1", "n3"); got != want {
			t.Errorf("%s: absence %d, want %d", fault, got, want)
		}
		foretold := slices.ContainsFunc(narrate.Forecast(v, 20), func(n narrate.ForecastItem) bool { return strings.HasPrefix(n.Text, "n1 steps down") })
		leads := after(t, "", commands+"; advance 1s").Node("n1").Role == catalog.Leader
		if reaches := v.Quorum("n1").Reaches("n3"); reaches != leads || foretold == leads {
			t.Errorf("%s: reaches n3: %v, step-down foretold: %v, keeps leading: %v", fault, reaches, foretold, leads)
		}
	}
}

func TestLagIgnoresConflictingEntries(t *testing.T) {
	v := after(t, "", "cut n1 | n2 n3; write n1 set a 1 x9; advance 6s")
	if got, want := facts.LagOf(v, v.NewestLeader(), "n1"), (facts.FollowerLag{Has: 2, Goal: 3}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestLagIgnoresLostCommits(t *testing.T) {
	v := after(t, "nodes=5", "disk n1 nosync; cut n2 n3 | n1 n4 n5; write n1 set a 1 x9 wait; advance 1s; "+
		"crash n1 power; freeze n4 n5 fully; heal; restart n1; advance 6s; expect violation")
	if got, want := facts.LagOf(v, v.NewestLeader(), "n4"), (facts.FollowerLag{Has: 2, Goal: 3}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// Phases names one message, and a Majority all voters that are as close as that one.
func TestMajorityAgreesWithPhases(t *testing.T) {
	tier.Slow(t)
	for _, fault := range []string{"advance 1ms", "crash n2", "delay append n2 by=30ms; delay append n3 by=40ms; crash n4", "cut n1 | n4 n5", "hold append n3",
		"crash n2; crash n4; delay append n3 by=200ms"} {
		end := after(t, "nodes=5", fault+"; advance 10ms; write n1 set a 1 wait")
		run, write, compared := end.Timeline(), end.LastExec().Machine, 0
		for n := run.EndOfInstant(write.BornEvent()); n < run.Events(); n = run.EndOfInstant(n) {
			v := run.At(n)
			phases := v.Phases(write)
			_, peer, ok := phases[len(phases)-1].Machine.Ends()
			if !ok {
				continue
			}
			compared++
			group, _ := facts.MajorityOf(v, v.Of(end.Outcome(write).Entry)).Deciding()
			if !slices.ContainsFunc(group, func(x facts.PeerVoter) bool { return x.Node == peer }) {
				t.Errorf("%s: after event %d, only Phases waits for %s", fault, n, peer)
			}
		}
		if compared == 0 {
			t.Errorf("%s: nothing was compared", fault)
		}
	}
}

func TestSnapshotNamesTrailingLogs(t *testing.T) {
	for _, c := range []struct{ options, commands, want string }{
		{"TrailingLogs=3", "", "(TrailingLogs=3)"},
		{"TrailingLogs=0 disk-mode=pipelined", "", "(TrailingLogs=0)"},
		{"log-store=monotonic", "restore from=n1; advance 200ms; ", ""},
	} {
		end := after(t, c.options, "crash n3; write n1 set a 1 x9 wait; snapshot n1 wait; "+c.commands+"restart n3; run until states equal")
		run, sent := end.Timeline(), end.Newest(catalog.InstallRPC, "n1").BornEvent()
		then := run.At(sent)
		if gap, _ := facts.GapBefore(then, "n1", then.Progress("n1", "n3").Next); gap.Compacted != (c.want != "") {
			t.Errorf("%s: %+v", c.options, gap)
		}
		got := narrate.TellInstant(run, sent, run.EndOfInstant(sent))
		if !strings.Contains(got, c.want) || strings.Contains(got, "TrailingLogs") != (c.want != "") {
			t.Errorf("%s: %q", c.options, got)
		}
	}
}
