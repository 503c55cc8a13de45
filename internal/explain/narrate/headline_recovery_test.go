package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func TestLostEntryAfterARecovery(t *testing.T) {
	tier.Slow(t)
	const leftOut = "cut n3 ; write n1 set x 1 wait ; crash all ; heal ; recover n3 ; start n3 ; run until leader ; advance 1s"
	const compacted = "cut n1 ; write n1 set x 1 ; advance 50ms ; crash all ; heal ; recover n1 n2 n3 ; start n2 n3 ; run until leader ; advance 1s"
	for commands, want := range map[string]string{
		leftOut:                                "The lost entry 3 is still on n1 and n2.",
		leftOut + " ; restart n1 n2":           "The lost entry 3 is still on n1 and n2.",
		compacted + " ; start n1 ; advance 1s": "Entry 3 is lost.",
	} {
		v := scenariotest.Breaking(t, "cluster leader=n1\nrun until leader ; advance 200ms\n"+commands).View()
		if got := narrate.Waiting(v, v.LastExec().Machine); got != want {
			t.Errorf("%s: got %q, want %q", commands, got, want)
		}
	}
}

func TestRecoveryIsNoShutdown(t *testing.T) {
	tier.Slow(t)
	const recovered = "cut n1 ; write n1 set x 1 ; advance 50ms ; crash all ; heal ; recover n1 n2 n3 ; start n2 n3 ; run until leader ; advance 1s"
	v := scenariotest.Breaking(t, "cluster leader=n1\nrun until leader ; advance 200ms\n"+recovered+" ; write n1 set y 1 ; advance 1ms").View()
	if got := narrate.DownWords(v, v.Node("n1")); got != "recovered" {
		t.Errorf("n1 is %q", got)
	}
	for write, want := range map[int]string{1: "n1 crashed.", 2: "n1 had not started since its recovery."} {
		if got := narrate.Explain(v, v.Exec(write).Machine); !strings.Contains(got, want) || strings.Contains(got, "shut down") {
			t.Errorf("write %d: got %q, want %q and no shutdown", write, got, want)
		}
	}
}
