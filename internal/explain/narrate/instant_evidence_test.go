package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func ledByN1(t *testing.T, options, commands string) *replay.Timeline {
	t.Helper()
	return scenariotest.Breaking(t, "cluster leader=n1 "+options+"\nrun until leader ; advance 200ms ; "+commands)
}

func TestCompactionBeyondTheSnapshot(t *testing.T) {
	v := ledByN1(t, "TrailingLogs=1 log-store=monotonic", "crash n3 ; write n1 add n 1 x5 wait ; snapshot n1 wait ; "+
		"duplicate install-rpc n1>n3 by=1s count=1 ; restart n3 ; run until applied n3 >= 7 ; write n1 set a 1 wait ; advance 1500ms").View()

	for node, want := range map[string]string{"n1": "covered by the snapshot", "n3": "the snapshot lacks entry 8"} {
		if got := narrate.LabelOf(v, v.Newest(catalog.Compact, node).Machine).Detail; got != want {
			t.Errorf("%s: got %q, want %q", node, got, want)
		}
	}
	if got := narrate.SpelledOut(v.BrokenRules()[0]).Sentence; !strings.HasPrefix(got, "n3's entry 8 (term 2) was truncated after it was applied") {
		t.Errorf("%q does not name the node and the entry", got)
	}
}

func TestReadOfWrongDataIsNoAllClear(t *testing.T) {
	run := ledByN1(t, "", "write n1 set a 1 wait ; fail fsm n1 count=1 ; write n1 set a 2 wait ; read n1 get a wait")
	wantSentence(t, run, `get a returns "1", but n1's data has diverged`)
}

func TestViolationNamesTheNodeThatCommitted(t *testing.T) {
	run := ledByN1(t, "disk-mode=pipelined", "cut n3 ; write n1 set b 2 wait ; crash n1 n2 ; disk-queue n1 truncate from=3 ; "+
		"advance 50ms ; disk-queue n1 close ; heal ; restart n1 ; run until leader ; advance 200ms")
	wantSentence(t, run, "entry 2/3 is committed on n1,")
}
