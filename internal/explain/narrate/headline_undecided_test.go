package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
)

func TestDeposedLeaderHasNoTitle(t *testing.T) {
	tier.Slow(t)
	const scenario = `cluster nodes=4 voters=3 leader=n1 seed=7018 disk-mode=pipelined SnapshotInterval=700ms SnapshotThreshold=20 TrailingLogs=30 snapshot-size=100KB
run until leader ; run until logs equal and idle ; client rate=20 add=1 retry=on ; advance 1s
cut n2 for=3500ms ; advance 20ms ; freeze n3 for=1500ms ; advance 900ms
`
	// After the step-down, raft's select picks between the end of the heartbeats and one more. So the search needs a run with both kinds.
	scenariotest.Search(t, scenario, func(run *replay.Timeline) bool {
		titled, plain := 0, 0
		for from, to := 0, 0; to < run.Events(); {
			from, to = narrate.StepBounds(run, to)
			text := narrate.TellInstant(run, from, to)
			if strings.Contains(text, "n1, leader of term 2, sends") {
				titled++
				if run.At(to).NewestLeader() != "n1" {
					t.Errorf("after n1's step-down: %s", text)
				}
			} else if strings.Contains(text, "n1 sends n3 a heartbeat") {
				plain++
			}
		}
		return titled > 0 && plain > 0
	})
}

func TestUndecidedEntryOnlyWaitsForWhatCanHappen(t *testing.T) {
	for nodes, want := range map[string]string{
		"2": "Entry 3 is waiting for a leader to commit it.",
		"3": "Entry 3 is waiting for a leader to commit it, or another entry in its place.",
	} {
		v := scenariotest.Lines(t, "cluster leader=n1 nodes="+nodes+"\nrun until leader ; advance 200ms ; cut n1 ; write n1 set x 1 ; run until state n1 follower ; advance 1ms").View()
		if got := narrate.Waiting(v, v.LastExec().Machine); got != want {
			t.Errorf("with %s nodes: got %q, want %q", nodes, got, want)
		}
	}
}
