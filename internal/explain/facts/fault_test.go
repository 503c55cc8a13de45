package facts_test

import (
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func afterFaults(t *testing.T, commands string) replay.View {
	t.Helper()
	return scenariotest.Lines(t, "cluster leader=n1\nrun until leader; advance 200ms; "+commands).View()
}

func TestFaultOnSeveral(t *testing.T) {
	const write = "; write n1 set x 1; advance 500us"
	for _, c := range []struct {
		commands, want string
		delay          time.Duration
	}{
		{"delay append n1 by=120ms; delay disk n1 by=200us" + write, "delayed by rule 1", 120200 * time.Microsecond},
		{"delay disk n1 by=200us; delay append n1 by=120ms" + write, "delayed by rule 2", 120200 * time.Microsecond},
		{"delay append n1 by=70ms; delay disk n1 by=50ms" + write, "delayed by several faults", 120 * time.Millisecond},
		{"delay append n1 by=120ms" + write + "; delay append@last by=1ms", "delayed by rule 1", 121 * time.Millisecond},
		{"fail append n1" + write + "; delay append@last by=1ms", "fails by rule 1", time.Millisecond},
	} {
		v := afterFaults(t, c.commands)
		op := v.Newest(catalog.Append, "n1")
		f := facts.FaultOn(op)
		_, delay := facts.DelayOn(op)
		if got := f.Verb + " by " + facts.CauseWords(f.By); got != c.want || delay != c.delay {
			t.Errorf("%s: got %q and %v, want %q and %v", c.commands, got, delay, c.want, c.delay)
		}
	}
}

func TestFaultBehindIgnoresShortDelay(t *testing.T) {
	for fault, want := range map[string]string{
		"fail append n3": catalog.FaultFails, "hold append n3": catalog.FaultHeld, "delay append n3 by=20s": catalog.FaultDelayed,
	} {
		v := afterFaults(t, fault+"; delay append-rpc n1>n3 by=200us; write n1 set x 1; advance 4s")
		var got facts.OperationFault
		for _, m := range v.Requests("n1", "n3") {
			if request := v.Of(m); request.Failed() || request.StateName() == catalog.Rejected {
				got = facts.FaultBehind(v, request)
			}
		}
		if got.Verb != want || got.By.Rule != 1 {
			t.Errorf("%s: got %+v, want %s by rule 1", fault, got, want)
		}
	}
}
