package latency_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
)

func TestLogReplayIsNamed(t *testing.T) {
	const start = "cluster nodes=1 apply=10ms\nrun until leader ; write n1 set a 1 x20 wait ; "
	const restart = "restart n1 ; run until state n1 follower ; run until leader ; "
	for commands, want := range map[string]latency.Resource{
		restart:                                 latency.OnReplay,
		"write n1 set b 1 x20 ; advance 1ms ; ": latency.OnApplyQueue,
		restart + "run until idle ; advance 1s ; write n1 set b 1 x20 ; advance 1ms ; ": latency.OnApplyQueue,
	} {
		v := scenariotest.Lines(t, start+commands+"write n1 set x 1 wait").View()
		write := v.LastExec().Machine
		most := latency.MainCause(latency.Path(v, write))

		saysReplay := strings.Contains(most.Sentence(), "was replaying")
		if most.Cause.Resource != want || latency.Waits(v, write)[0].Resource != want || saysReplay != (want == latency.OnReplay) {
			t.Errorf("%s: the write %s", commands, most.Sentence())
		}
	}
}

// n2 answers at once, but the write is only committed once n4 has caught up and n3 is removed.
func TestNewVoterIsNamed(t *testing.T) {
	v := scenariotest.Lines(t, `cluster leader=n1 TrailingLogs=2 snapshot-size=100MB bandwidth=1Gbit
run until leader ; write n1 set a 1 x10 wait ; snapshot n1 wait ; crash n3
client rate=20 set=1 ; add voter n4 wait ; remove n3 wait ; advance 100ms`).View()
	most := latency.MainCause(latency.Path(v, v.Exec(14).Machine))
	for _, want := range []string{"the new voter n4 to catch up by a snapshot", "the offline node n3"} {
		if !strings.Contains(most.Sentence(), want) {
			t.Errorf("the write %s, want %q", most.Sentence(), want)
		}
	}
}

func TestNameSaysWaitingOnce(t *testing.T) {
	s := latency.PathStretch{Stage: latency.ToCommit, Cause: latency.Cause{Resource: latency.OnMajority}}
	if got := s.Name(); got != "commit waits for a majority" {
		t.Errorf("got %q", got)
	}
}
