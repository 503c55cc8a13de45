//go:build slow

package scenario_test

import (
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func TestDivergenceNamesWhatIsNotRepaired(t *testing.T) {
	const (
		x       = "write n1 set x 1 wait; advance 200ms; "
		y       = "write n1 set y 1 wait; advance 200ms; "
		add     = "write n1 add a 1 wait; advance 200ms; "
		restart = "crash n3 for=200ms; advance 1s; "
		failed  = "an injected fault (rule 1) made n3 fail to apply "
		twice   = "a restart made n3 apply entries twice, from entry 3 (add a 1) on"
	)
	for name, c := range map[string]struct{ commands, want string }{
		"two failures":          {"fail fsm n3 count=2; " + x + y, failed + "entry 3 (set x=1) and entry 4 (set y=1)"},
		"many failures":         {"fail fsm n3; " + x + "write n1 add a 1 x20 wait; advance 200ms; clear 1; " + x, failed + "entry 4 (add a 1) and some later entries"},
		"one is overwritten":    {"fail fsm n3 count=2; " + x + y + x, failed + "entry 4 (set y=1)"},
		"one is deleted":        {"fail fsm n3 count=2; " + x + y + "write n1 del x wait; advance 200ms; ", failed + "entry 4 (set y=1)"},
		"a replay repairs one":  {add + "fail fsm n3 count=1; " + x + restart, twice},
		"a replay adds once":    {"fail fsm n3 count=1; " + add + "write n1 add b 1 wait; advance 200ms; " + restart, "a restart made n3 apply entries twice, from entry 4 (add b 1) on"},
		"a failure after twice": {add + restart + "fail fsm n3 count=1; " + x, twice + ", and " + failed + "entry 4 (set x=1)"},
		"a replay repairs all":  {"write n1 set a 1 wait; " + add + "fail fsm n3 count=1; " + x + restart, ""},
		"a failure and a result": {"fail fsm n3 count=1; " + x + "corrupt fsm n3 count=1; " + y,
			failed + "entry 3 (set x=1), and an injected fault (rule 2) made n3 apply entry 4 (set y=1) with a wrong result"},
	} {
		t.Run(name, func(t *testing.T) {
			tier.Slow(t)
			run := scenariotest.Breaking(t, "cluster leader=n1 fsm=disk\nrun until leader; advance 200ms; "+c.commands+"advance 200ms")
			if d, _ := run.View().Diverged("n3"); d.Reason != c.want {
				t.Errorf("got %q, want %q", d.Reason, c.want)
			}
		})
	}
}
