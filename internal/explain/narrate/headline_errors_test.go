//go:build slow

package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// TestCausesOfAnswers checks what is said about the nth call of a kind. The parts of want are separated by "|".
func TestCausesOfAnswers(t *testing.T) {
	tier.Slow(t)
	write, read, transfer, change := catalog.Exec, catalog.Read, catalog.Transfer, catalog.ConfigChange
	for name, c := range map[string]struct {
		options, commands string
		kind              *sm.Kind
		nth               int
		want              string
	}{
		"applied twice":        {"", "cut n1 n3 > n2; write n2 add a retry; advance 20ms; crash n2; advance 9s", write, 1, "was applied twice, by attempts 1 and |responses were lost. n1, n2 and n3 stored entry 3. n2 crashed."},
		"applied by its retry": {"", "cut n2 | n1 n3; write n2 add a retry; advance 9s", write, 1, "add a took|; it waited|It was applied once, by attempt |The client made"},
		"quick retry":          {"", "write n1 add a retry; advance 1s", write, 1, "add a was applied once, by attempt |The client waited"},
		"newer term in a read": {"", "drop vote-rpc n1>n2; drop append-rpc n1>n2; drop heartbeat n1>n2; transfer n1; advance 20ms; read n2 get a wait", read, 1, "response showed term 3"},
		"a safe attempt":       {"", "crash n3; cut n1 > n2; write n2 add a retry; advance 20ms; crash n1; advance 15s", write, 10, "failed in all 10 attempts|can no longer be lost"},
		"all attempts fail":    {"", "crash n1; crash n3; write n2 add a retry; advance 15s", write, 10, "failed in all 10 attempts|may still take effect"},
		"still trying":         {"", "crash n2; write n2 add a retry; advance 300ms", write, 1, "The client is still trying"},
		"retried read":         {"", "crash n2; read n2 get a retry; advance 9s", read, 1, "found no value, in attempt |n2 crashed"},
		"lease":                {"LeaderLeaseTimeout=200ms rpc-timeout=5s", "delay message n2>all answers by=700ms; write n2 set a 1 wait", write, 1, "because its lease (LeaderLeaseTimeout=200ms) expired"},
		"lease of a read":      {"", "cut n2 | n1 n3; read n2 get a wait; advance 5s", read, 1, "LeaderLeaseTimeout=500ms|is the leader now"},
		"lease of a change":    {"", "cut n2 | n1 n3; demote n3 wait; advance 5s", change, 1, "is lost|LeaderLeaseTimeout=500ms"},
		"former leader":        {"", "transfer n1 wait; advance 100ms; write n2 set a 1 wait", write, 1, "after a leadership transfer|n1 is the leader now"},
		"down at a retry":      {"", "crash all; write n3 set a 1 retry; advance 1s", write, 2, "before attempt 2"},
		"down":                 {"", "crash n3; advance 2s; write n3 set a 1 wait", write, 1, "n3 crashed 2.00 s before the request|n2 is the leader now"},
		"crash":                {"", "read n2 get a; advance 1ms; crash n2; advance 1ms", read, 1, "n2 crashed before it answered|no leader now"},
		"removed":              {"", "remove n2 wait; advance 10ms; write n2 set a 1 wait", write, 1, "n2 shut down"},
		"store error":          {"", "fail append n2 count=1; write n2 set a 1 wait", write, 1, "A disk write on n2 failed (input/output error). n2 stepped down"},
		"application":          {"", "write n2 set a x wait; write n2 incr a wait", write, 2, "The application refused"},
		"during a transfer":    {"", "transfer n1; advance 1ms; write n2 set a 1 wait; advance 1s", write, 1, "hands over|n1 won the election"},
		"late transfer":        {"ElectionTimeout=1200ms", "delay meta n1 by=1300ms count=1; transfer n1 wait; advance 1s", transfer, 1, "took effect|its term took 1.30 s (delayed by rule 1)|ElectionTimeout=1.2s|n1 won"},
		"target is cut off":    {"", "cut n1 | n2; transfer n1 wait", transfer, 1, "failed|n1 was cut off|n2 is the leader now"},
		"target lags":          {"rpc-timeout=9s", "delay append n1 by=3s; write n2 set a 1 wait; write n2 set a 2 wait; transfer n1 wait", transfer, 1, "rule 1"},
		"target backs off":     {"", "crash n1; write n2 set a 1 wait; advance 24s; restart n1; advance 50ms; transfer n1 wait", transfer, 1, "n1 did not get all entries|backoff"},
		"no handover":          {"rpc-timeout=9s retransmit=off", "cut n2 | n1 n3; transfer n1 wait", transfer, 1, "stepped down during the transfer, because its lease"},
		"timeout":              {"", "delay append n2 by=1s; write n2 set a 1; advance 5ms; write n2 set b 1 timeout=100ms wait", write, 2, "Its timeout of 100 ms ended"},
		"buffer":               {"BatchApplyCh=true", "delay append n2 by=1s count=1; write n2 set a 1; advance 5ms; write n2 set b 1 timeout=100ms wait", write, 2, "was in the buffer of BatchApplyCh=true"},
		"full buffer":          {"BatchApplyCh=true MaxAppendEntries=2", "delay append n2 by=1s; write n2 set a 1 x3; advance 5ms; write n2 set b 1 timeout=100ms wait", write, 4, "was full: it holds MaxAppendEntries=2"},
		"taken in time":        {"BatchApplyCh=true", "delay append n2 by=1s; write n2 set b 1 timeout=100ms wait", write, 1, "only counts until raft takes"},
		"stale, backoff":       {"", "crash n3; write n2 incr a x90 wait; advance 24s; restart n3; advance 1s; read n3 get a stale wait; advance 15s", read, 1, "90 writes, in entries 3–92|a was 90|backoff|n3 was down|n3 caught up"},
		"stale, other keys":    {"", "cut n3 | n2; write n2 set a 1 wait; write n2 set b 1 x100 wait; read n3 get a stale wait; advance 10ms", read, 1, "missed set a 1|n3 was cut off|has not caught up"},
		"stale, disk":          {"", "delay append n3 by=300ms; write n2 set a 1 wait; read n3 get a stale wait", read, 1, "waiting for the write of entry 3|delayed by rule 1"},
		"stale, FSM":           {"", "delay fsm n3 by=1s; write n2 set a 1 wait; advance 300ms; read n3 get a stale wait", read, 1, "was applying entry 3 (delayed by rule 1)"},
	} {
		t.Run(name, func(t *testing.T) {
			v := scenariotest.Lines(t, "cluster leader=n2 seed=7 "+c.options+"\nrun until leader; advance 200ms\n"+c.commands).View()
			h, why := narrate.Describe(v, v.Nth(c.kind, c.nth).Machine, nil)
			got := h.Text + " " + h.More + " " + why
			t.Log(got)
			for part := range strings.SplitSeq(c.want, "|") {
				if !strings.Contains(got, part) {
					t.Errorf("it lacks %q", part)
				}
			}
		})
	}
}
