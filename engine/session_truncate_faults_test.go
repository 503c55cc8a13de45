package engine_test

import (
	"strings"
	"testing"

	"raftscope/engine/truncation"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
)

func TestTruncateBesideFaults(t *testing.T) {
	const write = " ; write n1 set x 1 ; advance 2ms"
	for _, c := range []struct{ name, cluster, before, goal, warns string }{
		{"held appends", "", "hold append n2 ; hold append n3 ; write n1 set x 1 ; advance 20ms", "exec@1", ""},
		{"held disks, new entries", "", "hold disk all", "n1", ""},
		{"held disks, a follower", "", "hold append all", "n3", ""},
		{"the leader's append is held", "", "write n1 set x 1 ; run until append@n1 writing ; hold append@n1", "exec@1", ""},
		{"a held append is crashed", "", "write n1 set x 1 ; run until entry n2:2/3 created ; hold append@n2", "exec@1", ""},
		{"held messages", "", "hold message n1>all" + write, "exec@1", "rule 1 (hold message n1>all)"},
		{"a failing DeleteRange", "", "fail truncate n1 count=1" + write, "exec@1", "rule 1 (fail truncate n1"},
		{"a failing snapshot", "", "fail snapshot n3" + write, "exec@1", "rule 1 (fail snapshot n3"},
		{"a frozen nonvoter", "nodes=4 nonvoters=1", "freeze n4", "n1", "n4 is frozen"},
		{"a frozen voter", "nodes=5", "freeze n5", "n1", "n5 is frozen"},
		{"an index, and a frozen voter lags", "nodes=5", "freeze n5 ; write n1 set a 1 wait", "n1 from=4", "n5 is frozen"},
		{"a later index, and a frozen voter", "nodes=5", "freeze n5", "n2 from=6", "n5 is frozen"},
		{"an index, and a voter gets nothing", "nodes=5", "drop append-rpc all>n5 ; write n1 set a 1 wait", "n1 from=5", "rule 1 (drop"},
		{"an index that a heal would commit", "nodes=5", "cut n1 > n3" + write, "from=3", ""},
		{"the same, and a frozen voter", "nodes=5", "freeze n5 ; cut n1 > n3" + write, "from=3", "n5 is frozen"},
		{"an index, and a full disk", "nodes=5", "disk n5 full", "n2 from=6", "n5 has a bad disk"},
		{"a frozen leader", "nodes=5", "freeze n1", "", "n1 is frozen"},
		{"a full disk", "nodes=5", "disk n5 full" + write, "exec@1", "n5 has a bad disk"},
		{"behind its own removal", "nodes=5", "delay message n1>all by=50ms ; remove n1 ; advance 5ms" + write, "exec@1", "rule 1 (delay"},
		{"a call behind a demotion", "", "delay message n1>all by=50ms ; demote n3 ; advance 5ms ; write n1 set x 1", "exec@1", "rule 1 (delay"},
		{"new entries behind a demotion", "", "delay message n1>all by=50ms ; demote n3 ; advance 5ms", "n1", "rule 1 (delay"},
	} {
		for _, form := range []string{" wait=off ; advance 15s", ""} {
			t.Run(c.name+form, func(t *testing.T) {
				tier.SlowIf(t, form == "")
				tier.SlowAfterFirst(t)
				s := startStepper(t, "cluster leader=n1 seed=4 "+c.cluster)
				s.must("run until leader ; advance 200ms ; " + c.before)
				if got := truncation.Warning(s.view()); !strings.Contains(got, c.warns) || c.warns == "" && got != "" {
					t.Errorf("got the warning %q, expected %q", got, c.warns)
				}

				s.must("truncate " + c.goal + form)
				enginetest.Expect(t, s.session.Timeline(), "count entry TRUNCATED > 0", "violations = 0")
				if c.goal == "exec@1" {
					enginetest.Expect(t, s.session.Timeline(), "not fate exec@1 applied", "not fate exec@1 undecided")
				}
			})
		}
	}
}

func TestStuckPlanNamesTheFaults(t *testing.T) {
	tier.Slow(t)
	for _, goal := range []string{"n3 wait=off", "n3"} {
		s := startStepper(t, "cluster leader=n1")
		err := s.try("run until leader ; advance 200ms ; hold message n1>all ; drop vote-rpc all>all ; truncate " + goal)
		for _, want := range []string{"run until", "rule 1 (hold message n1>all)", "clear all"} {
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("truncate %s: got %v, expected %q", goal, err, want)
			}
		}
	}
}

