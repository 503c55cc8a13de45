package facts_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
)

const (
	settled    = " leader=n1\nrun until leader ; advance 200ms\n"
	twoOfThree = "cluster" + settled + "cut n1 | n3 ; write n1 set x 1 ; run until entry n2:2/3 stored ; cut n1 | n2 ; run until exec@1 FAILED\n"
	onlyOnDisk = "cluster" + settled + "cut n1 | n3 ; fail append n2 after count=1 ; write n1 set x 1 ; advance 8ms ; cut n1 | n2 ; advance 50ms\n" +
		"expect violation cached-last-entry\n"
	oldRemoval = "cluster nodes=4" + settled + "cut n1 | n2 n3 n4 ; remove n2 ; advance 20ms ; crash n1 ; elect n2 ; hold append-rpc n2>n4\n" +
		"run until state n2 leader ; cut n2 | n4 ; clear all ; write n2 set x 1 ; advance 50ms\n"
	ownRemoval = "cluster nodes=5" + settled + "cut n1 n2 | n3 n4 n5 ; remove n5 ; advance 20ms ; write n1 set x 1 ; advance 20ms\n"
)

func TestRiskOfTwoCopies(t *testing.T) {
	for name, c := range map[string]struct {
		scenario string
		risk     facts.LossRisk
		nodes    string // the blockers or the rivals
	}{
		"two of three":                       {twoOfThree, facts.Safe, "n1 n2"},
		"both are down":                      {twoOfThree + "crash n1 ; crash n2", facts.Safe, "n1 n2"},
		"the third one campaigns":            {twoOfThree + "hold vote-rpc n3>n2 ; elect n3 ; advance 50ms", facts.Safe, "n1 n2"},
		"raft does not know of one":          {onlyOnDisk, facts.AtRisk, "n2 n3"},
		"a restart reloads it":               {onlyOnDisk + "crash n2 ; restart n2 ; advance 20ms", facts.Safe, "n1 n2"},
		"a former leader has removed a node": {oldRemoval, facts.AtRisk, "n1"},
		"the others lack a removal":          {ownRemoval, facts.AtRisk, "n3 n4 n5"},
		"a restart finds a removal":          {strings.Replace(oldRemoval, "remove n2", "crash append n1 after count=1 ; remove n2 ; advance 20ms ; restart n1", 1), facts.AtRisk, "n1"},
		"a removal was never stored":         {strings.Replace(oldRemoval, "remove n2", "fail append n1 count=1 ; remove n2", 1) + "expect violation stored-configuration", facts.Safe, "n2 n3"},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			v := scenariotest.Lines(t, c.scenario).View()
			got := facts.SafetyOf(v, v.Outcome(v.Nth(catalog.Exec, 1).Machine).Entry)

			nodes := got.Blockers
			for _, rival := range got.Rivals {
				nodes = append(nodes, rival.Name)
			}
			if got.Risk != c.risk || strings.Join(nodes, " ") != c.nodes || len(got.Holders) != 2 {
				t.Errorf("got %+v, want risk %d because of %s", got, c.risk, c.nodes)
			}
		})
	}
}

func TestDiskHasItsOwnConfiguration(t *testing.T) {
	run := scenariotest.Lines(t, strings.Replace(onlyOnDisk, "write n1 set x 1", "remove n3", 1))
	n := run.At(run.Events()).Electorate(nil).Node("n2")
	if !n.Cached.Config.HasVote("n3") || n.Disk.Config.HasVote("n3") {
		t.Errorf("got %+v, want n3 only in raft's memory", n)
	}
}

func TestTruncateLosesTwoCopiesAtRisk(t *testing.T) {
	tier.Slow(t)
	for _, scenario := range []string{onlyOnDisk, oldRemoval + "restart n1 ; advance 20ms\n", ownRemoval} {
		v := scenariotest.Lines(t, scenario+"truncate exec@1").View()
		if o := v.Outcome(v.Nth(catalog.Exec, 1).Machine); !o.IsGone() {
			t.Errorf("the entry is %s after:\n%s", o.Fate, scenario)
		}
	}
}

func TestFailedWriteIsCalledSafe(t *testing.T) {
	v := scenariotest.Lines(t, twoOfThree).View()
	if text := doubtAbout(v, v.Entry("n1", 2, 3).Machine); text != "" {
		t.Error(text)
	}

	var table strings.Builder
	if err := v.OutcomesText(&table); err != nil || !strings.Contains(table.String(), "undecided (safe): not committed yet, but can no longer be lost") {
		t.Errorf("got %v:\n%s", err, &table)
	}

	truncated, err := cond.Parse(1, "fate exec@1 truncated", cond.Scope{})
	if err != nil {
		t.Fatal(err)
	}
	if saw := v.DescribeActual(truncated); !strings.HasSuffix(saw, "is undecided (safe)") {
		t.Errorf("a failed condition says %q", saw)
	}
}

// BenchmarkProgressOf measures what each frame of the tree asks about its write.
func BenchmarkProgressOf(b *testing.B) {
	v := scenariotest.Lines(b, "cluster nodes=5"+settled+"client rate=2000 set=1 ; advance 100ms").View()
	for b.Loop() {
		facts.ProgressOf(v, v.Nth(catalog.Exec, 100))
	}
}
