package narrate_test

import (
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/sm/catalog"
)

func TestWrongApplies(t *testing.T) {
	run := scenariotest.Lines(t, "cluster leader=n2\n"+settled+`
fail fsm n2 count=1 ; corrupt fsm n1 count=1
write n2 set x 1 wait ; advance 1s
`)
	wantSentence(t, run, "n2's FSM has failed to apply entry 3 (set x=1), because of an injected fault (rule 1). Raft takes no notice")
	wantSentence(t, run, "n1's FSM has applied entry 3 (set x=1) with a wrong result, because of an injected fault (rule 2)")
	const why = " Raft ignores what an apply returns, so equal logs can lead to different data."
	wantFinding(t, run.View(), catalog.Exec, "", "set x 1 is committed, but n2 has failed to apply it. That was an injected fault (rule 1) on n2."+why+
		" n2 failed to apply entry 3 (input/output error), so its data is wrong. n1 applied entry 3 with a wrong result, so its data is wrong.")
	wantFinding(t, run.View(), catalog.Entry, "n1", "n1 has applied entry 3 with a wrong result. That was an injected fault (rule 2) on n1."+why)
}

func TestBatchAndReplay(t *testing.T) {
	run := scenariotest.Lines(t, `cluster nodes=1 fsm=disk fsm-batch=on
run until leader ; write n1 add n x2 wait
crash n1 ; restart n1 ; run until leader ; advance 1s
expect violation state-machine-safety
`)
	wantSentence(t, run, "as one batch")
	wantSentence(t, run, "n1's data had entry 3 already, so it is applied twice")
}

func TestMonotonicStore(t *testing.T) {
	run := scenariotest.Lines(t, "cluster leader=n2 log-store=monotonic\n"+settled+`
fail append n1 after count=1 ; write n2 set x 1 wait ; advance 500ms
expect violation cached-last-entry
`)
	wantSentence(t, run, "its store refused: non-monotonic log entries: tried to append index 3 after 3")
}