func TestCrashAfterDeleteRangeEndsThePlan(t *testing.T) {
	for node, from := range map[string]string{"n1": "", "n3": " from=3"} {
		s := startStepper(t, "cluster leader=n1")
		s.must("run until leader ; advance 200ms ; crash truncate " + node + " after ; truncate " + node + from)
		enginetest.Expect(t, s.session.Timeline(), "count entry "+node+" TRUNCATED = 1")
		if now := s.session.Now(); now > sm.Time(10e9) {
			t.Errorf("%s: it has waited until %v", node, now)
		}
	}
}

func TestRefusalEndsNoHold(t *testing.T) {
	for _, form := range []string{" wait=off", ""} {
		s := startStepper(t, "cluster leader=n1")
		s.must("run until leader ; advance 200ms ; crash n3 ; hold append n2 ; write n1 set a 1")
		if err := s.try("truncate exec@1" + form); err == nil || !strings.HasSuffix(err.Error(), "First type: restart n3") {
			t.Errorf("%q: got %v", form, err)
		}

		s.must("advance 100ms")
		enginetest.Expect(t, s.session.Timeline(), "commit n1 = 2")
	}
}

// Each refusal with advice is here. The advice is a line to type first, or it replaces a part of the command.
func TestAdviceOfRefusalsWorks(t *testing.T) {
	const (
		write    = " ; write n1 set x 1 ; advance 2ms"
		isolated = "cut n1 | n2 n3 ; write n1 set a 1 x3 ; advance 50ms"
	)
	for _, c := range []struct{ cluster, before, refused, advice, then string }{
		{"", "crash n2", "n2", "First type: restart n2", "restart n2 ; truncate n2"},
		{"", "crash n2", "n1", "First type: restart n2", "restart n2 ; truncate n1"},
		{"", "disk n3 full", "n1", "First type: disk n3 heal", "disk n3 heal ; truncate n1"},
		{"", "freeze n2", "n2", "First type: thaw n2", "thaw n2 ; truncate n2"},
		{"", "freeze n2" + write, "exec@1", "First type: thaw n2", "thaw n2 ; truncate exec@1"},
		{"", "crash n2" + write, "exec@1", "First type: restart n2", "restart n2 ; truncate exec@1"},
		{"", "disk n2 full" + write, "exec@1", "First type: disk n2 heal", "disk n2 heal ; truncate exec@1"},
		{"", "write n1 set x 1 ; advance 10ms ; cut n1 | n2 n3" + write + " ; advance 5ms ; crash n1", "exec@2", "First type: restart n1", "restart n1 ; truncate exec@2"},
		{"nodes=5", "crash n2 ; freeze n3 ; crash n4" + write, "exec@1", "First type: restart n2 ; thaw n3", "restart n2 ; thaw n3 ; truncate exec@1"},
		{"nodes=5", "crash n2 ; crash n3 ; crash n4", "n2", "First type: restart n2 ; restart n3", "restart n2 ; restart n3 ; truncate n2"},
		{"", isolated, "n1 from=5 entries=2", "Use from=3", "truncate n1 from=3 entries=2"},
		{"", isolated, "n1 entries=5", "Use entries=3", "truncate n1 entries=3"},
		{"", isolated + " ; advance 4s", "n1 from=4 entries=3", "Use from=3", "truncate n1 from=3 entries=3"},
		{"", "delay append-rpc all>all by=200ms" + write + " ; advance 20ms", "n1 from=3 entries=2", "Use entries=1", "truncate n1 from=3 entries=1"},
		{"", "write n1 set x 1 ; step 2", "n2 from=3", "type: truncate n1 from=3", "truncate n1 from=3"},
		{"", "client rate=10 ; advance 1s", "n1 from=500 entries=1", "type: client stop", "client stop ; truncate n1 from=500 entries=1"},
	} {
		for _, form := range []string{" wait=off", ""} {
			t.Run(c.before+form, func(t *testing.T) {
				tier.Slow(t)
				s := startStepper(t, "cluster leader=n1 seed=4 "+c.cluster)
				s.must("run until leader ; advance 200ms ; " + c.before)
				if err := s.try("truncate " + c.refused + form); err == nil || !strings.HasSuffix(err.Error(), c.advice) {
					t.Fatalf("got %v, expected the advice %q", err, c.advice)
				}

				s.must(c.then + form + " ; advance 15s")
				enginetest.Expect(t, s.session.Timeline(), "count entry TRUNCATED > 0")
			})
		}
	}
}
