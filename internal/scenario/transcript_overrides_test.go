//go:build slow

package scenario_test

import (
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func TestViolationNamesItsOverrides(t *testing.T) {
	const (
		start   = "cluster leader=n1 seed=2 nodes=5\nrun until leader; write n1 set x 1 wait; advance 200ms\n"
		unacked = "; write n1 set x 2; advance 50ms; crash all; heal; recover n1 n2 n3 n4 n5; start n3 n4 n5; run until leader"
		oldData = `cluster leader=n1 nodes=5 fsm=disk NoSnapshotRestoreOnStart=true TrailingLogs=1
run until leader; write n1 set x 1 wait; advance 200ms; stop n4; stop n5
write n1 set y 1 wait; write n1 set z 1 wait; snapshot n1 wait
crash restore n4 before count=1; restart n4; run until state n4 CRASHED
crash restore n5 before count=1; restart n5; run until state n5 CRASHED
transfer n2 wait; run until leader n2; advance 100ms
restart n4; restart n5; crash n5; write n2 set x 3 wait; advance 3s`
	)
	for name, c := range map[string]struct{ scenario, want string }{
		"one recovery commits": {start + "cut n1" + unacked,
			"entry 2/4, which only a recovery has committed. Raft cannot prevent that after the recovery of n1"},
		"two recoveries commit": {start + "cut n1 n2 | n3 n4 n5" + unacked,
			"entry 2/4, which only a recovery has committed. Raft cannot prevent that after the recovery of n1 and n2"},
		"recovered nodes lack an entry": {start + "crash n4 n5; write n1 set x 2 wait; crash n1 n2 n3; recover n4 n5; start n4 n5; run until leader",
			"entry 2/4, which was committed in term 2 or before. Raft cannot prevent that after the recovery of n4 and n5"},
		"another node has old data too": {oldData, "Raft cannot prevent that after n4 started with old data and NoSnapshotRestoreOnStart"},
	} {
		t.Run(name, func(t *testing.T) {
			tier.Slow(t)
			broken := scenariotest.Breaking(t, c.scenario).BrokenRules()
			if len(broken) == 0 || !strings.HasSuffix(broken[0].Sentence, c.want) {
				t.Errorf("got %v, want the first to end with %q", broken, c.want)
			}
		})
	}
}
