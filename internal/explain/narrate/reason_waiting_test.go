package narrate_test

import (
	"testing"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func TestReasonDoesNotRepeatTheHeadline(t *testing.T) {
	const waits = " ; write n1 set x 1 ; advance 50ms"
	for _, c := range []struct{ commands, want string }{
		{"cut n1" + waits, ""},
		{"cut n2 n3 > n1" + waits, ""},
		{"freeze n1" + waits, ""},
		{"freeze n2 ; cut n3" + waits, ""},
		{"stop n2 ; crash n3" + waits, ""},
		{"hold append n1" + waits, ""},
		{"hold append n2 ; hold append n3" + waits, ""},
		{"hold append-rpc n1>all" + waits, ""},
		{"drop append-rpc n1>all" + waits, ""},
		{"hold fsm n1" + waits, ""},
		{"delay append n1 by=1s" + waits, ""},
		{"delay append n1 by=700ms ; delay disk n1 by=500ms" + waits, ""},
		{"delay append n2 by=1s ; delay append n3 by=1s" + waits, ""},
		{"delay append-rpc n1>all by=200ms" + waits, ""},
		{"delay fsm n1 by=1s" + waits, ""},
		{"delay append n1 by=1s ; write n1 set y 1 ; advance 10ms" + waits, ""},
		{"delay fsm n1 by=1s ; write n1 set y 1 ; advance 20ms" + waits, ""},

		// The headline has only a part of these.
		{"hold append n2 ; crash n3" + waits, "n3 crashed."},
		{"delay append n2 by=1s ; crash n3" + waits, "n3 crashed."},
		{"delay append n1 by=30ms ; delay fsm n1 by=1s" + waits, "Disk writes on n1 were delayed by 30.0 ms."},
		{"cut n1" + waits + " ; advance 1s", "n1 was cut off. Only n1 stored entry 3. n1 stepped down."},
	} {
		t.Run(c.commands, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			v := scenariotest.Lines(t, "cluster leader=n1\nrun until leader ; advance 200ms\n"+c.commands).View()
			r := blame.Explain(v, v.LastExec(), nil)
			if narrate.ReasonOf(v, &r).Plain == "" {
				t.Fatal("the write has no reason")
			}
			if got := narrate.ReasonAfterHeadline(v, v.LastExec(), nil, r).Plain; got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}
