package cli

import (
	"context"
	"strings"
	"testing"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/explore"
	"raftscope/internal/source"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

func TestBugCheck(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	stopped, stop := context.WithCancel(t.Context())
	stop()
	for _, c := range []struct {
		ctx    context.Context
		args   string
		status int
		want   string
	}{
		{t.Context(), "long-lease torn-vote", statusOK, "torn-vote   still there, with seed 13  raftscope run torn-vote --seed 13\n" +
			"long-lease  still there, with seed 2   raftscope run long-lease --seed 2\n= raft v1.7.3: 2 of 2 still there\n"},
		{t.Context(), "tornvote", statusInput, "torn-vote"},
		{t.Context(), "--source torn-vote", statusInput, "do not work together"},
		{stopped, "torn-vote", statusInterrupted, "0 of 1 still there, 1 not checked\n"},
	} {
		if status, out, errs := call(c.ctx, "", strings.Fields("bug --check "+c.args)...); status != c.status || !strings.Contains(out+errs, c.want) {
			t.Errorf("%s: status %d\n%s%s", c.args, status, out, errs)
		}
	}
}

// A scenario with a wrong seed is like one for a changed raft.
func TestBugCheckTriesOtherSeeds(t *testing.T) {
	tier.FullOnly(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	named, _ := bugsNamed(bugs(), []string{"long-lease"})
	moved, _ := named[0].scenario()
	moved.File.Cluster.Seed = 7 // n1 wins, so the first command times out
	gone := scenario.KnownBug{RaftBug: knownbugs.All()[0]}
	gone.File, _ = grammar.ParseFile("gone", strings.NewReader("cluster nodes=1 seed=5 start=off\n"))
	var all []scenario.BugResult
	for s, err := range scenario.Check(t.Context(), []scenario.KnownBug{moved, gone}, func() {}) {
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, s)
	}
	all[1].New = []scenario.UnexplainedClass{{Class: knownbugs.ViolationClass{Rule: "log-matching"}, Seed: 3}}
	text, asKnown := sightingsText(all, 2)
	for _, want := range []string{"still there, with seed 2 ", "not seen in 100 seeds\n", "NEW  log-matching\n     raftscope run wrong-commit --seed 3\n", "1 of 2 still there, 1 not seen, 1 new violation\n"} {
		if asKnown || !strings.Contains(text, want) || strings.Contains(text, "fixed") {
			t.Errorf("want %q in\n%s", want, text)
		}
	}
}

// The advice depends on the raft that has made the results, and not on this program's.
func TestAdviceForALocalRaft(t *testing.T) {
	class := knownbugs.ViolationClass{Rule: "log-matching"}
	var out strings.Builder
	sum := explore.Summary{Versions: map[string]string{source.RaftModule: source.LocalCopy}, New: []explore.Bug{{Classes: []explore.Class{{ViolationClass: class}}}}}
	new(exploreFlags).print(&out, sum, false)
	(&checkJSON{raft: source.LocalCopy, diagnoses: []knownbugs.Diagnosis{{Class: class}}}).write(&out)
	text := strings.Join(strings.Fields(out.String()), " ")
	if strings.Count(text, "on unchanged raft") != 2 || !strings.Contains(text, "raft (local copy)") || strings.Contains(text, "report it") {
		t.Error(out.String())
	}
}
