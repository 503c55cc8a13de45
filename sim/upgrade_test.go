package sim

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/testing/planted"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

func TestBadUpgradesAreFound(t *testing.T) {
	tier.SlowSweep(t)
	for i, bug := range planted.Upgrades() {
		for seed := range uint64(*seeds) {
			t.Run(fmt.Sprint(bug.App.Name, "/", seed+1), func(t *testing.T) {
				tier.Sample(t, i)
				s := &failureSearch{app: register(t, public(bug.App)), first: seed + 1}
				if err := s.run(t.Context(), 10*time.Minute); err != nil || s.failure == nil {
					t.Fatalf("no failure in %s: %v", s, err)
				}
				f := s.failure
				t.Logf("%s: %s", s, f.Violation)
				text := f.Violation.Sentence
				hasField := strings.Contains(text, bug.Field) || seed > 0 // after a restore, only the hashes may be known
				if !slices.Contains(bug.Rules, f.Class.Rule) || !hasField || !strings.Contains(text, "App.New") {
					t.Errorf("want one of %s, with the releases and %q", bug.Rules, bug.Field)
				}
				if !strings.Contains(f.Class.Blame(), "your upgrade") {
					t.Errorf("got %q, want the upgrade to be blamed", f.Class.Blame())
				}
			})
		}
	}
}

func TestCorrectUpgradePassesAndFinishes(t *testing.T) {
	tier.Slow(t)
	opt := random.Options{Cluster: grammar.DefaultCluster(), Given: []string{grammar.AppOption}, Runs: true}
	s, finished := &failureSearch{app: register(t, public(planted.CorrectUpgrade())), first: 1}, 0
	opt.Cluster.App = s.app.Name
	err := random.Run(t.Context(), 1, min(2**length, random.SeedLength), opt, func(trial random.Trial) {
		s.take(1, trial)
		var nodes strings.Builder
		trial.Run.View().NodesText(&nodes)
		if strings.Count(nodes.String(), ", upgraded") == len(trial.Run.View().Nodes()) {
			finished++
		}
	})
	if err != nil || s.failure != nil {
		t.Fatalf("got %v, %+v", err, s.failure)
	}
	if t.Logf("%d finished of %s", finished, s); 2*finished < s.clusters {
		t.Error("want at least half")
	}
}

func TestShrinkingKeepsANeededUpgrade(t *testing.T) {
	tier.FullOnly(t)
	needRepeatableRuns(t)
	f := find(t, public(planted.Upgrades()[0].App))
	f.shrink(t.Context())
	if t.Log(f.scenario); strings.Count(f.scenario, " upgraded\n") != 1 || !f.Class.Upgrade || run(t, f.scenario).Broken != 1 {
		t.Error("want one upgrade, which breaks a rule again")
	}
}

func TestShrinkingDropsANeedlessUpgrade(t *testing.T) {
	tier.Slow(t)
	needRepeatableRuns(t)
	clock := public(planted.Named("clock"))
	clock.Old = clock.New
	f := &failedRun{app: register(t, clock)}
	f.scenario = "cluster app=" + f.app.Name + "\nrun until leader\ncrash n3\nrun until leader\nwrite leader apply \"lease k0\" wait\nrestart n3 upgraded\nadvance 2s\n"
	f.Diagnosis = run(t, f.scenario).Diagnoses[0]
	if f.shrink(t.Context()); f.Class.Upgrade || !strings.Contains(f.Violation.Sentence, "Both ran App.Old") {
		t.Errorf("a bug of both releases is blamed on the upgrade:\n%s", f.scenario)
	}
}

func TestReleasesOfTwoTypesNeedState(t *testing.T) {
	a := public(planted.CorrectUpgrade())
	a.State = nil
	const want = "App.Old returns a planted.previous, but App.New a planted.current. Set App.State"
	if f := find(t, a); f.Class.Rule != "state-visible" || !strings.HasPrefix(f.Violation.Sentence, want) {
		t.Errorf("got %s", f.Violation)
	}
}

func TestUpgradeNeedsOld(t *testing.T) {
	name := register(t, correct()).Name
	text := "cluster app=" + name + "\ncrash n1\nrestart n1 upgraded\n"
	file, err := grammar.ParseFile("scenario", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	v, err := scenario.Run(t.Context(), file, &out, scenario.Options{})
	if got := fmt.Sprint(&out, err); v.OK() && err == nil || !strings.Contains(got, "upgraded needs App.Old") {
		t.Errorf("got %s", got)
	}
	_, err = grammar.ParseFile("scenario", strings.NewReader("cluster app=none\nrestart n1 upgraded\n"))
	wantError(t, err, "upgraded needs your own state machine")
}
