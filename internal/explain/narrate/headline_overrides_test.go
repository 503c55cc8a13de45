package narrate_test

import (
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/sm/catalog"
)

func TestRecoveryLosesAWrite(t *testing.T) {
	run := scenariotest.Lines(t, "cluster\n"+settled+"cut n3 | n1 n2 ; write n2 set x 1 wait ; crash n1 ; crash n2 ; crash n3 ; recover n3")
	wantFinding(t, run.View(), catalog.Exec, "n2", "set x 1 is lost, although it was acknowledged. n3 was cut off. n2 crashed. "+
		"n3 was recovered. Entry 3 was committed. But since the recovery of n3, no member of the cluster has it.")
	wantFinding(t, run.View(), catalog.Node, "n3", "n3 was recovered with n3 as the only voter. n3 lacks the committed entry 3. "+
		"A snapshot up to entry 2 replaces its whole log. RecoverCluster applies every entry, committed or not.")
}

func TestOldAddress(t *testing.T) {
	run := scenariotest.Lines(t, "cluster\n"+settled+"crash n3 ; address n3 10.0.0.9 ; restart n3 ; write n2 set x 1 wait ; advance 200ms")
	wantDoing(t, run.View(), "n3", "others have a wrong address")
	wantSentence(t, run, "n2 gets no response from n3 to entry 3: n2 has n3 at its old address, where nobody listens")
}

func TestWriteOutlastsItsTimeout(t *testing.T) {
	run := scenariotest.Lines(t, "cluster\n"+settled+"hold append n2 ; write n2 set x 1 timeout=1s ; advance 2s")
	wantFinding(t, run.View(), catalog.Exec, "n2", "set x 1 is waiting for n2's disk, which you hold. Disk writes on n2 were held. "+
		"n2 first writes entry 3 to its own disk. Then it sends it to the other nodes. Its timeout no longer applies, "+
		"because raft has taken it.")
}

func TestBackupUndoesAWrite(t *testing.T) {
	run := scenariotest.Lines(t, "cluster\n"+settled+"snapshot n2 wait ; write n2 set x 1 wait ; restore from=n2 wait ; run until applied all = 4")
	wantFinding(t, run.View(), catalog.Exec, "n2", "set x 1 was undone by the restore of a backup. A backup from n2 was restored. "+
		"n1 and n3 got a snapshot without entry 3. The backup is older than its entry 3.")
}

func TestStaleReadOfKeptData(t *testing.T) {
	run := scenariotest.Lines(t, "cluster fsm=disk\n"+settled+"write n2 set x 1 wait ; run until states equal ; crash n3 ; restart n3 ; read n3 get x stale wait")
	wantSentence(t, run, `returns "1" from n3's own data, which may be old`)
}
