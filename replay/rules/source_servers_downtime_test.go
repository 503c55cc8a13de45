package rules_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// operate records three servers. After some writes, an operator does these steps to n3.
func operate(t *testing.T, steps string) (paths []string) {
	return servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		n1, n2, n3 := c.Servers[0], c.Servers[1], c.Servers[2]
		member := n3.Member()
		wait := func(f raft.Future) {
			if err := f.Error(); err != nil {
				t.Error(err)
			}
		}
		do := map[string]func(){
			"write":       func() { c.Write(1, 4) },
			"remove":      func() { wait(c.Leader().Raft().RemoveServer(member.ID, 0, 0)) },
			"demote":      func() { wait(c.Leader().Raft().DemoteVoter(member.ID, 0, 0)) },
			"add":         func() { wait(c.Leader().Raft().AddVoter(member.ID, member.Address, 0, 0)) },
			"stop":        n3.Stop,
			"kill":        n3.Kill,
			"start":       n3.Start,
			"fail":        n3.FailToStart,
			"wipe":        n3.ReplaceDisk,
			"shorten":     func() { n3.LoseEntries(2) },
			"stop-others": func() { n1.Stop(); n2.Stop() },
			"recover":     func() { n3.Recover(n3) },
			"recover-n1":  func() { n1.Recover(n1); n1.Start() },
		}

		for step := range strings.FieldsSeq("write " + steps) {
			do[step]()
			c.Sleep(300 * time.Millisecond)
		}
	})
}

func ruleNames(violations []rules.Violation) string {
	var names []string
	for _, v := range violations {
		names = append(names, v.Rule)
	}
	return strings.Join(names, " ")
}

func TestWhatAServerMayLose(t *testing.T) {
	for i, c := range []struct{ steps, want string }{
		{"remove stop wipe start add write", ""},
		{"stop wipe start", rules.DurableLog},
		{"kill remove wipe add start write", ""},
		{"remove stop shorten start add write", ""},
		{"remove stop wipe start add write remove stop wipe start", ""},
		{"stop wipe start remove add", rules.DurableLog},
		{"remove add stop wipe start", rules.DurableLog},
		{"remove stop wipe start add write stop wipe start", rules.DurableLog},
		{"demote stop wipe start", ""},
		{"demote stop shorten start", rules.DurableLog},
		{"stop stop-others recover-n1 wipe start add write", ""},
		{"stop stop-others recover-n1 wipe start add write stop wipe start", rules.DurableLog + " " + rules.AcknowledgedWrite}, // one of two voters
		{"stop fail start write", ""},
		{"stop fail shorten start", rules.DurableLog},
	} {
		t.Run(c.steps, func(t *testing.T) {
			tier.SlowIf(t, i > 1)
			broken := servertest.Join(t, operate(t, c.steps)...).View().BrokenRules()
			if ruleNames(broken) != c.want {
				t.Errorf("got %v, expected %q", broken, c.want)
			}
		})
	}
}

// A removal of n3 needs both other servers, so either file would show it.
func TestWipeWithoutWitnessIsUndecided(t *testing.T) {
	all := []string{"n3", "n2", "n1"}
	for files, want := range map[int]string{1: "", 2: rules.DurableLog} {
		s := joined(t, all[:files], all[files:])
		for _, name := range all[:files] {
			s.resumes(name, catalog.NodeFollower, 7, "1..99", "7/100 64 B")
			s.usesConfig(name, "1: n1 n2 n3")
		}
		s.commits(100, "n3")
		s.crashes("n3")
		s.start("n3")
		s.works("n3", 0)

		w := s.watchJoined()
		wantBroken(t, files, w, want)
		if isUndecided(w.Undecided(), rules.DurableLog) != (want == "") {
			t.Errorf("%d files: got undecided %v", files, w.Undecided())
		}
	}
}

func isUndecided(all []rules.Undecided, rule string) bool {
	return slices.ContainsFunc(all, func(u rules.Undecided) bool { return u.Rule == rule })
}

func TestRecoveryOfAServerTakesTheBlame(t *testing.T) {
	tier.Slow(t)
	v := servertest.Join(t, operate(t, "stop write stop-others recover start write")...).View()
	if v.CountBroken(rules.AcknowledgedWrite) != 1 {
		t.Errorf("got %v, expected the lost writes", v.BrokenRules())
	}
	for _, broken := range v.BrokenRules() {
		if !broken.Overridden {
			t.Errorf("raft is blamed for %s", broken)
		}
	}
}
