package knownbugs_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/history"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
)

// blamedNodes returns the broken rules, each with the nodes whose power cuts it names.
func blamedNodes(v replay.View) string {
	var all []string
	for _, broken := range v.BrokenRules() {
		text := broken.Rule
		for _, o := range broken.Reason.Tampering.Outages {
			text += " " + o.Node
		}
		all = append(all, text)
	}
	return strings.Join(all, ", ")
}

func TestViolationsNameTheirPowerCuts(t *testing.T) {
	const lostByN2 = "acknowledged-write n2, leader-completeness n2, acknowledged-write n2, state-machine-safety n2"
	broken := map[string]string{ // the others break nothing
		"one node":    lostByN2 + ", catalogue n2",
		"three cuts":  lostByN2,
		"all nodes":   "acknowledged-write n1 n2, leader-completeness n1 n2 n3, acknowledged-write n1 n2 n3, state-machine-safety n1 n2 n3",
		"second try":  "acknowledged-write n3, " + lostByN2,
		"panic":       "durable-log n1",
		"vote":        "acknowledged-write n2, one-vote n2, election-safety n2, log-matching n2, state-machine-safety n2",
		"stale match": "acknowledged-write n2",
		"snapshot": "one-vote n1, one-vote n2, election-safety n1 n2, one-vote n3, election-safety n1 n3, " +
			"leader-completeness n1 n2 n3, acknowledged-write n1 n2 n3, follower-catches-up n1 n2 n3",
	}
	wrongRead := map[string]string{"one node": ": n2 lost power", "three cuts": ": n2 lost power", "all nodes": ": n1, n2 and n3 lost power"}

	for name, text := range scenariotest.PowerCuts {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			run := scenariotest.Breaking(t, text)
			for _, v := range []replay.View{run.View(), windowtest.Roll(t, run, 200, nil).Newest().View()} {
				if got := blamedNodes(v); got != broken[name] {
					t.Errorf("got  %s\nwant %s", got, broken[name])
				}
				if found := knownbugs.Diagnose(v); len(found) > 0 {
					t.Errorf("raft is blamed: %v", knownbugs.Summary(found))
				}

				isExplained := func(k history.KeyVerdict) bool { return k.ByPowerCut && strings.Contains(k.Reason, wrongRead[name]) }
				if keys := history.CheckRun(t.Context(), v).Keys; slices.ContainsFunc(keys, isExplained) != (wrongRead[name] != "") {
					t.Errorf("the history has %+v, want %q", keys, wrongRead[name])
				}
			}
		})
	}
}

func TestHarmlessPowerCutExcusesNoBug(t *testing.T) {
	tier.Slow(t)
	for bug, lines := range map[string]string{
		"hung-disk": "hold append n1 ; write n1 set y 1 ; run until violation write-commits",
		"late-answer": `delay message all>n1 by=300ms ; delay message n1>all answers by=300ms ; run until kind:heartbeat state:answered
			transfer n2 ; run until leader n2 ; write n2 set x 7 wait ; read n1 get x wait`,
		"phantom-configuration": "fail append n1 count=1 ; remove n3 ; advance 100ms",
	} {
		v := scenariotest.Breaking(t, scenariotest.PowerCuts["repaired"]+"\n"+lines).View()
		if got := knownbugs.Names(knownbugs.Diagnose(v)); !slices.Equal(got, []string{bug}) {
			t.Errorf("got %v, want %s. Broken: %s", got, bug, blamedNodes(v))
		}
	}
}

// outageStory returns a scenario with load, partitions and power cuts. Its logs keep enough entries to avoid raft's own bugs.
func outageStory(seed int) string {
	rnd := rand.New(rand.NewPCG(uint64(seed), 1))
	oneOf := func(all ...string) string { return all[rnd.IntN(len(all))] }
	node := func() string { return oneOf("n1", "n2", "n3") }

	snapshots := oneOf("", "TrailingLogs=16 SnapshotThreshold=4 SnapshotInterval=1s")
	nosync := "disk all nosync flush=" + oneOf("2s", "30s")
	lines := []string{
		fmt.Sprintf("cluster leader=n1 seed=%d nodes=%s %s", seed+1, oneOf("3", "3", "5"), snapshots),
		oneOf(nosync+" ; run until leader", "run until leader ; "+nosync),
		"client rate=6 keys=2 set=2 get=1 ; advance 500ms",
		oneOf("remove n3", "demote n2", "", ""),
	}
	for range 2 {
		lines = append(lines,
			"advance 200ms ; cut "+node()+" ; advance "+oneOf("300ms", "3s"),
			"crash "+oneOf("all", node(), node())+" power",
			"heal ; cut "+node()+" ; start all ; advance 3s ; heal")
	}
	return strings.Join(append(lines, "advance 2s"), "\n")
}

func TestPowerCutsExplainAllTheirDamage(t *testing.T) {
	tier.Slow(t)
	seeds := 3
	if tier.Full() {
		seeds = 60
	}

	violations := 0
	for seed := range seeds {
		text := outageStory(seed)
		v := scenariotest.Breaking(t, text).View()
		violations += v.CountBroken("")
		if found := knownbugs.Diagnose(v); len(found) > 0 {
			t.Errorf("%v in:\n%s", knownbugs.Summary(found), text)
		}

		control := strings.ReplaceAll(text, " power", "")
		if seed%2 == 1 {
			control = strings.Replace(text, "client", "disk all heal ; client", 1)
		}
		if got := blamedNodes(scenariotest.Breaking(t, control).View()); got != "" {
			t.Errorf("%s in the control:\n%s", got, control)
		}
	}
	if violations == 0 {
		t.Error("no power cut has done any damage")
	}
}
