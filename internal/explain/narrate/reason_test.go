package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func reasonAfter(t *testing.T, commands string) narrate.ReasonText {
	v := scenariotest.Lines(t, "cluster leader=n1\nrun until leader ; advance 200ms\n"+commands).View()
	r := blame.Explain(v, v.LastExec(), nil)
	return narrate.ReasonOf(v, &r)
}

func TestReasonIsInTheOrderOfTheEvents(t *testing.T) {
	tier.Slow(t)
	for commands, want := range map[string]string{
		// The old leader only learns of the new one when it continues.
		"write n1 set x 1 ; step 2 ; freeze n1 fully for=5s ; advance 8s": "Only n1 stored entry 3. n1 was frozen. " +
			"n3 became leader and stored another entry 3. n1 stepped down. When n1 heard from n3, it removed entry 3.",

		// The rule is older than the write, but hits last.
		"fail truncate n1 count=1 ; cut n1 until=commit-term > 2 ; write n1 set x 1 ; advance 6s": "n1 was cut off. " +
			"Only n1 stored entry 3. n1 stepped down. n3 became leader and stored another entry 3. " +
			"A truncation on n1 failed (input/output error). When n1 heard from n3, it removed entry 3.",

		// n1 never gets its copy back.
		"disk n1 nosync ; write n1 set x 1 ; advance 1ms ; crash n1 power ; advance 5s": "n1 stopped syncing its disk. " +
			"n1 lost power and forgot entry 3. n1, n2 and n3 stored entry 3. n3 became leader and committed entry 3.",

		"write n2 set x 1 retry ; advance 1s":                                 "n2 was not the leader. n1 committed the client's retry as entry 3.",
		"write n1 set x 1 ; step ; crash n1 ; advance 1s":                     "n1 crashed while writing entry 3.",
		"crash n2 ; crash n3 ; advance 20ms ; write n1 set x 1 ; advance 9ms": "n2 and n3 crashed.",
	} {
		if got := reasonAfter(t, commands).Plain; got != want {
			t.Errorf("%s:\n got %q\nwant %q", commands, got, want)
		}
	}
}

func TestBriefReasonKeepsAllFaults(t *testing.T) {
	got := reasonAfter(t, "write n1 set x 1 ; run until last n2 >= 3 and last n3 >= 3 ; cut n1 ; crash n2 n3 ; restart n2 n3 ; advance 6s").Brief
	const want = "n1 was cut off. n2 and n3 crashed while writing entry 3. n2 became leader and stored another entry 3."
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestReasonNamesTheRestoreThatUndoesAFailedWrite(t *testing.T) {
	v := scenariotest.Lines(t, `cluster nodes=1
run until leader ; write n1 set x 1 wait ; snapshot n1 wait
hold fsm n1 ; write n1 set x 2 ; advance 20ms
restore from=n1 ; advance 20ms ; crash n1
clear all ; restart n1 ; run until leader`).View()
	r := blame.Explain(v, v.LastExec(), nil)
	if got := narrate.ReasonOf(v, &r).Brief; !strings.Contains(got, "backup") {
		t.Errorf("got %q", got)
	}
}

func TestHeadlineTellsAHeldDiskFromASlowOne(t *testing.T) {
	for faults, want := range map[string]string{
		"hold append n2":                         "n2's held disk.",
		"delay append n3 by=1s":                  "n3's slow disk.",
		"hold append n2 ; delay append n3 by=1s": "n3's slow disk or n2's held disk.",
	} {
		v := ledByN1(t, "nodes=5", faults+" ; write n1 set x 1 wait").View()
		if got := narrate.HeadlineOf(v, v.LastExec().Machine).Text; !strings.HasSuffix(got, "it did not wait for "+want) {
			t.Errorf("%s: got %q, want %q", faults, got, want)
		}
	}
}
