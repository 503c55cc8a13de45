package facts_test

import (
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
)

func TestCallOf(t *testing.T) {
	run := scenariotest.Lines(t, `
cluster leader=n2 seed=5
run until leader; advance 200ms
cut n1 n3 > n2
write n2 add twice retry; advance 20ms
cut n2 | n1 n3
write n2 add once retry; advance 8s
`)
	v := run.View()
	for ordinal, applied := range map[int]int{1: 2, 2: 1} {
		first := v.Exec(ordinal)
		c := facts.CallOf(v, first.Machine)
		if len(c.Applied) != applied || c.Told != "ok" || c.Pending || c.Took != c.Last().Since()-first.Born() {
			t.Errorf("%s: %+v", first.Label(), c)
		}
		if same := facts.CallOf(v, c.Last().Machine); len(same.Attempts) != len(c.Attempts) {
			t.Errorf("%s: from its last attempt: %+v", first.Label(), same)
		}
		if pause := facts.CallOf(run.AtTime(first.Since()), first.Machine); !pause.Pending || pause.Told != "" {
			t.Errorf("%s: before its retry: %+v", first.Label(), pause)
		}
	}
}
