package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/sm/catalog"
)

func TestShutdownWaits(t *testing.T) {
	for before, want := range map[string]string{
		"hold append n2 ; write n2 set x 1":                                "n2's shutdown is waiting for its disk to write entry 3, which you hold. Raft does not interrupt a disk operation.",
		"hold fsm n2 ; write n2 set x 1":                                   "n2's shutdown is waiting for its FSM to apply entry 3, which you hold. Raft does not interrupt an apply. It may leave the entries after it in the queue, and never answer their clients.",
		"cut n2 | n1 ; write n2 set x 1 ; advance 50ms ; write n2 set x 2": "n2's shutdown is waiting for n1 to answer a request. Raft closes its transport last, so the request must get its response or time out.",
	} {
		v := scenariotest.Lines(t, "cluster\n"+settled+before+"\nadvance 200ms ; stop n2 ; advance 50ms").View()
		wantFinding(t, v, catalog.Node, "n2", want)
		wantDoing(t, v, "n2", "shutting down")
	}
}

// Raft's select decides how many entries are still applied, but hardly all 40.
func TestNeverAnswered(t *testing.T) {
	run := scenariotest.Lines(t, "cluster\n"+settled+"delay fsm n2 by=1s\n"+strings.Repeat("write n2 set x 1 ; advance 20ms\n", 40)+"stop n2 ; run until state n2 STOPPED")
	wantSentence(t, run, "n2 calls Shutdown, so its raft refuses new work. It waits for its FSM to apply entry 3")
	wantSentence(t, run, "will never get a response")
	wantFinding(t, run.View(), catalog.Exec, "", "set x 1 will never get a response, because n2 has shut down. Its entry is committed. "+
		"Applies on n2 were delayed by 1.00 s. n2 was shut down. "+
		"Entry 42 was in the queue of n2's FSM, which nobody reads after Shutdown. The caller blocks forever.")
}
